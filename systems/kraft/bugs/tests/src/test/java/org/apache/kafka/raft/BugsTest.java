package org.apache.kafka.raft;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.FetchSnapshotResponse;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each test whose name starts with `bug` asserts the correct behavior, and fails with kafka-raft
/// 4.4.0.
final class BugsTest {
  @TempDir private Path directory;
  private Cluster cluster;

  @AfterEach
  void closeCluster() throws InterruptedException {
    cluster.close();
  }

  @Nested
  final class RestartedCandidate {
    @Test
    void bug() throws Exception {
      restartFollower(true);
    }

    @Test
    void controlWithoutCandidacy() throws Exception {
      restartFollower(false);
    }

    @Test
    void bugAfterRemoval() throws Exception {
      followLeader(true);
      cluster.partition();
      cluster.removeVoter(1, 3);
      cluster.await(cluster.node(3).client.quorum()::isObserver);

      assertDoesNotThrow(() -> cluster.restart(3), "BUG: a removed node does not start");
    }

    private void restartFollower(boolean wasCandidate) throws Exception {
      followLeader(wasCandidate);
      cluster.partition(1);
      cluster.restart(3);

      assertDoesNotThrow(() -> cluster.run(5000), "BUG: a restarted node crashes");
    }

    private void followLeader(boolean wasCandidate) throws IOException {
      cluster = new Cluster(directory, 3);
      if (wasCandidate) {
        cluster.campaignUntil(3, cluster.node(3).client.quorum()::isCandidate);
      }
      cluster.partition(3);
      cluster.campaignUntil(1, cluster.node(1).client.quorum()::isLeader);
      cluster.partition(2);
      cluster.commit(1, "x");
      cluster.await(() -> cluster.node(3).committed.contains("x"));
    }
  }

  @Nested
  final class RemovedLeader {
    @Test
    void bug() throws Exception {
      commitSelfRemovalAfter(2500);
    }

    @Test
    void controlWithinTheRequestTimeout() throws Exception {
      commitSelfRemovalAfter(1500);
    }

    private void commitSelfRemovalAfter(int delayMs) throws Exception {
      cluster = new Cluster(directory, 3);
      cluster.elect(1);
      cluster.run(500);
      cluster.node(3).isPaused = true;
      cluster.node(1).removeVoter(1);
      cluster.run(delayMs);
      cluster.node(3).isPaused = false;
      cluster.await(() -> cluster.node(3).client.voterNode(1, Replica.LISTENER).isEmpty());

      assertTrue(
          cluster.eventually(() -> !cluster.node(1).leads()),
          "BUG: a removed leader keeps leading");
    }
  }

  @Nested
  final class StaleVoters {
    @Test
    void bug() throws Exception {
      truncate(20);
    }

    @Test
    void controlWithOneTruncatedRecord() throws Exception {
      truncate(1);
    }

    private void truncate(int uncommittedRecords) throws Exception {
      deposeLeaderWith(uncommittedRecords);
      cluster.partition(4, 5);
      cluster.commit(2, "after the truncation");
      cluster.removeVoter(2, 4);
      cluster.removeVoter(2, 5);
      cluster.commit(2, "after the removals");
      cluster.await(() -> cluster.node(1).committed.contains("after the removals"));

      assertRemovedVotersDoNotCount();
    }
  }

  @Nested
  final class InstalledSnapshot {
    @Test
    void bug() throws Exception {
      installSnapshotOver(20);
    }

    @Test
    void controlWithShorterLog() throws Exception {
      installSnapshotOver(1);
    }

    private void installSnapshotOver(int uncommittedRecords) throws Exception {
      deposeLeaderWith(uncommittedRecords);
      cluster.removeVoter(2, 4);
      cluster.removeVoter(2, 5);
      OffsetAndEpoch snapshot = cluster.node(2).snapshot();
      cluster.node(2).log.deleteBeforeSnapshot(snapshot);
      cluster.partition(4, 5);
      cluster.await(() -> cluster.node(1).log.startOffset() == snapshot.offset());
      // An observer denies pre-votes once it has fetched from its leader.
      cluster.restart(4);
      cluster.restart(5);

      assertRemovedVotersDoNotCount();
    }
  }

  @Nested
  final class EmptyVoters {
    @Test
    void bug() throws Exception {
      truncateVotersRecord(true);
    }

    @Test
    void controlWithoutSnapshot() throws Exception {
      truncateVotersRecord(false);
    }

    private void truncateVotersRecord(boolean takesSnapshot) throws Exception {
      cluster = new Cluster(directory, 3);
      cluster.elect(1);
      cluster.run(500);
      cluster.partition(1);
      cluster.node(1).removeVoter(3);
      cluster.run(500);
      if (takesSnapshot) {
        cluster.node(1).snapshot();
      }
      cluster.elect(2);
      cluster.partition();
      cluster.commit(2, "x");
      cluster.await(() -> cluster.node(1).committed.contains("x"));

      cluster.partition(3);
      cluster.commit(2, "y");
      cluster.partition(2);

      assertTrue(
          cluster.eventually(() -> cluster.node(1).leads() || cluster.node(3).leads()),
          "BUG: two of three voters elect no leader");
    }
  }

  @Nested
  final class LateAcknowledgment {
    @Test
    void bug() throws Exception {
      resumeFollower(true);
    }

    @Test
    void controlWithoutRemoval() throws Exception {
      resumeFollower(false);
    }

    private void resumeFollower(boolean isRemoved) throws Exception {
      cluster = new Cluster(directory, 3);
      cluster.node(3).isPaused = true;
      cluster.elect(1);
      if (isRemoved) {
        cluster.removeVoter(1, 3);
      }
      cluster.node(3).isPaused = false;

      assertDoesNotThrow(() -> cluster.run(1000), "BUG: the leader crashes");
    }
  }

  @Nested
  final class UnknownLeader {
    @Test
    void bug() throws Exception {
      resignAfterUnreplicatedRemovalOf(2);
    }

    @Test
    void controlWithAnotherVoterRemoved() throws Exception {
      resignAfterUnreplicatedRemovalOf(3);
    }

    private void resignAfterUnreplicatedRemovalOf(int removed) throws Exception {
      cluster = new Cluster(directory, 3);
      cluster.elect(1);
      cluster.run(500);
      cluster.partition(1);
      cluster.removeVoter(1, removed);
      cluster.elect(2);
      // A leader resigns when it restarts.
      cluster.restart(2);
      cluster.partition(3);

      assertDoesNotThrow(() -> cluster.run(1000), "BUG: a resignation crashes a voter");
    }
  }

  @Nested
  final class TwoVoters {
    @Test
    void bug() throws Exception {
      restartAfterSelfRemoval(2);
    }

    @Test
    void controlWithThreeVoters() throws Exception {
      restartAfterSelfRemoval(3);
    }

    private void restartAfterSelfRemoval(int size) throws Exception {
      cluster = new Cluster(directory, size);
      cluster.elect(1);
      cluster.partition(1);
      cluster.node(1).removeVoter(1);
      cluster.run(500);
      cluster.restart(1);
      cluster.partition();

      assertTrue(
          cluster.eventually(() ->
              IntStream.rangeClosed(1, size).mapToObj(cluster::node).anyMatch(Replica::leads)),
          "BUG: all nodes are up and connected, but elect no leader");
    }
  }

  @Nested
  final class SoleVoter {
    @Test
    void bug() throws Exception {
      commit(1);
    }

    @Test
    void controlWithTwoVoters() throws Exception {
      commit(2);
    }

    private void commit(int size) throws Exception {
      cluster = new Cluster(directory, size);
      cluster.elect(1);
      cluster.commit(1, "x");

      assertEquals(
          List.of(), cluster.node(1).committedBeforeFlush, "BUG: a commit precedes the flush");
    }
  }

  @Nested
  final class SnapshotError {
    @Test
    void bug() throws Exception {
      fetchSnapshot(false);
    }

    @Test
    void controlWithExistingSnapshot() throws Exception {
      fetchSnapshot(true);
    }

    private void fetchSnapshot(boolean exists) throws Exception {
      cluster = new Cluster(directory, 3);
      cluster.elect(1);
      Replica leader = cluster.node(1);
      int epoch = leader.client.quorum().epoch();
      OffsetAndEpoch id = exists ? leader.snapshot() : new OffsetAndEpoch(1, epoch);
      CompletableFuture<ApiMessage> response =
          leader.handle(
              RaftUtil.singletonFetchSnapshotRequest(
                  Replica.CLUSTER_ID,
                  Replica.key(2),
                  Topic.CLUSTER_METADATA_TOPIC_PARTITION,
                  epoch,
                  id,
                  /* maxBytes= */ 1024,
                  /* position= */ 0));
      cluster.await(response::isDone);

      var data = (FetchSnapshotResponseData) response.join();
      short version = data.highestSupportedVersion();
      var header = new ResponseHeader(0, ApiKeys.FETCH_SNAPSHOT.responseHeaderVersion(version));
      assertDoesNotThrow(
          () -> new FetchSnapshotResponse(data).toSend(header, version),
          "BUG: the response can't be sent");
    }
  }

  private void deposeLeaderWith(int uncommittedRecords) throws IOException {
    cluster = new Cluster(directory, 5);
    cluster.elect(1);
    cluster.partition(1);
    cluster.node(1).append(Collections.nCopies(uncommittedRecords, "truncated"));
    cluster.elect(2);
  }

  private void assertRemovedVotersDoNotCount() {
    cluster.partition(1, 4, 5);
    cluster.commit(2, "x");
    if (cluster.eventually(cluster.node(1)::leads)) {
      cluster.commit(1, "y");
    }

    List<String> committed = cluster.node(1).committed;
    assertFalse(
        committed.contains("y") && !committed.contains("x"),
        "BUG: n2 committed x, and then n1 committed y without x");
  }
}
