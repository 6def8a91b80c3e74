package dev.labrys.cluster.keyvalue.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import java.util.List;

/// The result of a [StoreOperation].
public sealed interface StoreOperationResult {

  /// The operation succeeded and has no result.
  record Done() implements StoreOperationResult {}

  /// One value.
  record Found(Datum datum) implements StoreOperationResult {}

  /// A boolean result.
  record Bool(boolean value) implements StoreOperationResult {}

  /// Several values, in order.
  record Items(List<Datum> items) implements StoreOperationResult {
    public Items {
      items = List.copyOf(items);
    }
  }

  /// The results of the parts of a compound operation, in order.
  ///
  /// @param answers the results, none of which is itself a [Batch]
  record Batch(List<StoreOperationResult> answers) implements StoreOperationResult {
    public Batch {
      answers = List.copyOf(answers);
      for (StoreOperationResult answer : answers) {
        if (answer instanceof Batch) {
          throw new IllegalArgumentException("compound results cannot be nested: " + answer);
        }
      }
    }
  }

  /// The operation was refused and changed nothing.
  record Refused(Reason reason) implements StoreOperationResult {}

  /// The reason for a refusal.
  enum Reason {
    /// The operation is malformed or unsupported.
    MALFORMED,
    /// A command was sent as a query.
    NOT_A_QUERY,
    /// Text was appended to a register that holds a number.
    NOT_A_TEXT,
    /// A size limit has been reached.
    FULL
  }

  /// Encodes this result in the format returned by a [Store].
  default Bytes toBytes() {
    return StepResultCodec.encode(this);
  }

  /// Decodes a result.
  ///
  /// @throws WireFormatException if `bytes` is malformed
  static StoreOperationResult of(Bytes bytes) throws WireFormatException {
    return StepResultCodec.decode(bytes);
  }
}
