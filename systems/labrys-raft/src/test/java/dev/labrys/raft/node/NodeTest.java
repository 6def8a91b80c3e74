package dev.labrys.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.keyvalue.NotDoneException;
import dev.labrys.cluster.keyvalue.line.LineConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes as processes, over real sockets and files.
@Tag("night-clusters")
final class NodeTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"fsync=always", "fsync=never"})
  void acknowledgedWritesAreVisibleEverywhereAndSurviveKills(String fsync) throws IOException {
    try (TestNodes nodes = new TestNodes(folder, 3, fsync)) {
      nodes.startAll().put("x", 5);
      for (int node : nodes.all()) {
        assertThat(nodes.read(node, "x")).isEqualTo("5");
      }

      nodes.all().forEach(nodes::kill);
      nodes.startAll();

      assertThat(nodes.read(nodes.follower(), "x")).isEqualTo("5");
    }
  }

  @Test
  void followerRejectsWritesWhetherOrNotItKnowsTheLeader() throws IOException {
    try (TestNodes nodes = new TestNodes(folder, 2)) {
      nodes.start(1);
      assertThatThrownBy(() -> nodes.send(1, "put x 1"))
          .isInstanceOf(LineConnection.NotLeaderException.class);

      nodes.start(2);
      nodes.put("x", 1);
      assertThatThrownBy(() -> nodes.send(nodes.follower(), "put x 1"))
          .isInstanceOf(LineConnection.NotLeaderException.class);
    }
  }

  @Test
  void rejectsMalformedRequestsAndThoseForAnotherCluster() throws IOException {
    try (TestNodes nodes = new TestNodes(folder, 1)) {
      nodes.startAll().put("x", 1);
      for (String request :
          List.of(
              "", "put x", "session", "session ?", "transfer 0", "disk wet 0", "@tes put x 2")) {
        assertThatThrownBy(() -> nodes.send(1, request))
            .as(request)
            .isInstanceOf(NotDoneException.class);
      }

      assertThat(nodes.send(1, "@test cas x 2 3")).isEqualTo("false");
      assertThat(nodes.send(1, "@test cas x 1 3")).isEqualTo("true");
    }
  }

  @Test
  void refusesPeerThatExpectsAnotherNode() throws IOException {
    try (TestNodes nodes = new TestNodes(folder, 2)) {
      nodes.route(1, 3, nodes.peerPort(2));
      nodes.startAll();

      Await.until("the refusal", () -> nodes.logged().contains("this is n2 of cluster test"));
    }
  }

  @Test
  void laggingNodeReceivesSnapshot() throws IOException {
    try (TestNodes nodes = new TestNodes(folder, 3, "snapshot-entries=20")) {
      int away = nodes.startAll().follower();
      nodes.kill(away);
      for (int i = 0; i < 60; i++) {
        nodes.put("k" + i, i);
      }
      int leader = nodes.leader();
      Await.until("the log is compacted", () -> nodes.status(leader).log().snapshot() > 20);

      nodes.start(away);

      assertThat(nodes.read(away, "k59")).isEqualTo("59");
      assertThat(nodes.status(away).log().snapshot()).isGreaterThan(20);
      assertThat(nodes.logged()).contains("snapshot-installed");
    }
  }

  @Test
  void changesMembershipAndTransfersLeadership() throws IOException {
    try (TestNodes nodes = new TestNodes(folder, 3)) {
      nodes.startAll().put("x", 7);
      int old = nodes.leader();
      nodes.start(4);
      String voters = TestNodes.names(nodes.all().stream().filter(node -> node != old).toList());

      nodes.sendToAny("members " + voters);
      nodes.kill(old);
      int target = nodes.follower();
      nodes.sendToAny("transfer n" + target);

      assertThat(nodes.leader()).isEqualTo(target);
      assertThat(nodes.read(4, "x")).isEqualTo("7");
      assertThat(nodes.send(target, "status")).endsWith(" voters=" + voters);
    }
  }

  @Test
  void replacesLeaderWithStalledTimersAndLogsDelay() throws IOException {
    try (TestNodes nodes = new TestNodes(folder, 3, "check-quorum=false")) {
      int old = nodes.startAll().leader();
      long term = nodes.status(old).term();

      nodes.send(old, "stall-timers " + Await.TIMEOUT);
      Await.until("another term", () -> nodes.status(nodes.leader()).term() > term);

      nodes.send(nodes.leader(), "stall-timers 200000000");
      Await.until("the log message", () -> nodes.logged().contains("late-timer"));
    }
  }
}
