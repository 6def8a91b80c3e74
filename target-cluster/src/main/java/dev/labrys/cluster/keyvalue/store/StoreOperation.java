package dev.labrys.cluster.keyvalue.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;

/// An atomic operation of the store.
public sealed interface StoreOperation permits Command, Query {

  /// Encodes this operation for a [Store].
  default Bytes toBytes() {
    return StoreOperationCodec.encode(this);
  }

  /// Decodes an operation.
  ///
  /// @throws WireFormatException if `bytes` is malformed
  static StoreOperation of(Bytes bytes) throws WireFormatException {
    return StoreOperationCodec.decode(bytes);
  }
}
