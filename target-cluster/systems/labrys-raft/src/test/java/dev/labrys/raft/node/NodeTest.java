package dev.labrys.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.keyvalue.store.Command;
import dev.labrys.keyvalue.store.Datum;
import dev.labrys.keyvalue.store.Query;
import dev.labrys.keyvalue.store.StepResult;
import dev.labrys.raft.Configuration;
import dev.labrys.raft.ServerId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes in one process, over real sockets and files.
final class NodeTest {
  private static final Duration BUDGET = Duration.ofNanos(Await.TIMEOUT);
  private static final ServerId FOURTH = new ServerId(4);
  private static final Command PUT = new Command.Put("x", Datum.of(1));
  private static final NodeControl CONTROL = new NodeControl("test", BUDGET);

  @TempDir private Path folder;

  @Test
  void acknowledgedWritesAreVisibleEverywhereAndSurviveRestarts() {
    try (TestNodes nodes = TestNodes.started(folder, 3)) {
      put(List.of(nodes.follower()), "x", 5);
      for (Node each : nodes.all()) {
        assertThat(read(each, "x")).isEqualTo(found(5));
      }

      Configuration three = Configuration.ofVoters(3);
      three.voters().forEach(nodes::end);
      three.voters().forEach(id -> nodes.start(id, three));

      assertThat(read(nodes.follower(), "x")).isEqualTo(found(5));
    }
  }

  @Test
  void aClientThatWantsNoRedirectIsRefused() {
    try (TestNodes nodes = TestNodes.started(folder, 3);
        NodeClient client = client(List.of(nodes.follower()), NodeClient.Redirects.REFUSE)) {
      assertThat(client.command(PUT, BUDGET)).isEqualTo(new ClientOutcome.Refused("no-session"));
    }
  }

  @Test
  void aNodeThatMissedTooMuchIsGivenASnapshot() {
    try (TestNodes nodes = TestNodes.started(folder, 3, "snapshot-entries=20")) {
      ServerId away = nodes.follower().options().node();
      nodes.end(away);
      for (int i = 0; i < 60; i++) {
        put(nodes.all(), "k" + i, i);
      }
      Node leader = nodes.leader();
      Await.until("the log was replaced", () -> TestNodes.status(leader).snapshot() > 20);

      Node back = nodes.start(away, Configuration.ofVoters(3));

      assertThat(read(back, "k59")).isEqualTo(found(59));
      assertThat(TestNodes.status(back).snapshot()).isGreaterThan(20);
      assertThat(nodes.logged()).contains("snapshot-taken", "snapshot-installed");
    }
  }

  @Test
  void aNodeJoinsAndAnotherLeavesAndLeadershipIsHandedOver() throws IOException {
    try (TestNodes nodes = TestNodes.started(folder, 3)) {
      put(nodes.all(), "x", 7);
      Node old = nodes.leader();
      nodes.start(FOURTH, Configuration.NONE);
      TreeSet<Integer> others = new TreeSet<>(List.of(1, 2, 3, 4));
      others.remove(old.options().node().number());

      CONTROL.members(address(old), others);
      nodes.end(old.options().node());
      Node next = nodes.leader();
      int target =
          others.stream()
              .filter(id -> id != next.options().node().number())
              .findFirst()
              .orElseThrow();
      CONTROL.transfer(address(next), target);

      assertThat(nodes.leader().options().node().number()).isEqualTo(target);
      assertThat(read(nodes.node(FOURTH), "x")).isEqualTo(found(7));
      assertThat(TestNodes.status(nodes.leader()).voters()).containsExactlyElementsOf(others);
    }
  }

  @Test
  void aNodeWhoseTimersStallIsReplacedAndLogsThatTheyWereLate() throws IOException {
    try (TestNodes nodes = TestNodes.started(folder, 3, "check-quorum=false")) {
      Node old = nodes.leader();
      long term = TestNodes.status(old).term();

      CONTROL.stallTimers(address(old), BUDGET);
      Await.until("another term", () -> TestNodes.status(nodes.leader()).term() > term);

      CONTROL.stallTimers(address(nodes.leader()), Duration.ofMillis(200));
      Await.until("it says so", () -> nodes.logged().contains("late-timer"));
    }
  }

  @Test
  void aNodeWhoseDiskFailsAcknowledgesNothingAndLogsWhy() throws IOException {
    try (TestNodes nodes = new TestNodes(folder)) {
      ServerId id = new ServerId(1);
      Node node = nodes.start(id, Configuration.ofVoters(1));
      put(nodes.all(), "x", 5);

      CONTROL.setDiskFault(address(node), "full", Duration.ZERO);
      NodeControl impatient = new NodeControl("test", Duration.ofMillis(100));
      assertThatThrownBy(() -> impatient.execute(address(node), PUT))
          .isInstanceOf(IOException.class);

      assertThat(Await.done(node.failure())).hasMessageContaining("No space left");
      nodes.end(id);
      assertThat(nodes.logged()).contains("storage-failed").contains("No space left");
      assertThat(read(nodes.start(id, Configuration.ofVoters(1)), "x")).isEqualTo(found(5));
    }
  }

  private static void put(List<Node> nodes, String key, long value) {
    try (NodeClient client = client(nodes, NodeClient.Redirects.FOLLOW)) {
      assertThat(client.command(new Command.Put(key, Datum.of(value)), BUDGET))
          .isEqualTo(new ClientOutcome.Answered(new StepResult.Done()));
    }
  }

  private static ClientOutcome read(Node node, String key) {
    try (NodeClient client = client(List.of(node), NodeClient.Redirects.FOLLOW)) {
      return client.query(new Query.Get(key), BUDGET);
    }
  }

  private static ClientOutcome found(long value) {
    return new ClientOutcome.Answered(new StepResult.Found(Datum.of(value)));
  }

  private static NodeClient client(List<Node> nodes, NodeClient.Redirects redirects) {
    return new NodeClient(nodes.stream().map(NodeTest::address).toList(), "test", redirects);
  }

  private static String address(Node node) {
    return node.clientAddress().toString();
  }
}
