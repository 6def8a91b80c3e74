package dev.labrys.sdk.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/// Buffers lines of words, and sends them with a single write.
public final class LineWriter {
  private final WritableByteChannel channel;
  private byte[] bytes = new byte[1 << 16];
  private int size;
  private int flushedSize;

  public LineWriter(WritableByteChannel channel) {
    this.channel = channel;
  }

  public LineWriter word(String word) {
    return append(word.getBytes(StandardCharsets.UTF_8));
  }

  public LineWriter number(long value) {
    return word(Long.toString(value));
  }

  public LineWriter hash(long value) {
    return value < 0 ? word(Long.toUnsignedString(value)) : number(value);
  }

  public LineWriter list(List<Integer> nodes) {
    return word(
        nodes.isEmpty()
            ? "-"
            : nodes.stream().map(String::valueOf).collect(Collectors.joining(",")));
  }

  public LineWriter data(byte[] data) {
    return data.length == 0 ? word("-") : append(Base64.getEncoder().encode(data));
  }

  /// Writes the rest of a line. Line breaks become spaces.
  public LineWriter text(byte[] text) {
    if (text.length > 0) {
      append(text);
      for (int i = size - text.length; i < size; i++) {
        if (bytes[i] == '\n') {
          bytes[i] = ' ';
        }
      }
    }
    return this;
  }

  public LineWriter text(String text) {
    return text(text.getBytes(StandardCharsets.UTF_8));
  }

  private LineWriter append(byte[] word) {
    separate(word.length);
    System.arraycopy(word, 0, bytes, size, word.length);
    size += word.length;
    return this;
  }

  /// Starts a word, and reserves space for it and a line break.
  private void separate(int length) {
    if (size + length + 2 > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * (size + length + 2));
    }
    if (size > 0 && bytes[size - 1] != '\n') {
      bytes[size++] = ' ';
    }
  }

  public void endLine() {
    bytes[size++] = '\n';
  }

  public void flush() throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes, 0, size);
    flushedSize = size;
    size = 0;
    while (buffer.hasRemaining()) {
      channel.write(buffer);
    }
  }

  /// Returns the start of what was last flushed, for error messages.
  public String quote() {
    return LineReader.quote(bytes, 0, flushedSize - 1);
  }
}
