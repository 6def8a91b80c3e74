package dev.labrys.nemesis.toxiproxy.toxic;

import java.nio.ByteBuffer;

/// A growable buffer of bytes that have not been decoded into messages yet.
final class DecodeBuffer {
  private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

  private ByteBuffer buffer = EMPTY;

  int length() {
    return buffer.remaining();
  }

  void add(ByteBuffer more) {
    int length = buffer.remaining() + more.remaining();
    if (buffer.limit() + more.remaining() <= buffer.capacity()) {
      int start = buffer.position();
      int end = buffer.limit();
      buffer.limit(end + more.remaining()).position(end);
      buffer.put(more).position(start);
      return;
    }
    int capacity = buffer.hasRemaining() ? 2 * length : length;
    buffer = ByteBuffer.allocate(capacity).put(buffer).put(more).flip();
  }

  /// Returns a view of all bytes.
  ByteBuffer bytes() {
    return buffer.slice();
  }

  /// Removes and returns the first `count` bytes.
  Chunk take(int count, long atNanos) {
    Chunk taken = Chunk.copyOf(buffer.slice(buffer.position(), count), atNanos);
    buffer.position(buffer.position() + count);
    if (!buffer.hasRemaining()) {
      buffer = EMPTY;
    }
    return taken;
  }
}
