package dev.labrys.raft.node;

import static dev.labrys.raft.node.SampleFolder.LOG;
import static dev.labrys.raft.node.SampleFolder.STATE;
import static dev.labrys.raft.node.SampleFolder.bytes;
import static dev.labrys.raft.node.SampleFolder.entry;
import static dev.labrys.raft.node.SampleFolder.file;
import static dev.labrys.raft.node.SampleFolder.found;
import static dev.labrys.raft.node.SampleFolder.with;
import static dev.labrys.raft.node.SampleFolder.without;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.raft.Configuration;
import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Effect.SaveSnapshot;
import dev.labrys.raft.HardState;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.RaftOptions.Fsync;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests mismatched and foreign files, and how valid files are updated.
final class StorageFilesTest {
  private static final Configuration CLUSTER = Configuration.ofVoters(3);

  private final Map<Path, byte[]> sample = SampleFolder.make(SampleFolder.Ending.STOPPED);

  StorageFilesTest() throws IOException, StorageException {}

  @Test
  void initializesEmptyFolder() throws Exception {
    Storage storage = SampleFolder.open(SampleFolder.disk(Map.of(), 1));

    assertThat(storage.stored()).isEqualTo(PersistentState.initial(CLUSTER));
    assertThat(storage.repairs()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "identity, 'is missing, but the folder contains data'",
    "log, is missing",
    "state, is missing",
    "snapshot, is missing"
  })
  void doesNotRecreateMissingFile(String name, String problem) {
    Map<Path, byte[]> files = without(sample, file(name));

    assertRefused(files, "%s: %s".formatted(file(name), problem));
  }

  @ParameterizedTest
  @ValueSource(strings = {"state", "snapshot"})
  void rejectsDataWithoutIdentityFile(String name) {
    Map<Path, byte[]> files = Map.of(file(name), bytes(sample, file(name)));

    assertRefused(files, "identity: is missing, but the folder contains data");
  }

  @Test
  void rejectsLogThatDoesNotFollowSnapshot() throws Exception {
    MemoryFiles disk = SampleFolder.disk(sample, 1);
    SampleFolder.open(disk).write(new SaveSnapshot(snapshot(13)));

    Map<Path, byte[]> files = with(sample, LOG, bytes(disk.contents(), LOG));

    assertRefused(files, "the log runs from 13/4 to 13/4, the snapshot ends at 3/4");
  }

  @Test
  void rejectsContentsOfOtherFile() {
    assertRefused(
        with(sample, LOG, bytes(sample, file("state"))), LOG + " is corrupt at offset 0: ");
  }

  @Test
  void rejectsStateOlderThanLog() throws Exception {
    Map<Path, byte[]> young = new TreeMap<>(SampleFolder.disk(Map.of(), 1).contents());
    MemoryFiles disk = SampleFolder.disk(young, 1);
    SampleFolder.open(disk).close();

    Map<Path, byte[]> files = with(sample, file("state"), bytes(disk.contents(), file("state")));

    assertRefused(files, "term is 0");
  }

  @ParameterizedTest
  @CsvSource({"other, 3", "sample, 1"})
  void rejectsFolderOfOtherServer(String cluster, int server) {
    StorageFolder folder =
        new StorageFolder(StorageTrial.FOLDER, SampleFolder.disk(sample, 1), Fsync.ALWAYS);
    Identity other = new Identity(cluster, new ServerId(server));

    assertThatThrownBy(() -> Storage.open(folder, other, CLUSTER))
        .isInstanceOf(StorageException.class)
        .hasMessage(
            "folder belongs to n3 of cluster sample, but this is n%d of cluster %s."
                    .formatted(server, cluster)
                + " Use a different folder.");
  }

  @Test
  void leftoverTemporaryFilesAreRemoved() throws Exception {
    Map<Path, byte[]> files = sample;
    for (String name : List.of("identity.tmp", "state.tmp", "snapshot.tmp")) {
      files = with(files, file(name), new byte[] {7, 0, 0});
    }

    MemoryFiles disk = SampleFolder.disk(files, 1);
    SampleFolder.open(disk);

    assertThat(disk.contents()).containsOnlyKeys(sample.keySet());
  }

  @Test
  void ignoresUnrelatedFiles() throws Exception {
    Map<Path, byte[]> files = with(sample, file("lost+found"), new byte[] {7, 0, 0});

    MemoryFiles disk = SampleFolder.disk(files, 1);

    assertThat(SampleFolder.open(disk).stored()).isEqualTo(found(sample));
    assertThat(disk.contents()).containsKey(file("lost+found"));
  }

  @Test
  void snapshotShrinksLog() throws Exception {
    MemoryFiles disk = SampleFolder.disk(sample, 1);
    Storage storage = SampleFolder.open(disk);

    storage.write(new SaveSnapshot(snapshot(12)));

    assertThat(bytes(disk.contents(), LOG).length).isLessThan(100);
    disk.losePower();
    assertThat(SampleFolder.open(disk).stored())
        .isEqualTo(new PersistentState(STATE, snapshot(12), List.of()));
  }

  @Test
  void discardsLogThatConflictsWithSnapshot() throws Exception {
    MemoryFiles disk = SampleFolder.disk(sample, 1);
    Storage storage = SampleFolder.open(disk);

    storage.write(new SaveSnapshot(snapshot(13)));

    storage.write(new Persist(STATE, List.of(entry(14, 0))));
    storage.sync();
    disk.losePower();
    assertThat(SampleFolder.open(disk).stored())
        .isEqualTo(new PersistentState(STATE, snapshot(13), List.of(entry(14, 0))));
  }

  @Test
  void syncsOnlyChangedFiles() throws Exception {
    MemoryFiles disk = SampleFolder.disk(sample, 1);
    StorageFolder folder = new StorageFolder(StorageTrial.FOLDER, disk, Fsync.ALWAYS);
    Storage storage = Storage.open(folder, SampleFolder.IDENTITY, CLUSTER);
    long before = disk.forces();

    for (long index = 13; index < 16; index++) {
      storage.write(new Persist(STATE, List.of(entry(index, 0))));
    }
    assertThat(disk.forces()).isEqualTo(before);
    storage.sync();
    storage.sync();

    assertThat(disk.forces()).isEqualTo(before + 1);
  }

  @Test
  void invalidWritesAreRejectedWithoutEffect() throws Exception {
    MemoryFiles disk = SampleFolder.disk(sample, 1);
    Storage storage = SampleFolder.open(disk);

    assertThatThrownBy(() -> storage.write(new Persist(STATE, List.of(entry(14, 0)))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("cannot append entry 14 to the log 4..12");
    assertThatThrownBy(() -> storage.write(new Persist(STATE, List.of(entry(3, 0)))))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> storage.write(new Persist(STATE, List.of(entry(13, 0), entry(15, 0)))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("entry 15/4 cannot follow 13/4");
    assertThatThrownBy(() -> storage.write(new Persist(HardState.INITIAL, List.of(entry(13, 0)))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("13/4 has a later term than the server's term 0");
    assertThatThrownBy(() -> storage.write(new SaveSnapshot(snapshot(2))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("a snapshot up to 2/4 cannot replace one up to 3/4");
    storage.close();

    assertThat(SampleFolder.open(disk).stored()).isEqualTo(found(sample));
  }

  @Test
  void releasesRecoveredStateAfterWrite() throws Exception {
    Storage storage = SampleFolder.open(SampleFolder.disk(sample, 1));

    storage.write(new Persist(STATE, List.of(entry(13, 0))));

    assertThatThrownBy(storage::stored).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void largeRecordsAreStoredInChunks() throws Exception {
    MemoryFiles disk = SampleFolder.disk(sample, 1);
    Storage storage = SampleFolder.open(disk);
    Bytes large = Bytes.copyOf(new byte[700_001]);
    Snapshot snapshot = new Snapshot(new LogPosition(12, 4), CLUSTER, large);

    storage.write(new SaveSnapshot(snapshot));
    storage.close();

    assertThat(SampleFolder.open(disk).stored().snapshot()).isEqualTo(snapshot);
  }

  private static Snapshot snapshot(long index) {
    return new Snapshot(new LogPosition(index, STATE.term()), CLUSTER, Bytes.of("all"));
  }

  private static void assertRefused(Map<Path, byte[]> files, String problem) {
    MemoryFiles disk = SampleFolder.disk(files, 1);
    assertThatThrownBy(() -> SampleFolder.open(disk))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining(problem);
    Map<Path, byte[]> after = disk.contents();
    assertThat(after.keySet()).isEqualTo(new TreeMap<>(files).keySet());
    files.forEach((path, bytes) -> assertThat(after.get(path)).isEqualTo(bytes));
  }
}
