/// The replicated store, and sessions that execute each command once.
///
/// [Store][dev.labrys.raft.store.Store] has objects for the models of all workloads:
///
/// | model | steps |
/// |---|---|
/// | `register`, `cas-register`, `kv` | `Put`, `Append`, `Delete`, `CompareAndSet`; `Get` |
/// | `append`, `kv-append`, `log` | `AppendItem`; `ReadList`, `ItemAt` |
/// | `counter` | `Add`; `ReadCounter` |
/// | `set` | `Insert`; `Elements` |
/// | `queue` | `Enqueue`, `Dequeue` |
/// | `fenced-mutex` | `Acquire`, `Release` |
/// | `list-append` | `All` of several steps |
///
/// [Sessions][dev.labrys.raft.store.Sessions], wrapped around this or any other state machine,
/// ensures that a retried command is executed once.
@NullMarked
package dev.labrys.raft.store;

import org.jspecify.annotations.NullMarked;
