package dev.labrys.cluster.keyvalue.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;

/// An atomic operation of the store.
public sealed interface StoreOperation permits Command, Query {

  /// Encodes this step for a [Store].
  default Bytes toBytes() {
    return StepCodec.encode(this);
  }

  /// Decodes a step.
  ///
  /// @throws WireFormatException if `bytes` is malformed
  static StoreOperation of(Bytes bytes) throws WireFormatException {
    return StepCodec.decode(bytes);
  }
}
