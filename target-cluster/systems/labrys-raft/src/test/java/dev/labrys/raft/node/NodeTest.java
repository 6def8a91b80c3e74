package dev.labrys.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.keyvalue.NotDoneException;
import dev.labrys.keyvalue.line.LineConnection;
import dev.labrys.raft.Configuration;
import dev.labrys.raft.ServerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes in one process, over real sockets and files.
final class NodeTest {
  private static final ServerId FOURTH = new ServerId(4);

  @TempDir private Path folder;

  @Test
  void acknowledgedWritesAreVisibleEverywhereAndSurviveRestarts() {
    try (TestNodes nodes = TestNodes.started(folder, 3)) {
      nodes.put("x", 5);
      for (Node each : nodes.all()) {
        assertThat(TestNodes.read(each, "x")).isEqualTo("5");
      }

      Configuration three = Configuration.ofVoters(3);
      three.voters().forEach(nodes::end);
      three.voters().forEach(id -> nodes.start(id, three));

      assertThat(TestNodes.read(nodes.follower(), "x")).isEqualTo("5");
    }
  }

  @Test
  void followerRejectsClientWithoutRedirects() {
    try (TestNodes nodes = TestNodes.started(folder, 3)) {
      assertThatThrownBy(() -> TestNodes.send(nodes.follower(), "put x 1"))
          .isInstanceOf(LineConnection.NotLeaderException.class);
    }
  }

  @Test
  void rejectsMalformedRequestsAndThoseForAnotherCluster() throws IOException {
    try (TestNodes nodes = TestNodes.started(folder, 1)) {
      Node node = nodes.leader();
      nodes.put("x", 1);
      for (String request :
          List.of(
              "", "put x", "session", "session ?", "transfer 0", "disk wet 0", "@tes put x 2")) {
        assertThatThrownBy(() -> TestNodes.send(node, request))
            .as(request)
            .isInstanceOf(NotDoneException.class);
      }

      assertThat(TestNodes.send(node, "@test cas x 2 3")).isEqualTo("false");
      assertThat(TestNodes.send(node, "@test cas x 1 3")).isEqualTo("true");
    }
  }

  @Test
  void laggingNodeReceivesSnapshot() {
    try (TestNodes nodes = TestNodes.started(folder, 3, "snapshot-entries=20")) {
      ServerId away = nodes.follower().options().node();
      nodes.end(away);
      for (int i = 0; i < 60; i++) {
        nodes.put("k" + i, i);
      }
      Node leader = nodes.leader();
      Await.until("the log is compacted", () -> TestNodes.status(leader).log().snapshot() > 20);

      Node back = nodes.start(away, Configuration.ofVoters(3));

      assertThat(TestNodes.read(back, "k59")).isEqualTo("59");
      assertThat(TestNodes.status(back).log().snapshot()).isGreaterThan(20);
      assertThat(nodes.logged()).contains("snapshot-taken", "snapshot-installed");
    }
  }

  @Test
  void changesMembershipAndTransfersLeadership() throws IOException {
    try (TestNodes nodes = TestNodes.started(folder, 3)) {
      nodes.put("x", 7);
      Node old = nodes.leader();
      nodes.start(FOURTH, Configuration.NONE);
      TreeSet<Integer> others = new TreeSet<>(List.of(1, 2, 3, 4));
      others.remove(old.options().node().number());

      String voters = EventLog.list(others.stream().map(ServerId::new).toList());
      TestNodes.send(old, "members " + voters);
      nodes.end(old.options().node());
      Node next = nodes.leader();
      int target =
          others.stream()
              .filter(id -> id != next.options().node().number())
              .findFirst()
              .orElseThrow();
      TestNodes.send(next, "transfer n" + target);

      assertThat(nodes.leader().options().node().number()).isEqualTo(target);
      assertThat(TestNodes.read(nodes.node(FOURTH), "x")).isEqualTo("7");
      assertThat(TestNodes.send(nodes.leader(), "status")).endsWith(" voters=" + voters);
    }
  }

  @Test
  void replacesLeaderWithStalledTimersAndLogsDelay() throws IOException {
    try (TestNodes nodes = TestNodes.started(folder, 3, "check-quorum=false")) {
      Node old = nodes.leader();
      long term = TestNodes.status(old).term();

      TestNodes.send(old, "stall-timers " + Await.TIMEOUT);
      Await.until("another term", () -> TestNodes.status(nodes.leader()).term() > term);

      TestNodes.send(nodes.leader(), "stall-timers 200000000");
      Await.until("the log message", () -> nodes.logged().contains("late-timer"));
    }
  }

  @Test
  void acknowledgesNothingAfterDiskFailureAndLogsCause() throws IOException {
    try (TestNodes nodes = new TestNodes(folder)) {
      ServerId id = new ServerId(1);
      Node node = nodes.start(id, Configuration.ofVoters(1));
      nodes.put("x", 5);

      TestNodes.send(node, "disk full 0");
      assertThatThrownBy(() -> TestNodes.send(node, "put x 1", 100_000_000))
          .isInstanceOf(IOException.class);

      assertThat(Await.done(node.failure())).hasMessageContaining("No space left");
      nodes.end(id);
      assertThat(nodes.logged()).contains("storage-failed").contains("No space left");
      assertThat(TestNodes.read(nodes.start(id, Configuration.ofVoters(1)), "x")).isEqualTo("5");
    }
  }
}
