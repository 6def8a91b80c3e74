package dev.labrys.raft.node;

import static dev.labrys.raft.node.SampleFolder.STATE;
import static dev.labrys.raft.node.SampleFolder.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.raft.Configuration;
import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.RaftOptions.Fsync;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the storage on the real file system.
final class StorageOnDiskTest {
  private static final Configuration CLUSTER = Configuration.ofVoters(3);

  @TempDir private Path parent;

  private Storage open(Path folder) throws IOException, StorageException {
    return Storage.open(folder, SampleFolder.IDENTITY, CLUSTER, Fsync.ALWAYS, new DiskFileLayer());
  }

  @ParameterizedTest
  @EnumSource(Fsync.class)
  void storedDataIsRecovered(Fsync fsync) throws Exception {
    Path folder = parent.resolve("a/b/c");
    FileLayer files = new DiskFileLayer();

    try (Storage storage = Storage.open(folder, SampleFolder.IDENTITY, CLUSTER, fsync, files)) {
      storage.write(new Persist(STATE, List.of(entry(1, 0), entry(2, 0))));
      storage.sync();
    }

    try (Storage storage = Storage.open(folder, SampleFolder.IDENTITY, CLUSTER, fsync, files)) {
      assertThat(storage.stored().state()).isEqualTo(STATE);
      assertThat(storage.stored().entries()).containsExactly(entry(1, 0), entry(2, 0));
      assertThat(storage.repairs()).isEmpty();
    }
  }

  @Test
  void truncatesTornTail() throws Exception {
    Path segment = parent.resolve("log");
    try (Storage storage = open(parent)) {
      storage.write(new Persist(STATE, List.of(entry(1, 0))));
    }
    Files.write(segment, new byte[] {0, 0, 0, 9, 8, 7}, StandardOpenOption.APPEND);
    long torn = Files.size(segment);

    try (Storage storage = open(parent)) {
      assertThat(storage.repairs()).hasSize(1);
      assertThat(storage.repairs().getFirst())
          .startsWith("truncated %s from %d to ".formatted(segment, torn));
      assertThat(storage.stored().entries()).containsExactly(entry(1, 0));
    }
    try (Storage storage = open(parent)) {
      assertThat(storage.repairs()).isEmpty();
    }
  }

  @Test
  void reportsFileAndOffsetOfCorruption() throws Exception {
    Path state = parent.resolve("state");
    open(parent).close();
    byte[] bytes = Files.readAllBytes(state);
    bytes[12]++;
    Files.write(state, bytes);

    assertThatThrownBy(() -> open(parent))
        .isInstanceOf(StorageException.class)
        .hasMessageMatching(
            "\\Q"
                + state
                + "\\E is corrupt at offset 0: expected a record of 3 bytes with checksum"
                + " [0-9a-f]{8}, found [0-9a-f]{8}\\. This server may .*");
  }

  @Test
  void locksFolderWithinProcess() throws Exception {
    Storage storage = open(parent);
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> open(parent))
          .isInstanceOf(StorageException.class)
          .hasMessage(
              "%s is in use by another server. Stop that server, or use a different"
                      .formatted(parent.toAbsolutePath())
                  + " folder.");
    }
    storage.close();
    storage.close();

    open(parent).close();
  }

  @Test
  void locksFolderAcrossProcesses() throws Exception {
    Process other = StorageChild.start(parent, 1);
    try (BufferedReader output = other.inputReader()) {
      assertThat(output.readLine()).isEqualTo("0");

      for (int attempt = 0; attempt < 2; attempt++) {
        assertThatThrownBy(() -> StorageChild.open(parent))
            .isInstanceOf(StorageException.class)
            .hasMessageContaining("is in use by another server");
      }
    } finally {
      other.destroyForcibly().waitFor();
    }

    StorageChild.open(parent).close();
  }

  @Test
  void rejectsFileAsFolder() throws Exception {
    Path file = Files.writeString(parent.resolve("file"), "text");

    assertThatThrownBy(() -> open(file))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("cannot use " + file + " as a folder: ");
    assertThatThrownBy(() -> open(file.resolve("folder"))).isInstanceOf(StorageException.class);
  }

  @Test
  void rejectsWritesAfterInterrupt() throws Exception {
    try (Storage storage = open(parent)) {
      storage.write(new Persist(STATE, List.of(entry(1, 0))));
      Thread.currentThread().interrupt();

      assertThatThrownBy(storage::sync).isInstanceOf(IOException.class);
      assertThat(Thread.interrupted()).isTrue();
      assertThatThrownBy(storage::sync).isInstanceOf(IOException.class);
    }

    try (Storage storage = open(parent)) {
      assertThat(storage.stored()).isNotEqualTo(PersistentState.initial(CLUSTER));
    }
  }
}
