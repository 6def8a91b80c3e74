package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.keyvalue.wire.WireReader;
import dev.labrys.keyvalue.wire.WireWriter;
import dev.labrys.raft.Entry;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.wire.Wire;

/// A record of the [LogFile].
sealed interface LogRecord {

  /// The first record.
  ///
  /// @param base the position before the first entry
  record Header(LogPosition base) implements LogRecord {}

  /// An entry.
  ///
  /// @param unsyncedBytes the number of bytes before this record that were not yet durable when it
  ///   was written; everything earlier had been acknowledged
  /// @param following the number of later entries in the same atomic write
  record Append(long unsyncedBytes, int following, Entry entry) implements LogRecord {}

  /// Marks that all earlier records were written completely.
  ///
  /// @param unsyncedBytes as in [Append]
  record SyncMarker(long unsyncedBytes) implements LogRecord {}

  default Bytes toBytes() {
    WireWriter writer = new WireWriter(64);
    switch (this) {
      case Header(LogPosition base) -> writer.octet(1).number(base.index()).number(base.term());
      case Append(long unsyncedBytes, int following, Entry entry) ->
          writer.octet(2).number(unsyncedBytes).number(following).rest(Wire.encode(entry));
      case SyncMarker(long unsyncedBytes) -> writer.octet(3).number(unsyncedBytes);
    }
    return writer.toBytes();
  }

  static LogRecord read(Bytes body) throws WireFormatException {
    WireReader reader = new WireReader(body);
    return switch (reader.octet()) {
      case 1 -> new Header(new LogPosition(natural(reader), natural(reader)));
      case 2 ->
          new Append(
              natural(reader),
              (int) reader.numberWithin(0, Integer.MAX_VALUE),
              Wire.entry(reader.rest()));
      case 3 -> new SyncMarker(natural(reader));
      default -> throw reader.malformedAt(0, "unknown record type");
    };
  }

  private static long natural(WireReader reader) throws WireFormatException {
    return reader.numberWithin(0, Long.MAX_VALUE);
  }
}
