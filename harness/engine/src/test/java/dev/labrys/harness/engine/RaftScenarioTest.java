package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.Seed;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.sdk.node.Input;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Minimal scenarios for bugs that random runs once found in labrys-raft.
final class RaftScenarioTest {
  private static final long SECOND = 1_000_000_000L;

  /// A leader removes itself, and crashes while it is the only node with that entry. No node can be
  /// elected without the entry, so it has to campaign again (thesis §4.2.2).
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void serverCampaignsUntilItsRemovalIsCommitted(long seed) {
    ScriptedCluster cluster = new ScriptedCluster(RaftSetup.parse(List.of()), 1, 2, new Seed(seed));
    cluster.await(() -> cluster.status(1).log().applied() > 0);

    // The first request only adds n2 as a learner.
    cluster.node(1).call(id -> new Input.SetMembers(id, List.of(2)), _ -> {});
    cluster.simulation().run(SECOND);
    cluster.node(1).call(id -> new Input.SetMembers(id, List.of(2)), _ -> {});
    cluster.await(() ->
        cluster.members(1).voters().equals(List.of(2)) && cluster.members(1).outgoing().isEmpty());
    cluster.partition(List.of());
    cluster.simulation().run(5 * SECOND);
    assertThat(cluster.members(2).outgoing()).containsExactly(1);
    cluster.node(1).kill();
    cluster.node(1).start();
    cluster.heal();

    cluster.awaitRecovery();
    assertThat(cluster.isLeader(2)).isTrue();
  }

  /// A new server receives the log from its first entry, and the configuration only with a later
  /// one. Until then it does not know which configuration a snapshot would have to record.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void takesNoSnapshotBeforeLearningConfiguration(long seed) {
    RaftSetup oneByOne =
        RaftSetup.parse(List.of("batch-entries=1", "pipeline=1", "snapshot-entries=0"));
    ScriptedCluster cluster = new ScriptedCluster(oneByOne, 3, 4, new Seed(seed));
    cluster.await(() -> cluster.leader().isPresent());
    int leader = cluster.leader().orElseThrow();
    for (int i = 0; i < 100; i++) {
      cluster.propose(leader, "v" + i);
    }
    cluster.await(() -> cluster.status(leader).log().applied() >= 100);

    cluster.node(leader).call(id -> new Input.SetMembers(id, cluster.nodes()), _ -> {});
    cluster.await(() -> cluster.status(4).log().applied() >= 50);
    cluster.node(4).call(Input.TakeSnapshot::new, _ -> {});

    assertThat(cluster.status(4).log().snapshot()).isZero();
    cluster.awaitRecovery();
    cluster.simulation().run(SECOND);
    cluster.node(4).call(Input.TakeSnapshot::new, _ -> {});
    assertThat(cluster.status(4).log().snapshot()).isGreaterThan(100);
  }
}
