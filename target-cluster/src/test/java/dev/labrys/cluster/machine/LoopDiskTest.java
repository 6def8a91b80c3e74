package dev.labrys.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.Host;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.LocalHost;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Skipped where loop devices are unavailable.
@Tag("night-clusters")
@Timeout(120)
final class LoopDiskTest {
  private static final int MAX_LOOKS = 1_000;
  private static final String HOLD = "echo HOLDS; read nothing";

  private static final NodeId N1 = NodeId.numbered(1);

  @TempDir private Path folder;
  private final HostLease lease = HostLease.local();
  private LoopDisk disk;

  @BeforeAll
  static void requireDisks() throws IOException {
    try (HostLease probe = HostLease.local()) {
      probe.acquire();
      LoopDisk.unavailableReason(probe).ifPresent(Assumptions::abort);
    }
  }

  @BeforeEach
  void create() throws IOException {
    disk = new LoopDisk(new NodeHostLocation(lease, folder), N1);
    disk.create();
  }

  @AfterEach
  void remove() throws IOException {
    lease.close();
    assertThat(attachedImages(folder)).isEmpty();
  }

  private FileChannel open(String name) throws IOException {
    return FileChannel.open(
        disk.folder().resolve(name), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /// A second disk stands in for the host's file system, which must never be put at risk.
  @Test
  void neverTouchesUnderlyingFileSystemAfterUnmount() throws IOException {
    Path below = disk.folder();
    LoopDisk upper = new LoopDisk(new NodeHostLocation(lease, below), N1);
    upper.create();
    ExternalCommand.run("umount", upper.folder().toString());
    long free = Files.getFileStore(below).getUsableSpace();

    assertThatThrownBy(upper::losePower).hasMessageContaining("is no longer mounted");
    assertThatThrownBy(upper::fill).hasMessageContaining("is no longer mounted");

    assertThat(Files.writeString(below.resolve("alive"), "x")).hasContent("x");
    assertThat(Files.getFileStore(below).getUsableSpace()).isGreaterThan(free / 2);
  }

  private static void append(FileChannel file, String text) throws IOException {
    file.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
  }

  @Test
  void restoredFilesSurviveAPowerLoss(@TempDir Path backup) throws IOException {
    Files.writeString(backup.resolve("vote"), "n2");
    LocalHost.INSTANCE.run(Host.FILES.command("restore", backup, disk.folder().resolve("data")));

    disk.losePower();

    assertThat(disk.folder().resolve("data/vote")).hasContent("n2");
  }

  @Test
  void powerLossDiscardsExactlyUnsyncedData() throws IOException {
    try (FileChannel synced = open("synced");
        FileChannel half = open("half")) {
      for (int record = 0; record < 1_000; record++) {
        append(synced, "%07d\n".formatted(record));
        append(half, "%07d\n".formatted(record));
        synced.force(false);
        if (record == 499) {
          half.force(false);
        }
      }
    }
    Files.writeString(disk.folder().resolve("never"), "x");

    disk.losePower();

    assertThat(disk.folder().resolve("synced")).hasSize(8_000);
    // Disks write whole blocks, so the bytes after the synced part are not a valid record.
    assertThat(Files.readString(disk.folder().resolve("half"), StandardCharsets.ISO_8859_1))
        .startsWith("0000000\n")
        .contains("0000499\n")
        .doesNotContain("0000900\n");
    assertThat(disk.folder().resolve("never")).doesNotExist();
  }

  /// Containers and `ip netns exec` copy all mounts.
  @Test
  void powerLossSucceedsWhileAnotherMountNamespaceHasTheDisk() throws IOException {
    Files.writeString(disk.folder().resolve("unsynced"), "x");
    Process holder =
        new ProcessBuilder("unshare", "--mount", "--propagation", "private", "sh", "-c", HOLD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      assertThat(holder.inputReader().readLine()).isEqualTo("HOLDS");
      disk.losePower();
    } finally {
      holder.destroyForcibly().onExit().join();
    }

    assertThat(disk.folder().resolve("unsynced")).doesNotExist();
    assertThat(Files.writeString(disk.folder().resolve("again"), "x")).hasContent("x");
  }

  @Test
  void fullDiskRejectsWritesUntilHealed() throws IOException {
    disk.fill();
    try (FileChannel file = open("more")) {
      assertThatThrownBy(
              () -> {
                append(file, "x".repeat(5_000));
                file.force(false);
              })
          .hasMessageContaining("No space left");
    }

    disk.freeSpace();

    Files.writeString(disk.folder().resolve("more"), "x".repeat(5_000));
    assertThat(disk.folder().resolve("more")).hasSize(5_000);
  }

  private static List<String> attachedImages(Path below) throws IOException {
    return new ExternalCommand(List.of("losetup", "--list", "--output", "BACK-FILE"))
        .output()
        .lines()
        .filter(line -> line.contains(below.toString()))
        .toList();
  }

  /// Even if its image was deleted.
  @Test
  void diskOfKilledRunnerIsRemoved() throws IOException {
    Path killed = folder.resolve("killed");
    Process runner = KillableRunner.start(MountedDiskRunner.class, killed.toString());
    try {
      assertThatThrownBy(() -> FileTrees.delete(killed)).hasMessageContaining("is mounted");
      try (DirectoryStream<Path> images = Files.newDirectoryStream(killed, "*.labrys-disk")) {
        for (Path image : images) {
          Files.delete(image);
        }
      }

      assertThat(attachedImages(killed)).hasSize(1);
    } finally {
      runner.destroyForcibly().onExit().join();
    }

    assertThat(Await.until(Duration.ofMinutes(1), () -> attachedImages(killed).isEmpty())).isTrue();
  }
}
