package dev.labrys.raft.node;

import dev.labrys.raft.Configuration;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Entry;
import dev.labrys.raft.HardState;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.RaftOptions.Fsync;
import dev.labrys.raft.Snapshot;
import dev.labrys.raft.wire.Wire;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The persistent state of a server.
///
/// It is a folder with four files: `identity`, `state` (the term and vote), `snapshot` and `log`.
/// Writes take effect in order. After a crash, the folder reflects a prefix of the writes that
/// includes everything before the last completed [#sync]. Writes are atomic, except that the term
/// and vote of a write may survive without its entries.
///
/// After the first I/O error, all further writes fail: the state of earlier writes is unknown, and
/// another sync could falsely succeed because the operating system may have dropped the dirty
/// pages. Reopen the folder to recover what is on disk.
///
/// Not thread-safe. An interrupt closes the files and counts as an I/O error.
final class Storage implements AutoCloseable {
  private static final String LOCK = "lock";

  private final StorageFolder folder;
  private final Closeable lock;
  private final LogFile log;
  private final List<String> repairs;
  private HardState state;
  private LogPosition snapshot;

  /// Null after the first write, so that it can be garbage collected.
  private @Nullable PersistentState stored;

  /// Null unless the disk has failed.
  private @Nullable Throwable failure;

  private boolean isClosed;

  /// An operation that modifies files.
  private interface Change {
    void apply() throws IOException;
  }

  private Storage(StorageFolder folder, Closeable lock, StorageOpener.Opened opened) {
    this.folder = folder;
    this.lock = lock;
    this.log = opened.log();
    this.repairs = opened.repairs();
    this.stored = opened.stored();
    this.state = opened.stored().state();
    this.snapshot = opened.stored().snapshot().last();
  }

  /// Opens or creates the data folder of a server. A torn write at the end of the log is truncated,
  /// because it was never acknowledged.
  ///
  /// @param initial the configuration of a new server; ignored for an existing one
  /// @throws StorageException if the folder is corrupt, is in use, or belongs to another server
  static Storage open(
      Path folder, Identity identity, Configuration initial, Fsync fsync, FileLayer files)
      throws IOException, StorageException {
    return open(new StorageFolder(folder, files, fsync), identity, initial);
  }

  static Storage open(StorageFolder folder, Identity identity, Configuration initial)
      throws IOException, StorageException {
    Closeable lock = lock(folder);
    try {
      return new Storage(folder, lock, new StorageOpener(folder, identity).open(initial));
    } catch (IOException | StorageException | RuntimeException | Error e) {
      lock.close();
      throw e;
    }
  }

  private static Closeable lock(StorageFolder folder) throws IOException, StorageException {
    try {
      folder.files().createFolders(folder.path());
      return folder.files().lock(folder.path().resolve(LOCK));
    } catch (FileSystemException e) {
      throw new StorageException(
          "cannot use %s as a folder: %s".formatted(folder.path(), e), "Use a writable folder");
    }
  }

  /// Returns the recovered state. Must be called before the first write.
  PersistentState stored() {
    if (stored == null) {
      throw new IllegalStateException("the recovered state is unavailable after the first write");
    }
    return stored;
  }

  /// Returns descriptions of the repairs made during recovery.
  List<String> repairs() {
    return repairs;
  }

  /// Writes terms, votes and entries, which become durable with the next [#sync].
  void write(Effect.Persist write) throws IOException {
    ensureOpen();
    List<Entry> entries = write.entries();
    HardState newState = write.state();
    checkTerm(entries.isEmpty() ? LogPosition.ZERO : entries.getLast().position(), newState);
    if (!entries.isEmpty()) {
      log.check(entries);
    }
    perform(() -> {
      if (!newState.equals(state)) {
        // Earlier records must be on the disk before the new state.
        log.force();
        folder.replace(RecordFile.STATE, records -> records.add(Wire.encode(newState)));
        state = newState;
      }
      if (!entries.isEmpty()) {
        log.append(entries);
      }
    });
  }

  /// Replaces the stored snapshot and discards the entries that it covers. If the log does not
  /// contain the snapshot's last entry, all entries are discarded (Figure 13).
  void write(Effect.SaveSnapshot write) throws IOException {
    ensureOpen();
    Snapshot newSnapshot = write.snapshot();
    checkTerm(newSnapshot.last(), state);
    if (newSnapshot.last().index() < snapshot.index()) {
      throw new IllegalArgumentException(
          "a snapshot up to %s cannot replace one up to %s"
              .formatted(newSnapshot.last(), snapshot));
    }
    perform(() -> {
      log.force();
      folder.replace(RecordFile.SNAPSHOT, records -> records.add(Wire.encode(newSnapshot)));
      log.compact(newSnapshot.last());
      snapshot = newSnapshot.last();
    });
  }

  private static void checkTerm(LogPosition written, HardState state) {
    if (written.term() > state.term()) {
      throw new IllegalArgumentException(
          "%s has a later term than the server's term %d".formatted(written, state.term()));
    }
  }

  /// Returns the position of the last entry that has been written.
  LogPosition last() {
    return log.last();
  }

  /// Makes all writes so far durable.
  void sync() throws IOException {
    ensureOpen();
    perform(log::force);
  }

  private void ensureOpen() throws IOException {
    if (failure != null) {
      throw new IOException(
          "%s failed earlier and accepts no more writes: %s".formatted(folder.path(), failure),
          failure);
    }
    if (isClosed) {
      throw new IllegalStateException(folder.path() + " has been closed");
    }
  }

  private void perform(Change change) throws IOException {
    try {
      change.apply();
    } catch (IOException e) {
      failure = e;
      throw new IOException(
          "%s failed and accepts no more writes: %s".formatted(folder.path(), e), e);
    } catch (RuntimeException | Error e) {
      failure = e;
      throw e;
    } finally {
      stored = null;
    }
  }

  /// Makes all writes durable, unless the disk has failed, and unlocks the folder.
  @Override
  public void close() throws IOException {
    try (lock;
        log) {
      if (failure == null && !isClosed) {
        perform(log::stop);
      }
    } finally {
      isClosed = true;
    }
  }
}
