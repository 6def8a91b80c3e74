package dev.labrys.simulator.jvm.conformance;

import static java.nio.ByteBuffer.allocate;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;

/// Conversions between text and buffers.
final class Buffers {
  private Buffers() {}

  static ByteBuffer buffer(String text) {
    return ByteBuffer.wrap(text.getBytes(UTF_8));
  }

  /// Returns the text before the buffer's position.
  static String text(ByteBuffer buffer) {
    return UTF_8.decode(buffer.duplicate().flip()).toString();
  }

  /// Reads `length` bytes from a blocking channel, or fewer if it ends.
  static String read(ReadableByteChannel channel, int length) throws IOException {
    ByteBuffer buffer = allocate(length);
    int count = 0;
    while (count >= 0 && buffer.hasRemaining()) {
      count = channel.read(buffer);
    }
    return text(buffer);
  }
}
