package dev.labrys.simulator.os;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// An open file, socket or the like.
public interface Descriptor {
  /// Returns up to `limit` bytes, none if the caller must wait, or null at the end.
  default byte @Nullable [] take(int limit) throws IOException {
    throw new SystemError(Errno.EINVAL);
  }

  /// Returns the number of bytes that may be written now.
  default int writable() {
    return Integer.MAX_VALUE;
  }

  default void write(byte[] data) throws IOException {
    throw new SystemError(Errno.EINVAL);
  }

  /// Closes this descriptor. It may be called more than once.
  default void close() {}
}
