/// The replicated store, and sessions that execute each command once.
///
/// [Store][dev.labrys.raft.store.Store] has objects for every model that histories are checked
/// with:
///
/// | model | steps |
/// |---|---|
/// | `register`, `cas-register`, `kv`, `kv-string` | `Put`, `Append`, `Delete`, `CompareAndSet`; `Get` |
/// | `append`, `kv-append`, `log` | `AppendItem`; `ReadList`, `ItemAt` |
/// | `counter`, `unique-id` | `Add`, whose results are unique if every delta is 1; `Total` |
/// | `set` | `Insert`, `Remove`; `Contains`, `Elements` |
/// | `queue`, `unordered-queue`, `stack` | `Enqueue`, `Dequeue` |
/// | `mutex`, `reentrant-mutex`, `fenced-mutex` | `Acquire`, `Release`; `Holder` |
/// | `multi-register`, `list-append` | `All` of several steps |
/// | `bank` | `Transfer`; `All` of several `Total` |
///
/// [Sessions][dev.labrys.raft.store.Sessions], wrapped around this or any other state machine,
/// ensures that a retried command is executed once.
@NullMarked
package dev.labrys.raft.store;

import org.jspecify.annotations.NullMarked;
