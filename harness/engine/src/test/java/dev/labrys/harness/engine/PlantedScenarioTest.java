package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.history.Seed;
import dev.labrys.history.record.node.ViolationException;
import dev.labrys.raft.RaftOptions;
import dev.labrys.raft.mutant.Mutant;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.raft.store.RaftVariant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests planted bugs that are so rarely triggered that they need a script.
final class PlantedScenarioTest {
  private static final long SECOND = 1_000_000_000L;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void detectsCommitOfEarlierTermByCounting(long seed) {
    assertThatThrownBy(() -> figure8(cluster(5, Mutant.named("commits-old-terms").variant(), seed)))
        .isInstanceOf(ViolationException.class)
        .hasMessageContaining("Own-Term Commitment");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void correctRaftSurvivesFigure8(long seed) {
    ScriptedCluster cluster = cluster(5, RaftVariant.CORRECT, seed);

    figure8(cluster);

    cluster.awaitRecovery();
  }

  /// Figure 8 of the paper, from (a) to (d).
  private static void figure8(ScriptedCluster cluster) {
    int first = leaderAmong(cluster, cluster.nodes());
    List<Integer> others = without(cluster.nodes(), first);
    List<Integer> pair = List.of(first, others.get(0));
    List<Integer> rest = others.subList(1, 4);
    // (a) An entry reaches only the first leader and one follower.
    cluster.partition(List.of(pair, rest));
    cluster.propose(first, "a");
    cluster.simulation().run(SECOND / 10);
    // (b) Another node leads, and appends an entry that reaches no other node.
    int second = leaderAmong(cluster, rest);
    cluster.partition(List.of(pair, without(rest, second)));
    cluster.propose(second, "b");
    cluster.simulation().run(SECOND / 10);
    // (c) The first entry reaches all other nodes, in a later term.
    cluster.node(first).kill();
    cluster.node(first).start();
    List<Integer> four = without(cluster.nodes(), second);
    cluster.partition(List.of(four));
    int third = leaderAmong(cluster, pair);
    cluster.simulation().run(SECOND / 10);
    // (d) The second leader returns with the more up-to-date log, and is the only one that can win.
    List<Integer> two = without(four, third).subList(0, 2);
    cluster.partition(List.of(List.of(second, two.get(0), two.get(1))));
    leaderAmong(cluster, List.of(second));
    cluster.heal();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void detectsRejectionOfShorterUpToDateLog(long seed) {
    ScriptedCluster cluster =
        cluster(3, Mutant.named("up-to-date-check-too-strict").variant(), seed);
    cross(cluster);

    assertThatThrownBy(cluster::awaitRecovery)
        .isInstanceOf(ViolationException.class)
        .hasMessageContaining("Vote Granting");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void correctRaftElectsShorterUpToDateLog(long seed) {
    ScriptedCluster cluster = cluster(3, RaftVariant.CORRECT, seed);
    cross(cluster);

    cluster.awaitRecovery();
  }

  /// Leaves two nodes running: one has the longer log, and the other the later term.
  private static void cross(ScriptedCluster cluster) {
    int first = leaderAmong(cluster, cluster.nodes());
    List<Integer> others = without(cluster.nodes(), first);
    cluster.partition(List.of(others));
    for (int i = 0; i < 10; i++) {
      cluster.propose(first, "a" + i);
    }
    int second = leaderAmong(cluster, others);
    cluster.propose(second, "b");
    cluster.simulation().run(SECOND / 10);
    cluster.nodes().forEach(node -> cluster.node(node).kill());
    cluster.heal();
    cluster.node(first).start();
    cluster.node(second).start();
  }

  private static ScriptedCluster cluster(int size, RaftVariant variant, long seed) {
    RaftOptions raft =
        RaftOptions.parse(
            List.of("no-op=false", "reads=log", "pre-vote=false", "check-quorum=false"));
    return new ScriptedCluster(new RaftSetup(raft, variant), size, size, new Seed(seed));
  }

  /// Waits until one of `nodes` leads the latest term.
  private static int leaderAmong(ScriptedCluster cluster, List<Integer> nodes) {
    cluster.await(() -> cluster.leader().filter(nodes::contains).isPresent());
    return cluster.leader().orElseThrow();
  }

  private static List<Integer> without(List<Integer> nodes, int excluded) {
    return nodes.stream().filter(node -> node != excluded).toList();
  }
}
