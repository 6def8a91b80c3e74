package dev.labrys.cluster.keyvalue.store;

import java.util.List;

/// An operation that modifies the store.
///
/// The store holds named registers, lists, counters, sets, queues and locks. Each kind has its own
/// namespace. Objects exist implicitly: counters start at zero, locks start free, and all others
/// start empty.
public sealed interface Command extends StoreOperation {

  /// Sets a register to `value`. Returns [StoreOperationResult.Done].
  record Put(String register, Datum value) implements Command {}

  /// Appends to the text in a register; an empty register counts as an empty string. Returns
  /// [StoreOperationResult.Done], or [StoreOperationResult.Refused] if the register holds a number.
  record Append(String register, Datum.Text suffix) implements Command {}

  /// Clears a register. Returns [StoreOperationResult.Done].
  record Delete(String register) implements Command {}

  /// Sets a register to `replacement` if it holds `expected`. Returns whether it was set.
  record CompareAndSet(String register, Datum expected, Datum replacement) implements Command {}

  /// Appends to a list. Returns the previous number of items, which is the position of the new one.
  record AppendItem(String list, Datum item) implements Command {}

  /// Adds to a 64-bit counter, which wraps on overflow. Returns the new total.
  record Add(String counter, long delta) implements Command {}

  /// Adds to a set. Returns whether the element is new.
  record Insert(String set, Datum element) implements Command {}

  /// Adds to the end of a queue. Returns [StoreOperationResult.Done].
  record Enqueue(String queue, Datum element) implements Command {}

  /// Removes the oldest element of a queue. Returns it, or nothing if the queue is empty.
  record Dequeue(String queue) implements Command {}

  /// Acquires a lock. Returns a fencing token, larger than all previous tokens of this lock, or
  /// nothing if the lock is held.
  record Acquire(String lock, String owner) implements Command {}

  /// Releases a lock. Returns whether `owner` held it.
  record Release(String lock, String owner) implements Command {}

  /// Executes several steps atomically. A refused step does not stop the others. Returns
  /// [StoreOperationResult.Batch].
  ///
  /// @param steps the steps, none of which is itself compound
  record All(List<StoreOperation> steps) implements Command {
    public All {
      steps = List.copyOf(steps);
      for (StoreOperation step : steps) {
        if (step instanceof All || step instanceof Query.All) {
          throw new IllegalArgumentException("compound steps cannot be nested: " + step);
        }
      }
    }
  }
}
