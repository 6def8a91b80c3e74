package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.raft.Entry;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.node.RecordReader.ReadResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Reads the log from disk and repairs a torn tail.
///
/// A power failure can affect only data that had not been synced. Any part of that data may be
/// missing, and only the records before the first gap are valid. Each record stores how much of the
/// preceding data had been synced when it was written. If a record shows that a corrupt region had
/// been synced, the cause was not a torn write. Such a log is rejected, because truncating it would
/// lose acknowledged entries.
final class LogRecovery {
  private final RecordReader records;
  private final LogPosition base;
  private final List<Entry> entries = new ArrayList<>();

  /// The entries of the current atomic write that have been read so far.
  private final List<Entry> pendingBatch = new ArrayList<>();

  private LogRecovery(RecordReader records) throws StorageException {
    this.records = records;
    if (!(read(records.next(), 0) instanceof LogRecord.Header(LogPosition first))) {
      throw records.corrupt(0, "expected the log header, found another record");
    }
    this.base = first;
  }

  /// Opens the log for appending.
  ///
  /// @param repairs receives a description of each repair
  static LogFile recover(StorageFolder folder, List<String> repairs)
      throws IOException, StorageException {
    LogRecovery recovery = new LogRecovery(RecordReader.open(folder, RecordFile.LOG));
    int end = recovery.replay();
    if (!recovery.records.isZeroFrom(end)) {
      try (FileLayer.OpenFile file = folder.open(RecordFile.LOG)) {
        file.truncate(end);
        folder.force(file);
      }
      repairs.add(
          "truncated %s from %d to %d bytes: the last write was incomplete"
              .formatted(folder.file(RecordFile.LOG), recovery.records.size(), end));
    }
    return new LogFile(folder, recovery.base, recovery.entries, end);
  }

  /// Reads all valid records.
  ///
  /// @return the end of the last one
  private int replay() throws StorageException {
    int end = records.position();
    int offset = end;
    while (records.poll() instanceof ReadResult.Valid(Bytes body, int next)) {
      replay(read(body, offset), offset);
      offset = next;
      end = pendingBatch.isEmpty() ? next : end;
    }
    if (!records.isZeroFrom(offset)) {
      failIfSynced(offset);
    }
    return end;
  }

  private void replay(LogRecord record, int offset) throws StorageException {
    switch (record) {
      case LogRecord.Append(long _, int following, Entry entry) -> {
        pendingBatch.add(entry);
        if (following == 0) {
          pendingBatch.forEach(this::put);
          pendingBatch.clear();
        }
      }
      case LogRecord.SyncMarker _ -> {}
      case LogRecord.Header _ ->
          throw records.corrupt(offset, "expected an entry, found a log header");
    }
  }

  private void put(Entry entry) {
    entries.subList((int) (entry.index() - base.index() - 1), entries.size()).clear();
    entries.add(entry);
  }

  private LogRecord read(Bytes body, int offset) throws StorageException {
    try {
      return LogRecord.read(body);
    } catch (WireFormatException e) {
      throw records.corrupt(offset, e);
    }
  }

  /// Throws an exception if a record after the corrupt region shows that the region had been
  /// synced.
  private void failIfSynced(int corruptOffset) throws StorageException {
    int offset = records.seek(corruptOffset + 1);
    while (records.at(offset) instanceof ReadResult.Valid(Bytes body, int end)) {
      long unsyncedBytes =
          switch (read(body, offset)) {
            case LogRecord.Append written -> written.unsyncedBytes();
            case LogRecord.SyncMarker complete -> complete.unsyncedBytes();
            case LogRecord.Header _ -> offset;
          };
      if (offset - unsyncedBytes > corruptOffset) {
        throw records.corrupt(
            corruptOffset,
            "corrupt record in synced data (a later record at offset %d shows that it was synced)"
                .formatted(offset));
      }
      offset = records.seek(end);
    }
  }
}
