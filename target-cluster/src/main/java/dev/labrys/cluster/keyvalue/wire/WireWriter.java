package dev.labrys.cluster.keyvalue.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Encodes a sequence of numbers, strings and bytes.
///
/// Written bytes never change, so [#toBytes] does not copy, and writing may continue afterward.
public final class WireWriter {

  /// Slightly less than the maximum length of an array, as some virtual machines require.
  private static final int MAX_BYTES = Integer.MAX_VALUE - 16;

  private byte[] array;
  private int length;

  /// Creates a writer with an initial capacity in bytes.
  public WireWriter(int capacity) {
    array = new byte[capacity];
  }

  /// Writes the lowest eight bits of `octet`.
  public WireWriter octet(int octet) {
    reserve(1);
    array[length++] = (byte) octet;
    return this;
  }

  /// Writes an unsigned varint: seven bits per byte, least significant first. A negative number
  /// takes ten bytes.
  public WireWriter number(long number) {
    reserve(sizeOfNumber(number));
    long rest = number;
    while ((rest & ~0x7F) != 0) {
      array[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    array[length++] = (byte) rest;
    return this;
  }

  /// Writes a zigzag-encoded varint, which is short for values near zero.
  public WireWriter signed(long number) {
    return number(zigzag(number));
  }

  /// Writes `bytes`, prefixed with their length.
  public WireWriter bytes(Bytes bytes) {
    return number(bytes.length()).rest(bytes);
  }

  /// Writes the length of `text` in UTF-8, then the text.
  public WireWriter text(String text) {
    byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
    return bytes(Bytes.wrap(encoded, 0, encoded.length));
  }

  /// Writes `bytes` without a length prefix.
  public WireWriter rest(Bytes bytes) {
    reserve(bytes.length());
    bytes.copyTo(array, length);
    length += bytes.length();
    return this;
  }

  private void reserve(int extra) {
    if (extra > array.length - length) {
      long needed = (long) length + extra;
      if (needed > MAX_BYTES) {
        throw new IllegalStateException(
            "%d bytes exceed the limit of %d".formatted(needed, MAX_BYTES));
      }
      array = Arrays.copyOf(array, (int) Math.min(MAX_BYTES, Math.max(needed, 2L * length)));
    }
  }

  /// Returns the number of bytes written so far.
  public int length() {
    return length;
  }

  /// Returns all bytes written so far.
  public Bytes toBytes() {
    return Bytes.wrap(array, 0, length);
  }

  /// Returns the number of bytes that [#number] writes.
  public static int sizeOfNumber(long number) {
    return (70 - Long.numberOfLeadingZeros(number | 1)) / 7;
  }

  private static long zigzag(long number) {
    return (number << 1) ^ (number >> 63);
  }
}
