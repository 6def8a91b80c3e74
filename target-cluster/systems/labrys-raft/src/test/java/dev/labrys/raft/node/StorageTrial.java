package dev.labrys.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.raft.Configuration;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Effect.SaveSnapshot;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.RaftOptions.Fsync;
import dev.labrys.raft.ServerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A storage on a faulty disk, together with the states that it may recover.
final class StorageTrial {
  static final Path FOLDER = Path.of("folder");
  static final Identity IDENTITY = new Identity("trial", new ServerId(3));
  static final Configuration INITIAL = Configuration.ofVoters(3);

  /// Small, so that a few kilobytes cover many cases.
  static final int ZEROED = 1_000;

  private final MemoryFiles files;
  private final Fsync fsync;

  /// The states that may be recovered, from the last synced one to the last written one.
  private List<PersistentState> possible = List.of(PersistentState.initial(INITIAL));

  StorageTrial(MemoryFiles files, Fsync fsync) {
    this.files = files;
    this.fsync = fsync;
  }

  /// Returns the state after all writes, synced or not.
  PersistentState written() {
    return possible.getLast();
  }

  /// Opens the storage, and asserts that it recovers a permitted state.
  Storage open() throws IOException, StorageException {
    return open(files);
  }

  /// Opens it on another file system.
  Storage open(FileLayer others) throws IOException, StorageException {
    Storage storage =
        Storage.open(new StorageFolder(FOLDER, others, fsync, ZEROED), IDENTITY, INITIAL);
    assertThat(storage.stored()).isIn(possible);
    possible = List.of(storage.stored());
    return storage;
  }

  void write(Storage storage, Effect write) throws IOException {
    List<PersistentState> more = new ArrayList<>(possible);
    more.addAll(StoredOracle.after(written(), write));
    possible = more;
    write(write, storage);
  }

  static void write(Effect write, Storage storage) throws IOException {
    switch (write) {
      case Persist persist -> storage.write(persist);
      case SaveSnapshot save -> storage.write(save);
      default -> throw new IllegalArgumentException(write + " is no write");
    }
  }

  void sync(Storage storage) throws IOException {
    storage.sync();
    possible = List.of(written());
  }

  void close(Storage storage) throws IOException {
    storage.close();
    possible = List.of(written());
  }
}
