/// The objects of all workloads, as a deterministic state machine.
///
/// [Store][dev.labrys.cluster.keyvalue.store.Store] has objects for the models of all workloads:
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
@NullMarked
package dev.labrys.cluster.keyvalue.store;

import org.jspecify.annotations.NullMarked;
