package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.container.ContainerCluster;
import dev.labrys.cluster.container.ContainerLeftovers;
import dev.labrys.cluster.container.Engine;
import dev.labrys.cluster.host.RunsToClean;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests labrys-raft in containers.
@Tag("night-clusters")
@Timeout(600)
final class RaftInContainersTest {
  @TempDir private Path folder;

  @Test
  void survivesLeaderCrash() throws IOException {
    try (ContainerCluster cluster = RaftContainers.start(Engine.find(), folder)) {
      RaftNodes raft = RaftContainers.over(cluster);
      List<NodeId> members = cluster.nodes();
      NodeId first = raft.leader(members);
      raft.write(members, 1);
      for (NodeId node : members) {
        assertThat(raft.read(node)).isEqualTo(RaftNodes.found(1));
      }

      cluster.act(NodeAction.KILL, first);
      assertThat(cluster.state(first)).isEqualTo(NodeState.STOPPED);
      List<NodeId> rest = without(members, first);
      raft.write(rest, 2);
      cluster.act(NodeAction.START, first);

      assertThat(raft.read(first)).isEqualTo(RaftNodes.found(2));
      pauseTheLeader(cluster, raft, members);
    }
  }

  private static void pauseTheLeader(ContainerCluster cluster, RaftNodes raft, List<NodeId> members)
      throws IOException {
    NodeId paused = raft.leader(members);

    cluster.act(NodeAction.PAUSE, paused);
    raft.write(without(members, paused), 3);
    assertThat(cluster.state(paused)).isEqualTo(NodeState.PAUSED);
    cluster.act(NodeAction.RESUME, paused);

    assertThat(raft.read(paused)).isEqualTo(RaftNodes.found(3));
  }

  @Test
  void laggingNodeCatchesUpFromSnapshot() throws IOException {
    try (ContainerCluster cluster = RaftContainers.start(Engine.find(), folder)) {
      RaftNodes raft = RaftContainers.over(cluster);
      List<NodeId> members = cluster.nodes();
      raft.write(members, 1);
      NodeId away = without(members, raft.leader(members)).getFirst();
      long last = raft.committed(away);
      cluster.act(NodeAction.KILL, away);

      List<NodeId> rest = without(members, away);
      for (int value = 2; value <= 60; value++) {
        raft.write(rest, value);
      }
      for (NodeId node : rest) {
        RaftNodes.until(
            node + " has replaced what the other one lacks", () -> raft.snapshot(node) > last);
      }
      cluster.act(NodeAction.START, away);

      assertThat(raft.read(away)).isEqualTo(RaftNodes.found(60));
      assertThat(said(cluster, away)).contains("\"event\":\"snapshot-installed\"");
    }
  }

  @Test
  void changesMembersAndLeavesNothingBehind() throws IOException {
    Engine engine = Engine.find();
    String run;
    try (ContainerCluster cluster = RaftContainers.start(engine, folder)) {
      RaftNodes raft = RaftContainers.over(cluster);
      run = cluster.run();
      List<NodeId> members = cluster.nodes();
      raft.write(members, 1);
      NodeId leaving = raft.leader(members);
      List<NodeId> target = without(cluster.nodes(), leaving);

      raft.change(members, target);
      cluster.act(NodeAction.STOP, leaving);
      raft.write(target, 2);
      cluster.act(NodeAction.START, leaving);
      raft.change(target, members);
      assertThat(raft.read(leaving)).isEqualTo(RaftNodes.found(2));

      for (NodeId node : cluster.nodes()) {
        cluster.act(NodeAction.STOP, node);
        assertThat(cluster.state(node)).isEqualTo(NodeState.STOPPED);
        assertThat(said(cluster, node)).contains("\"event\":\"stopped\"");
      }
      assertThat(of(run, engine)).hasSize(7);
    }

    assertThat(of(run, engine)).isEmpty();
  }

  @Test
  void leftoversOfAKilledRunnerAreRemoved() throws IOException {
    Engine engine = Engine.find();
    Process runner = KillableContainerRunner.start(folder);
    ContainerLeftovers leftovers = new ContainerLeftovers(engine);
    try {
      String run = runner.inputReader().readLine();
      assertThat(run).isNotNull();
      assertThat(leftovers.find(RunsToClean.ORPHANS)).noneMatch(name -> name.contains(run));

      runner.destroyForcibly().onExit().join();

      // Three containers, three volumes, and a network.
      assertThat(of(run, engine)).hasSize(7);
      assertThat(leftovers.find(RunsToClean.ORPHANS)).containsAll(of(run, engine));
      assertThat(leftovers.remove(RunsToClean.ORPHANS)).anyMatch(name -> name.contains(run));
      assertThat(of(run, engine)).isEmpty();
    } finally {
      runner.destroyForcibly().onExit().join();
      leftovers.remove(RunsToClean.ORPHANS);
    }
  }

  /// Returns all resources of a run on the engine.
  private static List<String> of(String run, Engine engine) throws IOException {
    return new ContainerLeftovers(engine)
        .find(RunsToClean.ALL).stream().filter(name -> name.contains(run)).toList();
  }

  private static List<NodeId> without(List<NodeId> nodes, NodeId one) {
    return nodes.stream().filter(node -> !node.equals(one)).toList();
  }

  private static String said(ContainerCluster cluster, NodeId node) throws IOException {
    return Files.readString(cluster.log(node).orElseThrow());
  }
}
