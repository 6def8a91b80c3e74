package dev.labrys.raft.sim;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.raft.Configuration;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Entry;
import dev.labrys.raft.HardState;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.Snapshot;
import dev.labrys.raft.wire.Wire;
import dev.labrys.sdk.node.Output;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/// Stores the vote, the snapshot and the log in one file each, as records with checksums.
final class Storage {
  private static final String VOTE = "vote";
  private static final String SNAPSHOT = "snapshot";
  private static final String LOG = "log";

  /// The length, its complement, and the checksum of the payload.
  private static final int HEADER_BYTES = 12;

  /// The size of the smallest record, a vote. A shorter tail is torn, whatever it contains.
  private static final int MIN_RECORD_BYTES = HEADER_BYTES + 3;

  private static final int SECTOR_BYTES = 512;

  private final List<Entry> entries = new ArrayList<>();
  private HardState state = HardState.INITIAL;
  private Snapshot snapshot;

  /// Recovers the state from `files`, and rewrites the log without a torn tail.
  ///
  /// @throws IllegalStateException if a file is corrupt
  Storage(Map<String, byte[]> files, Configuration initial, Consumer<Output> out)
      throws WireFormatException {
    byte[] vote = files.get(VOTE);
    if (vote != null) {
      state = Wire.hardState(single(VOTE, vote));
    }
    byte[] saved = files.get(SNAPSHOT);
    snapshot = saved == null ? Snapshot.initial(initial) : Wire.snapshot(single(SNAPSHOT, saved));
    for (Bytes record : records(LOG, files.getOrDefault(LOG, new byte[0]))) {
      put(Wire.entry(record));
    }
    if (!entries.isEmpty() && entries.getFirst().index() <= snapshot.last().index()) {
      compact();
    }
    out.accept(new Output.Replace(LOG, encode(entries)));
  }

  static Map<String, byte[]> initialFiles(Configuration initial) {
    return Map.of(
        VOTE, frame(List.of(Wire.encode(HardState.INITIAL))),
        SNAPSHOT, frame(List.of(Wire.encode(Snapshot.initial(initial)))),
        LOG, new byte[0]);
  }

  PersistentState stored() {
    return new PersistentState(state, snapshot, entries);
  }

  /// Returns the end of the log that has been written.
  LogPosition last() {
    return entries.isEmpty() ? snapshot.last() : entries.getLast().position();
  }

  void write(Effect.Persist write, Consumer<Output> out) {
    if (!write.state().equals(state)) {
      state = write.state();
      out.accept(new Output.Replace(VOTE, frame(List.of(Wire.encode(state)))));
    }
    if (!write.entries().isEmpty()) {
      write.entries().forEach(this::put);
      out.accept(new Output.Append(LOG, encode(write.entries())));
    }
  }

  void write(Snapshot newer, Consumer<Output> out) {
    snapshot = newer;
    compact();
    out.accept(new Output.Replace(SNAPSHOT, frame(List.of(Wire.encode(newer)))));
    out.accept(new Output.Replace(LOG, encode(entries)));
  }

  private void put(Entry entry) {
    while (!entries.isEmpty() && entries.getLast().index() >= entry.index()) {
      entries.removeLast();
    }
    entries.add(entry);
  }

  /// Discards the entries that the snapshot replaces (Figure 13, steps 6 and 7).
  private void compact() {
    boolean keepsSuffix =
        entries.stream().anyMatch(entry -> entry.position().equals(snapshot.last()));
    entries.removeIf(entry -> !keepsSuffix || entry.index() <= snapshot.last().index());
  }

  private static byte[] encode(List<Entry> entries) {
    return frame(entries.stream().map(Wire::encode).toList());
  }

  private static byte[] frame(List<Bytes> records) {
    ByteBuffer buffer =
        ByteBuffer.allocate(
            records.stream().mapToInt(record -> HEADER_BYTES + record.length()).sum());
    for (Bytes record : records) {
      buffer.putInt(record.length()).putInt(~record.length()).putInt(checksum(record));
      buffer.put(record.array(), record.from(), record.length());
    }
    return buffer.array();
  }

  private static Bytes single(String file, byte[] data) {
    List<Bytes> records = records(file, data);
    if (records.size() != 1 || HEADER_BYTES + records.getFirst().length() != data.length) {
      throw new IllegalStateException("the %s file has the wrong length".formatted(file));
    }
    return records.getFirst();
  }

  /// Returns the complete records of a file.
  private static List<Bytes> records(String file, byte[] data) {
    List<Bytes> records = new ArrayList<>();
    ByteBuffer buffer = ByteBuffer.wrap(data);
    while (buffer.remaining() >= MIN_RECORD_BYTES) {
      int start = buffer.position();
      int length = buffer.getInt();
      boolean isLengthValid = buffer.getInt() == ~length;
      int checksum = buffer.getInt();
      if (isLengthValid && length > buffer.remaining()) {
        break;
      }
      Bytes record =
          Bytes.wrap(data, buffer.position(), buffer.position() + (isLengthValid ? length : 0));
      if (!isLengthValid || checksum != checksum(record)) {
        if (isUnwritten(data, start, buffer.position() + record.length())) {
          break;
        }
        throw new IllegalStateException("checksum mismatch in the %s file".formatted(file));
      }
      records.add(record);
      buffer.position(buffer.position() + length);
    }
    return records;
  }

  /// Returns whether the file has only zeros from the start of a record, or from that of its last
  /// sector. After a power loss, a file system may have stored the size of a file but not its data.
  private static boolean isUnwritten(byte[] data, int start, int end) {
    int from = Math.max(start, (end - 1) / SECTOR_BYTES * SECTOR_BYTES);
    return IntStream.range(from, data.length).allMatch(i -> data[i] == 0);
  }

  private static int checksum(Bytes record) {
    CRC32C crc = new CRC32C();
    crc.update(record.array(), record.from(), record.length());
    return (int) crc.getValue();
  }
}
