package dev.labrys.history.io;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/// A growable UTF-8 buffer, optimized for writing histories.
final class Utf8Buffer {
  private static final int INITIAL_CAPACITY = 1 << 12;

  private byte[] bytes = new byte[INITIAL_CAPACITY];
  private int size;

  int size() {
    return size;
  }

  void clear() {
    size = 0;
  }

  /// Removes the bytes after the first `length`.
  void truncate(int length) {
    size = length;
  }

  void writeTo(OutputStream out) throws IOException {
    out.write(bytes, 0, size);
  }

  @Override
  public String toString() {
    return new String(bytes, 0, size, StandardCharsets.UTF_8);
  }

  private void reserve(int more) {
    if (bytes.length - size < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, size + more));
    }
  }

  Utf8Buffer ascii(char character) {
    reserve(1);
    bytes[size++] = (byte) character;
    return this;
  }

  @SuppressWarnings("deprecation") // The deprecated getBytes is the fastest for ASCII.
  Utf8Buffer ascii(String text) {
    int length = text.length();
    reserve(length);
    text.getBytes(0, length, bytes, size);
    size += length;
    return this;
  }

  Utf8Buffer number(long number) {
    return ascii(Long.toString(number));
  }

  /// Writes `text` in quotes, with the escapes that JSON and EDN have in common.
  Utf8Buffer quoted(String text) {
    ascii('"');
    for (int i = 0; i < text.length(); ) {
      int next = text.codePointAt(i);
      i += Character.charCount(next);
      if (next >= ' ' && next < 0x7f && next != '"' && next != '\\') {
        ascii((char) next);
      } else if (next < 0x80 || Character.getType(next) == Character.SURROGATE) {
        escaped((char) next);
      } else {
        codePoint(next);
      }
    }
    return ascii('"');
  }

  private void escaped(char character) {
    switch (character) {
      case '"' -> ascii("\\\"");
      case '\\' -> ascii("\\\\");
      case '\n' -> ascii("\\n");
      case '\r' -> ascii("\\r");
      case '\t' -> ascii("\\t");
      default -> unicodeEscape(character);
    }
  }

  /// Writes a UTF-16 code unit as four hexadecimal digits.
  Utf8Buffer unicodeEscape(char character) {
    return ascii("\\u").ascii(HexFormat.of().toHexDigits(character));
  }

  /// Writes a code point that is not a surrogate.
  Utf8Buffer codePoint(int codePoint) {
    byte[] encoded = Character.toString(codePoint).getBytes(StandardCharsets.UTF_8);
    reserve(encoded.length);
    System.arraycopy(encoded, 0, bytes, size, encoded.length);
    size += encoded.length;
    return this;
  }
}
