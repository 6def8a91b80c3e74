package dev.labrys.cluster.keyvalue.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/// An immutable sequence of bytes.
public final class Bytes {

  public static final Bytes EMPTY = new Bytes(new byte[0], 0, 0);

  private final byte[] array;
  private final int from;
  private final int length;

  private Bytes(byte[] array, int from, int length) {
    this.array = array;
    this.from = from;
    this.length = length;
  }

  /// Returns a copy of `array`.
  public static Bytes copyOf(byte[] array) {
    return array.length == 0 ? EMPTY : new Bytes(array.clone(), 0, array.length);
  }

  /// Wraps `array` from `from` (inclusive) to `to` (exclusive) without copying. The array must not
  /// be modified afterward.
  public static Bytes wrap(byte[] array, int from, int to) {
    return from == to ? EMPTY : new Bytes(array, from, to - from);
  }

  /// Returns `text` in UTF-8.
  public static Bytes of(String text) {
    byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
    return new Bytes(encoded, 0, encoded.length);
  }

  public int length() {
    return length;
  }

  /// Returns a view of the bytes from `start` (inclusive) to `end` (exclusive).
  public Bytes slice(int start, int end) {
    if (start < 0 || end < start || end > length) {
      throw new IndexOutOfBoundsException("bytes %d..%d of %d".formatted(start, end, length));
    }
    return new Bytes(array, from + start, end - start);
  }

  /// Returns the same bytes, copied if they are a small slice of a large array, so that the array
  /// can be garbage collected.
  public Bytes compact() {
    return length < array.length / 2 ? wrap(toArray(), 0, length) : this;
  }

  /// Returns these bytes followed by `suffix`.
  public Bytes and(Bytes suffix) {
    byte[] joined = Arrays.copyOfRange(array, from, from + length + suffix.length);
    System.arraycopy(suffix.array, suffix.from, joined, length, suffix.length);
    return new Bytes(joined, 0, joined.length);
  }

  /// Copies all bytes into `target`, starting at `offset`.
  public void copyTo(byte[] target, int offset) {
    System.arraycopy(array, from, target, offset, length);
  }

  /// Returns the backing array, in which the bytes start at [#from]. It must not be modified.
  public byte[] array() {
    return array;
  }

  public int from() {
    return from;
  }

  /// Returns a copy as an array.
  public byte[] toArray() {
    return Arrays.copyOfRange(array, from, from + length);
  }

  /// Returns the bytes decoded as UTF-8.
  public String text() {
    return new String(array, from, length, StandardCharsets.UTF_8);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes that
        && Arrays.equals(
            array, from, from + length, that.array, that.from, that.from + that.length);
  }

  @Override
  public int hashCode() {
    int hash = 1;
    for (int i = from; i < from + length; i++) {
      hash = 31 * hash + array[i];
    }
    return hash;
  }

  /// Returns a short prefix, as text if it is printable ASCII and in hexadecimal otherwise.
  @Override
  public String toString() {
    int prefixLength = Math.min(length, 24);
    for (int i = from; i < from + prefixLength; i++) {
      if (array[i] < ' ' || array[i] > '~') {
        String hex = HexFormat.of().formatHex(array, from, from + Math.min(length, 12));
        return length > 12 ? hex + "…(" + length + ")" : hex;
      }
    }
    String text = new String(array, from, prefixLength, StandardCharsets.US_ASCII);
    return "\"" + text + (length > prefixLength ? "…\"(" + length + ")" : "\"");
  }
}
