package dev.labrys.cluster.keyvalue.store;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.cluster.keyvalue.wire.WireReader;
import dev.labrys.cluster.keyvalue.wire.WireWriter;

/// A value in the store: an integer, a string, or nothing.
///
/// An integer never equals its string representation.
public sealed interface Datum {

  /// The value of an empty register, and the result when no element exists.
  record Nothing() implements Datum {
    private static final Nothing NOTHING = new Nothing();

    @Override
    public String toString() {
      return "nothing";
    }
  }

  /// An integer.
  record Int(long number) implements Datum {
    @Override
    public String toString() {
      return Long.toString(number);
    }
  }

  /// A UTF-8 string. The store treats it as opaque bytes, so it may hold any data.
  record Text(Bytes utf8) implements Datum {

    /// Returns the text as a string.
    public String text() {
      return utf8.text();
    }

    @Override
    public String toString() {
      return utf8.toString();
    }
  }

  static Datum nothing() {
    return Nothing.NOTHING;
  }

  static Int of(long number) {
    return new Int(number);
  }

  static Text of(String text) {
    return new Text(Bytes.of(text));
  }

  /// Returns whether this is [Nothing].
  default boolean isNothing() {
    return this instanceof Nothing;
  }

  /// Returns an equal value that does not retain the buffer it was decoded from.
  default Datum compact() {
    return switch (this) {
      case Text(Bytes utf8) -> new Text(utf8.compact());
      case Int _, Nothing _ -> this;
    };
  }

  /// Writes this value to `writer`.
  default void write(WireWriter writer) {
    switch (this) {
      case Nothing _ -> writer.octet(0);
      case Int(long number) -> writer.octet(1).signed(number);
      case Text(Bytes utf8) -> writer.octet(2).bytes(utf8);
    }
  }

  /// Reads a value written by [#write].
  static Datum read(WireReader reader) throws WireFormatException {
    int position = reader.position();
    return switch (reader.octet()) {
      case 0 -> nothing();
      case 1 -> new Int(reader.signed());
      case 2 -> new Text(reader.bytes());
      default -> throw reader.malformedAt(position, "unknown datum type");
    };
  }
}
