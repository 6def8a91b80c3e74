package dev.labrys.sdk.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Checksum;

/// Reads lines, and parses their words directly from its buffer.
///
/// Methods throw an [IllegalArgumentException] if the line is malformed.
public final class LineReader {
  private static final int MAX_QUOTED_BYTES = 200;

  private final ReadableByteChannel channel;
  private final int maxLineBytes;
  private byte[] bytes = new byte[1 << 16];
  private int lineStart;
  private int lineEnd;
  private int nextLineStart;
  private int position;
  private int limit;

  public LineReader(ReadableByteChannel channel, int maxLineBytes) {
    this.channel = channel;
    this.maxLineBytes = maxLineBytes;
  }

  /// Advances to the next line. Returns false at the end of the stream.
  public boolean nextLine() throws IOException {
    lineStart = nextLineStart;
    if (lineStart == limit) {
      lineStart = 0;
      limit = 0;
    }
    lineEnd = lineStart;
    while (true) {
      while (lineEnd < limit && bytes[lineEnd] != '\n') {
        lineEnd++;
      }
      if (length() > maxLineBytes) {
        throw new IllegalArgumentException("the line is longer than " + maxLineBytes + " bytes");
      }
      if (lineEnd < limit) {
        position = lineStart;
        nextLineStart = lineEnd + 1;
        return true;
      }
      if (!fill()) {
        // A file may grow, and complete the line.
        nextLineStart = lineStart;
        return false;
      }
    }
  }

  private boolean fill() throws IOException {
    if (limit == bytes.length) {
      byte[] target = lineStart == 0 ? new byte[2 * limit] : bytes;
      System.arraycopy(bytes, lineStart, target, 0, limit - lineStart);
      bytes = target;
      limit -= lineStart;
      lineEnd -= lineStart;
      lineStart = 0;
    }
    int count = channel.read(ByteBuffer.wrap(bytes, limit, bytes.length - limit));
    limit += Math.max(count, 0);
    return count >= 0;
  }

  /// Returns whether anything after the current line has already been received.
  public boolean hasBufferedBytes() {
    return nextLineStart < limit;
  }

  public int length() {
    return lineEnd - lineStart;
  }

  /// Adds the current line to `checksum`.
  public void addTo(Checksum checksum) {
    checksum.update(bytes, lineStart, length());
  }

  public boolean hasWord() {
    return position < lineEnd;
  }

  public String word() {
    int start = position;
    return new String(bytes, start, skipWord() - start, StandardCharsets.UTF_8);
  }

  /// Skips a word and its separator, and returns the index at which the word ends.
  private int skipWord() {
    int end = position;
    while (end < lineEnd && bytes[end] != ' ') {
      end++;
    }
    if (end == position) {
      throw new IllegalArgumentException(
          hasWord() ? "words must be separated by one space" : "an argument is missing");
    }
    position = Math.min(end + 1, lineEnd);
    return end;
  }

  /// Reads a signed or unsigned 64-bit number.
  public long number() {
    int start = position;
    int end = skipWord();
    long value = 0;
    int next = start;
    while (next < end && bytes[next] >= '0' && bytes[next] <= '9') {
      value = 10 * value + (bytes[next++] - '0');
    }
    if (next == end && end - start <= 18) {
      return value;
    }
    String word = new String(bytes, start, Math.min(end - start, 40), StandardCharsets.UTF_8);
    try {
      return word.startsWith("-") ? Long.parseLong(word) : Long.parseUnsignedLong(word);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("'%s' is not a 64-bit integer".formatted(word), e);
    }
  }

  public int integer() {
    long value = number();
    if (value != (int) value) {
      throw new IllegalArgumentException(value + " is not a 32-bit integer");
    }
    return (int) value;
  }

  public List<Integer> list() {
    String word = word();
    return word.equals("-")
        ? List.of()
        : Stream.of(word.split(",", -1)).map(Integer::valueOf).toList();
  }

  public byte[] data() {
    int start = position;
    return decode(Arrays.copyOfRange(bytes, start, skipWord()));
  }

  public static byte[] decode(byte[] word) {
    return word.length == 1 && word[0] == '-' ? new byte[0] : Base64.getDecoder().decode(word);
  }

  /// Returns the rest of the line.
  public byte[] rest() {
    byte[] rest = Arrays.copyOfRange(bytes, position, lineEnd);
    position = lineEnd;
    return rest;
  }

  /// Returns the rest of the line.
  public String text() {
    return new String(rest(), StandardCharsets.UTF_8);
  }

  public void requireEnd() {
    if (hasWord()) {
      throw new IllegalArgumentException("too many arguments");
    }
  }

  /// Returns the start of the current line, for error messages.
  public String quote() {
    return quote(bytes, lineStart, length());
  }

  public static String quote(byte[] bytes, int start, int length) {
    String text =
        new String(bytes, start, Math.min(length, MAX_QUOTED_BYTES), StandardCharsets.UTF_8);
    return "'" + text.replaceAll("\\p{Cntrl}", "?") + (length > MAX_QUOTED_BYTES ? "...'" : "'");
  }
}
