package dev.labrys.nemesis.toxiproxy.toxic;

import java.nio.ByteBuffer;

/// The bytes of a single read, with a timestamp. Toxics operate on chunks.
public final class Chunk {
  private final ByteBuffer bytes;
  private final long atNanos;

  private Chunk(ByteBuffer bytes, long atNanos) {
    this.bytes = bytes;
    this.atNanos = atNanos;
  }

  /// Returns a chunk with a copy of the remaining bytes of `source`.
  public static Chunk copyOf(ByteBuffer source, long atNanos) {
    return new Chunk(ByteBuffer.allocate(source.remaining()).put(source).flip(), atNanos);
  }

  int size() {
    return bytes.remaining();
  }

  /// Returns when the chunk was read, or when it left the last stage that delayed it.
  long atNanos() {
    return atNanos;
  }

  /// Returns the remaining bytes; reading from the buffer consumes them.
  public ByteBuffer bytes() {
    return bytes;
  }

  /// Removes the first `count` bytes, and returns them as a chunk.
  Chunk takeFirst(int count) {
    ByteBuffer first = bytes.slice(bytes.position(), count);
    bytes.position(bytes.position() + count);
    return new Chunk(first, atNanos);
  }

  /// Returns the same bytes with a new timestamp.
  Chunk at(long newNanos) {
    return new Chunk(bytes, newNanos);
  }
}
