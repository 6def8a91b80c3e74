package dev.labrys.cluster.keyvalue.wire;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Reads the values written by a [WireWriter], in the same order.
///
/// Each value has exactly one valid encoding; any other is rejected. Allocations are bounded by the
/// size of the input.
public final class WireReader {
  private final byte[] array;
  private final int start;
  private final int end;
  private int next;

  /// Creates a reader at the start of `bytes`.
  public WireReader(Bytes bytes) {
    array = bytes.array();
    start = bytes.from();
    end = start + bytes.length();
    next = start;
  }

  /// Reads one byte, as a number from 0 to 255.
  public int octet() throws WireFormatException {
    if (next == end) {
      throw malformed(next, "unexpected end of input");
    }
    return array[next++] & 0xFF;
  }

  /// Reads a value written by [WireWriter#number].
  public long number() throws WireFormatException {
    int from = next;
    int first = octet();
    if (first < 0x80) {
      return first;
    }
    long number = first & 0x7F;
    for (int shift = 7; shift < Long.SIZE; shift += 7) {
      int octet = octet();
      number |= (octet & 0x7FL) << shift;
      if (octet < 0x80) {
        // The tenth byte holds only one bit, and a trailing zero byte is redundant.
        if (octet == 0 || (shift == 63 && octet > 1)) {
          throw malformed(from, "non-canonical varint");
        }
        return number;
      }
    }
    throw malformed(from, "varint longer than 64 bits");
  }

  /// Reads a value written by [WireWriter#signed].
  public long signed() throws WireFormatException {
    long zigzag = number();
    return (zigzag >>> 1) ^ -(zigzag & 1);
  }

  /// Reads a number between `min` and `max`, inclusive.
  public long numberWithin(long min, long max) throws WireFormatException {
    int from = next;
    long number = number();
    if (number < min || number > max) {
      throw malformed(from, "expected a number from %d to %d, not %d".formatted(min, max, number));
    }
    return number;
  }

  /// Reads the number of items that follow, each of which takes at least one byte.
  public int count() throws WireFormatException {
    int from = next;
    long count = number();
    if (count < 0 || count > end - next) {
      throw malformed(
          from,
          "expected at least %s bytes, but only %d remain"
              .formatted(Long.toUnsignedString(count), end - next));
    }
    return (int) count;
  }

  /// Reads one item of a list.
  @FunctionalInterface
  public interface Item<T> {
    T read(WireReader reader) throws WireFormatException;
  }

  /// Reads a [count][#count], and that many items.
  public <T> List<T> list(Item<T> item) throws WireFormatException {
    List<T> items = new ArrayList<>();
    for (int remaining = count(); remaining > 0; remaining--) {
      items.add(item.read(this));
    }
    return items;
  }

  /// Reads a value written by [WireWriter#bytes]. The result shares the memory of the input.
  public Bytes bytes() throws WireFormatException {
    int length = count();
    next += length;
    return Bytes.wrap(array, next - length, next);
  }

  /// Reads a value written by [WireWriter#text]. Invalid UTF-8 is replaced by U+FFFD.
  public String text() throws WireFormatException {
    int length = count();
    next += length;
    return new String(array, next - length, length, StandardCharsets.UTF_8);
  }

  /// Reads all remaining bytes. The result shares the memory of the input.
  public Bytes rest() {
    Bytes rest = Bytes.wrap(array, next, end);
    next = end;
    return rest;
  }

  /// Returns the number of remaining bytes.
  public int remaining() {
    return end - next;
  }

  /// Throws an exception if bytes remain.
  public void end() throws WireFormatException {
    if (next != end) {
      throw malformed(next, "unexpected trailing bytes: %d".formatted(end - next));
    }
  }

  /// Returns the number of bytes read so far.
  public int position() {
    return next - start;
  }

  /// Returns an exception that reports `problem` at `position`.
  public WireFormatException malformedAt(int position, String problem) {
    return new WireFormatException(position, end - start, problem);
  }

  private WireFormatException malformed(int from, String problem) {
    return malformedAt(from - start, problem);
  }
}
