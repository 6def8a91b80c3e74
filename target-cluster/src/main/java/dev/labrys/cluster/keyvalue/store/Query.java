package dev.labrys.cluster.keyvalue.store;

import java.util.List;

/// A read-only operation on the store.
public sealed interface Query extends StoreOperation {

  /// Reads a register.
  record Get(String register) implements Query {}

  /// Reads a list. Returns [StoreOperationResult.Items], in list order.
  record ReadList(String list) implements Query {}

  /// Reads the item at a zero-based position in a list, or nothing if there is none.
  record ItemAt(String list, long index) implements Query {}

  /// Reads a counter.
  record ReadCounter(String counter) implements Query {}

  /// Reads a set. Returns [StoreOperationResult.Items], in insertion order.
  record Elements(String set) implements Query {}

  /// Runs several queries atomically. Returns [StoreOperationResult.Batch].
  ///
  /// @param queries the queries, none of which is itself compound
  record All(List<Query> queries) implements Query {
    public All {
      queries = List.copyOf(queries);
      for (Query query : queries) {
        if (query instanceof All) {
          throw new IllegalArgumentException("compound queries cannot be nested: " + query);
        }
      }
    }
  }
}
