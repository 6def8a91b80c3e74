package dev.labrys.raft.wire;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.cluster.keyvalue.wire.WireReader;
import dev.labrys.cluster.keyvalue.wire.WireWriter;
import dev.labrys.raft.Content;
import dev.labrys.raft.Entry;
import dev.labrys.raft.HardState;
import dev.labrys.raft.Message;
import dev.labrys.raft.Snapshot;

/// Encodes the messages between servers and the data on their disks.
///
/// Every value starts with a version byte and has exactly one encoding, so decoding and re-encoding
/// yields the same bytes. There is no padding and no checksum: the transport and storage layers
/// handle framing and integrity. Invalid input is reported by a [WireFormatException].
public final class Wire {

  /// The version of the encoding.
  public static final int VERSION = 1;

  /// The bytes that suffice for the numbers of a typical message or entry.
  private static final int OVERHEAD = 24;

  private Wire() {}

  public static Bytes encode(Message message) {
    WireWriter writer = new WireWriter(estimateSize(message)).octet(VERSION);
    WireMessages.write(message, writer);
    return writer.toBytes();
  }

  /// Decodes a message. It may share memory with `bytes`, unless that would retain a much larger
  /// buffer.
  public static Message message(Bytes bytes) throws WireFormatException {
    WireReader reader = open(bytes);
    Message message = WireMessages.read(reader);
    reader.end();
    return message;
  }

  public static Bytes encode(Entry entry) {
    WireWriter writer = new WireWriter(estimateSize(entry)).octet(VERSION);
    WireParts.write(entry, writer);
    return writer.toBytes();
  }

  public static Entry entry(Bytes bytes) throws WireFormatException {
    WireReader reader = open(bytes);
    Entry entry = WireParts.entry(reader);
    reader.end();
    return entry;
  }

  public static Bytes encode(HardState state) {
    return new WireWriter(16)
        .octet(VERSION)
        .number(state.term())
        .number(state.votedFor().number())
        .toBytes();
  }

  public static HardState hardState(Bytes bytes) throws WireFormatException {
    WireReader reader = open(bytes);
    HardState state = new HardState(WireParts.natural(reader), WireParts.server(reader));
    reader.end();
    return state;
  }

  public static Bytes encode(Snapshot snapshot) {
    WireWriter writer = new WireWriter(64 + snapshot.state().length()).octet(VERSION);
    WireParts.write(snapshot.last(), writer);
    WireParts.write(snapshot.configuration(), writer);
    return writer.rest(snapshot.state()).toBytes();
  }

  /// Decodes a snapshot. Its state shares memory with `bytes`.
  public static Snapshot snapshot(Bytes bytes) throws WireFormatException {
    WireReader reader = open(bytes);
    return new Snapshot(WireParts.position(reader), WireParts.configuration(reader), reader.rest());
  }

  /// Returns a capacity that usually spares the writer from copying large contents as it grows.
  private static int estimateSize(Message message) {
    return switch (message) {
      case Message.AppendEntries append ->
          OVERHEAD + append.entries().stream().mapToInt(Wire::estimateSize).sum();
      case Message.InstallSnapshot install -> 2 * OVERHEAD + install.chunk().length();
      default -> OVERHEAD;
    };
  }

  private static int estimateSize(Entry entry) {
    return OVERHEAD
        + (entry.content() instanceof Content.Command(Bytes command) ? command.length() : 0);
  }

  private static WireReader open(Bytes bytes) throws WireFormatException {
    WireReader reader = new WireReader(bytes);
    int version = reader.octet();
    if (version != VERSION) {
      throw reader.malformedAt(0, "expected version %d, not %d".formatted(VERSION, version));
    }
    return reader;
  }
}
