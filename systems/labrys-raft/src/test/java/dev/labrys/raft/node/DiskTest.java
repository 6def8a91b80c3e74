package dev.labrys.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

  private boolean isFailing;

  private Disk open() throws IOException {
    Disk disk =
        new Disk(
            folder,
            _ -> {
              if (isFailing) {
                throw new IOException(SYNC_FAILED);
              }
            });
    disk.open("n1", Map.of("log", bytes(""), "vote", bytes("old")));
    return disk;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void replacesFileOnlyAfterSyncingTheNewContent() throws IOException {
    Disk disk = open();
    isFailing = true;

    assertThatThrownBy(() -> disk.replace("vote", bytes("unsynced")))
        .hasMessageContaining(SYNC_FAILED);
    assertThat(folder.resolve("vote")).hasContent("old");

    isFailing = false;
    disk.replace("vote", bytes("new"));
    assertThat(folder.resolve("vote")).hasContent("new");
  }

  @Test
  void appendsShareOneSync() throws IOException {
    Disk disk = open();
    isFailing = true;

    disk.sync();
    disk.append("log", bytes("a"));
    disk.append("log", bytes("b"));

    assertThat(folder.resolve("log")).hasContent("ab");
    assertThatThrownBy(disk::sync).hasMessageContaining(SYNC_FAILED);
  }

  @Test
  void syncsAppendsBeforeAnotherFileChanges() throws IOException {
    Disk disk = open();
    disk.append("log", bytes("a"));
    isFailing = true;

    assertThatThrownBy(() -> disk.append("vote", bytes("!"))).hasMessageContaining(SYNC_FAILED);
    assertThatThrownBy(() -> disk.replace("vote", bytes("new"))).hasMessageContaining(SYNC_FAILED);

    assertThat(folder.resolve("vote")).hasContent("old");
    assertThat(folder.resolve("vote.tmp")).doesNotExist();
  }

  @Test
  void rejectsFolderThatHasLostAFile() throws IOException {
    Files.writeString(folder.resolve("identity"), "n1");
    Files.writeString(folder.resolve("log"), "");

    assertThatThrownBy(this::open).isInstanceOf(NoSuchFileException.class);
  }
}
