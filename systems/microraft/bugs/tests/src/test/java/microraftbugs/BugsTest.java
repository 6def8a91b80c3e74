package microraftbugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftNode;
import io.microraft.report.RaftLogStats;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Each test asserts the correct behavior, so the bug tests fail and the controls pass.
final class BugsTest {
  /// See docs/findings/microraft/full-log.md.
  @Nested
  final class FullLog {
    private static final RaftConfig SMALL =
        RaftConfig.newBuilder()
            .setCommitCountToTakeSnapshot(3)
            .setMaxPendingLogEntryCount(10)
            .build();

    @Test
    void bug() {
      recoversAfterElections(SMALL, 2);
    }

    @Test
    void control() {
      recoversAfterElections(SMALL, 1);
    }

    @Test
    void bugWithDefaults() {
      recoversAfterElections(RaftConfig.DEFAULT_RAFT_CONFIG, 2);
    }

    @Test
    void controlWithDefaults() {
      recoversAfterElections(RaftConfig.DEFAULT_RAFT_CONFIG, 1);
    }

    private static void recoversAfterElections(RaftConfig config, int elections) {
      Cluster cluster = new Cluster(config);
      // Stop one entry before the second snapshot. Entry 1 is the new-term entry.
      long committed = 2L * config.getCommitCountToTakeSnapshot() - 1;
      for (long index = 2; index <= committed; index++) {
        assertEquals(
            index, cluster.await(cluster.leader().replicate("write")).getCommitIndex(), "setup");
      }
      cluster.runFor(Duration.ofSeconds(5));

      cluster.dropAcknowledgments(true);
      for (int i = 0; i < config.getMaxPendingLogEntryCount(); i++) {
        cluster.leader().replicate("pending");
      }
      for (int i = 0; i < elections; i++) {
        cluster.awaitElection();
      }
      cluster.dropAcknowledgments(false);
      cluster.runFor(Duration.ofMinutes(10));

      RaftNode leader = cluster.leader();
      String write = outcome(cluster, leader.replicate("write"));
      String query =
          outcome(
              cluster,
              leader.query("read", QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty()));
      RaftLogStats log = cluster.await(leader.getReport()).getResult().getLog();
      assertTrue(
          write.equals("ok") && query.equals("ok"),
          "BUG: write: %s, query: %s, committed %s of %s"
              .formatted(write, query, log.getCommitIndex(), log.getLastLogOrSnapshotIndex()));
    }

    private static String outcome(Cluster cluster, CompletableFuture<?> future) {
      return cluster.await(
          future.handle(
              (result, error) -> error == null ? "ok" : error.getClass().getSimpleName()));
    }
  }
}
