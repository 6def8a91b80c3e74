package dev.labrys.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.raft.RaftOptions.Fsync;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Finds out when a disk syncs by making its syncs fail, which leaves the files as a crash at that
/// point would.
final class DiskTest {
  private static final String SYNC_FAILED = "Input/output error";

  @TempDir private Path folder;

  private Disk open(Fsync fsync) throws IOException {
    Disk disk = new Disk(folder, fsync);
    disk.open("n1", Map.of("log", bytes(""), "vote", bytes("old")));
    return disk;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void replacesFileOnlyAfterSyncingTheNewContent() throws IOException {
    Disk disk = open(Fsync.ALWAYS);
    disk.setFault(Disk.Fault.FAILING, 0);

    assertThatThrownBy(() -> disk.replace("vote", bytes("unsynced")))
        .hasMessageContaining(SYNC_FAILED);
    assertThat(folder.resolve("vote")).hasContent("old");

    disk.setFault(Disk.Fault.HEALTHY, 0);
    disk.replace("vote", bytes("new"));
    assertThat(folder.resolve("vote")).hasContent("new");
  }

  @Test
  void appendsShareOneSync() throws IOException {
    Disk disk = open(Fsync.ALWAYS);
    disk.setFault(Disk.Fault.FAILING, 0);

    disk.sync();
    disk.append("log", bytes("a"));
    disk.append("log", bytes("b"));

    assertThat(folder.resolve("log")).hasContent("ab");
    assertThatThrownBy(disk::sync).hasMessageContaining(SYNC_FAILED);
  }

  @Test
  void syncsAppendsBeforeAnotherFileChanges() throws IOException {
    Disk disk = open(Fsync.ALWAYS);
    disk.append("log", bytes("a"));
    disk.setFault(Disk.Fault.FAILING, 0);

    assertThatThrownBy(() -> disk.append("vote", bytes("!"))).hasMessageContaining(SYNC_FAILED);
    assertThatThrownBy(() -> disk.replace("vote", bytes("new"))).hasMessageContaining(SYNC_FAILED);

    assertThat(folder.resolve("vote")).hasContent("old");
    assertThat(folder.resolve("vote.tmp")).doesNotExist();
  }

  @Test
  void neverSyncsIfFsyncIsOff() throws IOException {
    Disk disk = open(Fsync.NEVER);
    disk.setFault(Disk.Fault.FAILING, 0);

    disk.append("log", bytes("a"));
    disk.replace("vote", bytes("new"));
    disk.sync();

    assertThat(folder.resolve("vote")).hasContent("new");
  }

  @Test
  void rejectsFolderThatHasLostAFile() throws IOException {
    Files.writeString(folder.resolve("identity"), "n1");
    Files.writeString(folder.resolve("log"), "");

    assertThatThrownBy(() -> open(Fsync.ALWAYS)).isInstanceOf(NoSuchFileException.class);
  }
}
