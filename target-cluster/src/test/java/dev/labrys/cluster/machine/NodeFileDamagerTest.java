package dev.labrys.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeFileDamagerTest {
  private static final NodeId N1 = NodeId.numbered(1);

  @TempDir private Path folder;

  /// A program whose files are all logs.
  private record Logger() implements Program {
    @Override
    public String name() {
      return "logger";
    }

    @Override
    public List<String> ports() {
      return List.of();
    }

    @Override
    public Launch launch(NodeSetup site) {
      throw new UnsupportedOperationException("this program is never started");
    }

    @Override
    public boolean holds(NodeFiles.Part part, Path file) {
      return true;
    }
  }

  /// A node that is down.
  private record Down(Path data) implements RunningNodes {
    @Override
    public Address address(NodeId node, String port) {
      throw new UnsupportedOperationException("unexpected query for " + node);
    }

    @Override
    public MachineNode node(NodeId node) {
      throw new UnsupportedOperationException();
    }

    @Override
    public NodeState state(NodeId node) {
      return NodeState.STOPPED;
    }

    @Override
    public Path data(NodeId node) {
      return data;
    }
  }

  @Test
  void doesNotDamageTargetOfSymbolicLink() throws IOException {
    Path stranger = Files.writeString(folder.resolve("stranger"), "sound");
    Path data = Files.createDirectory(folder.resolve("n1"));
    Files.createSymbolicLink(data.resolve("log"), stranger);
    try (NodeFileDamager archive =
        new NodeFileDamager(
            new Logger(), new Down(data), _ -> new NodeHostLocation(HostLease.local(), folder))) {
      assertThat(
              archive.set(
                  N1, new NodeFiles.Damaged(NodeFiles.Part.LOG, NodeFiles.DamageType.BIT_FLIP)))
          .isFalse();
    }

    assertThat(stranger).hasContent("sound");
  }

  @Test
  void tellsWhetherFilesHaveChanged() throws IOException {
    Path data = Files.createDirectory(folder.resolve("n1"));
    try (NodeFileDamager archive =
        new NodeFileDamager(
            new Logger(), new Down(data), _ -> new NodeHostLocation(HostLease.local(), folder))) {
      assertThat(archive.set(N1, NodeFiles.Whole.WIPED)).isFalse();

      Files.writeString(data.resolve("log"), "old");
      archive.backUp(N1);
      assertThat(archive.set(N1, NodeFiles.Whole.ROLLED_BACK)).isFalse();

      Files.writeString(data.resolve("log"), "new");
      assertThat(archive.set(N1, NodeFiles.Whole.ROLLED_BACK)).isTrue();
      assertThat(archive.set(N1, NodeFiles.Whole.WIPED)).isTrue();
    }
  }

  @Test
  void damagesOneFileInEachDirectoryAndDoesNotUndoAFlip() throws IOException {
    Path data = Files.createDirectory(folder.resolve("n1"));
    NodeFiles flip = new NodeFiles.Damaged(NodeFiles.Part.LOG, NodeFiles.DamageType.BIT_FLIP);
    try (NodeFileDamager archive =
        new NodeFileDamager(
            new Logger(), new Down(data), _ -> new NodeHostLocation(HostLease.local(), folder))) {
      assertThat(archive.set(N1, flip)).isFalse();
      Files.createDirectory(data.resolve("group"));
      for (String name : List.of("1", "2", "group/1")) {
        Files.writeString(data.resolve(name), "0");
      }

      assertThat(archive.set(N1, flip)).isTrue();
      archive.forget(N1);
      assertThat(archive.set(N1, flip)).isTrue();
    }

    assertThat(data.resolve("1")).hasContent("3");
    assertThat(data.resolve("2")).hasContent("0");
    assertThat(data.resolve("group/1")).hasContent("3");
  }
}
