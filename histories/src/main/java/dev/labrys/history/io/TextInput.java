package dev.labrys.history.io;

import dev.labrys.history.Limits;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Reads a text file byte by byte, tracking the line and column.
///
/// A caller can [#mark] the start of a token. The bytes from the mark onward stay in the buffer, so
/// the token can be decoded without copying.
final class TextInput implements Closeable {
  /// The result of [#peek] and [#next] after the last byte.
  static final int END = -1;

  private static final int CAPACITY = 1 << 16;
  private static final int UNMARKED = -1;

  private final InputStream in;
  private final String source;
  private byte[] bytes = new byte[CAPACITY];
  private int position;
  private int limit;
  private int mark = UNMARKED;
  private long bytesBefore;
  private long lineStart;
  private long line = 1;

  TextInput(InputStream in, String source) {
    this.in = in;
    this.source = source;
  }

  /// Returns the 1-based line number of the next byte.
  long line() {
    return line;
  }

  /// Returns the 1-based column of the next byte.
  long column() {
    return Math.max(1, offset() - lineStart + 1);
  }

  /// Returns the number of bytes read.
  long offset() {
    return bytesBefore + position;
  }

  /// Returns the next byte, or [#END], without consuming it.
  int peek() throws IOException {
    return position < limit || fill() ? bytes[position] & 0xff : END;
  }

  /// Consumes and returns the next byte, or [#END].
  int next() throws IOException {
    if (position == limit && !fill()) {
      return END;
    }
    int next = bytes[position++] & 0xff;
    if (next == '\n') {
      line++;
      lineStart = bytesBefore + position;
    }
    return next;
  }

  /// Consumes the next byte, which must have been peeked and must not be a newline.
  void skip() {
    position++;
  }

  /// Sets the mark. Bytes from the mark onward stay in the buffer.
  void mark() {
    mark = position;
  }

  /// Returns to the mark, which must be on the current line, and clears it.
  void rewind() {
    position = mark;
    mark = UNMARKED;
  }

  /// Skips bytes whose entry in `kinds` is 0. The entry for a newline must not be 0.
  void skipToken(byte[] kinds) throws IOException {
    do {
      int next = position;
      while (next < limit && kinds[bytes[next] & 0xff] == 0) {
        next++;
      }
      position = next;
    } while (position == limit && fill());
  }

  /// Returns the buffer; the bytes since the mark start at [#markStart].
  byte[] buffer() {
    return bytes;
  }

  int markStart() {
    return mark;
  }

  /// Returns the number of bytes read since the mark.
  int markLength() {
    return position - mark;
  }

  private boolean isMarkedAscii() {
    for (int i = mark; i < position; i++) {
      if (bytes[i] < 0) {
        return false;
      }
    }
    return true;
  }

  /// Returns the text since the mark.
  String marked() {
    int length = position - mark;
    return isMarkedAscii()
        ? new String(bytes, mark, length, StandardCharsets.ISO_8859_1)
        : decode(mark, length);
  }

  private String decode(int start, int length) {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes, start, length))
          .toString();
    } catch (CharacterCodingException e) {
      throw malformed("expected UTF-8");
    }
  }

  void unmark() {
    mark = UNMARKED;
  }

  private boolean fill() throws IOException {
    int keepFrom = mark == UNMARKED ? limit : mark;
    if (keepFrom > 0) {
      System.arraycopy(bytes, keepFrom, bytes, 0, limit - keepFrom);
      bytesBefore += keepFrom;
      position -= keepFrom;
      limit -= keepFrom;
      mark = mark == UNMARKED ? UNMARKED : 0;
    } else if (limit == bytes.length) {
      if (limit > Limits.TEXT_BYTES) {
        throw malformed("a string is longer than " + Limits.TEXT_BYTES + " bytes");
      }
      bytes = Arrays.copyOf(bytes, limit * 2);
    }
    int count = in.read(bytes, limit, bytes.length - limit);
    if (count <= 0) {
      return false;
    }
    limit += count;
    return true;
  }

  /// Returns an exception for an error at the next byte.
  MalformedHistoryException malformed(String problem) {
    return new MalformedHistoryException(source, line, column(), problem);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
