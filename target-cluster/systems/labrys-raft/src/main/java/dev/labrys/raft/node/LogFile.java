package dev.labrys.raft.node;

import dev.labrys.raft.Entry;
import dev.labrys.raft.LogPosition;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The log on disk: an append-only file that is rewritten when a snapshot compacts it.
///
/// Records are never modified: an entry supersedes all earlier records with the same or a higher
/// index. The log is therefore always the result of replaying a prefix of its records, and a power
/// failure can remove only the last ones.
final class LogFile implements Closeable {
  private final StorageFolder folder;
  private LogPosition base;
  private final List<Entry> entries;
  private FileLayer.OpenFile file;
  private RecordWriter records;

  /// The end offset of the written data, which is also synced if the fsync policy requires it.
  private long syncedEnd;

  /// The end of the file, which is preallocated with zeros because syncing is faster when the size
  /// does not change.
  private long preallocatedEnd;

  private boolean isDirty;

  /// Opens a log that contains `entries` and whose records end at byte `end`.
  ///
  /// @param base the position before the first entry
  LogFile(StorageFolder folder, LogPosition base, List<Entry> entries, long end)
      throws IOException {
    this.folder = folder;
    this.base = base;
    this.entries = new ArrayList<>(entries);
    this.file = folder.open(RecordFile.LOG);
    this.records = new RecordWriter(file, RecordFile.LOG, end);
    this.syncedEnd = end;
    this.preallocatedEnd = file.size();
  }

  /// Creates or replaces the log file with the given entries.
  static void replace(StorageFolder folder, LogPosition base, List<Entry> entries)
      throws IOException {
    folder.replace(
        RecordFile.LOG,
        records -> {
          records.add(new LogRecord.Header(base).toBytes());
          for (Entry entry : entries) {
            records.add(new LogRecord.Append(0, 0, entry).toBytes());
          }
          records.add(new LogRecord.SyncMarker(0).toBytes());
        });
  }

  /// Returns the position before the first entry.
  LogPosition base() {
    return base;
  }

  LogPosition last() {
    return at(entries.size());
  }

  List<Entry> entries() {
    return List.copyOf(entries);
  }

  /// Returns whether the log contains `position` or has it as its base.
  boolean contains(LogPosition position) {
    long offset = position.index() - base.index();
    return offset >= 0 && offset <= entries.size() && at((int) offset).equals(position);
  }

  private LogPosition at(int offset) {
    return offset == 0 ? base : entries.get(offset - 1).position();
  }

  /// Throws an exception unless `newEntries` extends the log or overwrites a suffix of it.
  void check(List<Entry> newEntries) {
    long offset = newEntries.getFirst().index() - base.index() - 1;
    if (offset < 0 || offset > entries.size()) {
      throw new IllegalArgumentException(
          "cannot append entry %d to the log %d..%d"
              .formatted(
                  newEntries.getFirst().index(), base.index() + 1, base.index() + entries.size()));
    }
    LogPosition previous = at((int) offset);
    for (Entry entry : newEntries) {
      if (entry.index() != previous.index() + 1 || entry.term() < previous.term()) {
        throw new IllegalArgumentException(
            "entry %s cannot follow %s".formatted(entry.position(), previous));
      }
      previous = entry.position();
    }
  }

  /// Appends `newEntries` atomically, overwriting any entries at or after the index of the first
  /// one.
  void append(List<Entry> newEntries) throws IOException {
    int following = newEntries.size();
    for (Entry entry : newEntries) {
      following--;
      records.add(new LogRecord.Append(unsyncedBytes(), following, entry).toBytes());
    }
    int offset = (int) (newEntries.getFirst().index() - base.index() - 1);
    entries.subList(offset, entries.size()).clear();
    entries.addAll(newEntries);
    isDirty = true;
  }

  private long unsyncedBytes() {
    return folder.isFsyncEnabled() ? records.end() - syncedEnd : records.end();
  }

  /// Makes all writes durable.
  void force() throws IOException {
    long end = records.end();
    if (end == syncedEnd) {
      return;
    }
    records.flush();
    if (folder.isFsyncEnabled() && end > preallocatedEnd) {
      file.write(end, new byte[folder.preallocationSize()], 0, folder.preallocationSize());
      preallocatedEnd = end + folder.preallocationSize();
    }
    folder.force(file);
    syncedEnd = end;
  }

  /// Discards the entries covered by `snapshot`, which is already stored. If the log does not
  /// contain that position, all entries are discarded (Figure 13).
  void compact(LogPosition snapshot) throws IOException {
    if (snapshot.equals(base)) {
      return;
    }
    int replaced = contains(snapshot) ? (int) (snapshot.index() - base.index()) : entries.size();
    entries.subList(0, replaced).clear();
    base = snapshot;
    file.close();
    replace(folder, base, entries);
    file = folder.open(RecordFile.LOG);
    syncedEnd = file.size();
    preallocatedEnd = syncedEnd;
    records = new RecordWriter(file, RecordFile.LOG, syncedEnd);
  }

  /// Marks the log as cleanly closed, so that later corruption of the last records can be
  /// distinguished from a torn write.
  void stop() throws IOException {
    force();
    if (isDirty) {
      records.add(new LogRecord.SyncMarker(unsyncedBytes()).toBytes());
      force();
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
