package dev.labrys.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.coverage.FailoverCoverage;
import dev.labrys.checker.run.liveness.LivenessCheck;
import dev.labrys.checker.run.raft.PolledStatusCheck;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Topology;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Three controllers form the group `quorum`, and three brokers the groups `shard.1` and `shard.2`.
/// The bound is five seconds.
final class GroupsTest {
  private static final List<String> CONTROLLERS = List.of("c1", "c2", "c3");
  private static final List<String> BROKERS = List.of("b1", "b2", "b3");
  private static final List<String> NODES = List.of("c1", "c2", "c3", "b1", "b2", "b3");

  private final RunScript run = new RunScript(RunScript.setup(NODES, "register", true, Map.of()));
  private final Map<String, String> leaders =
      new HashMap<>(Map.of("quorum", "c1", "shard.1", "b1", "shard.2", "b2"));
  private final Map<String, Long> terms =
      new HashMap<>(Map.of("quorum", 7L, "shard.1", 1L, "shard.2", 1L));
  private final Set<String> down = new HashSet<>();
  private final Set<String> withoutShard1 = new HashSet<>();
  private final Map<String, Long> kills = new HashMap<>();
  private boolean isServing = true;

  @Test
  void groupsHaveTheirOwnLeadersAndTerms() {
    start();
    until(12);

    assertThat(PolledStatusCheck.check(run.events())).isEmpty();
    assertThat(liveness().status()).isEqualTo(Status.VALID);
  }

  @Test
  void findsTwoLeadersOfOneTermInOneGroup() {
    start();
    leaders.put("shard.2", "b3");
    until(2);

    assertThat(PolledStatusCheck.check(run.events()).flatMap(CheckResult::violation))
        .hasValueSatisfying(violation -> {
          assertThat(violation.property()).isEqualTo("Election Safety");
          assertThat(violation.evidence()).startsWith("in group shard.2, ");
        });
  }

  @Test
  void findsAGroupWithoutALeaderWhileClientsAreServed() {
    start();
    leaders.remove("shard.2");
    until(12);

    assertThat(liveness().reason())
        .contains("no leader was seen in group shard.2 between 1.00 s and 6.00 s");
  }

  @Test
  void findsLeadersThatDoNotLastInOneGroup() {
    start();
    for (int second = 2; second < 12; second++) {
      elect("shard.1", BROKERS.get(second % 3));
      until(second);
    }

    assertThat(liveness().reason())
        .contains("one leader after another was deposed in group shard.1");
  }

  @Test
  void groupThatNoNodeReportsAnyMoreNeedsNoLeader() {
    start();
    terms.remove("shard.2");
    until(12);

    assertThat(liveness().status()).isEqualTo(Status.VALID);
  }

  @Test
  void verdictSaysThatAGroupHasVanished() {
    start();
    terms.remove("shard.2");
    until(12);

    assertThat(run.result("groups").reason()).contains("1 group vanished", "shard.2");
  }

  @Test
  void declaredGroupMustNotVanish() {
    start(new Topology.Rule("shard.2", Topology.Rule.MAJORITY, false, List.of()));
    terms.remove("shard.2");
    until(12);

    assertThat(liveness().violation().orElseThrow().evidence())
        .contains("no leader was seen in group shard.2", "no node reports this group any more");
  }

  @Test
  void leaderThatDropsItsReplicaNeedsASuccessor() {
    start();
    withoutShard1.add("b1");
    until(12);

    assertThat(liveness().reason()).contains("no leader was seen in group shard.1");
  }

  @Test
  void groupMayBeDeletedOneReplicaAtATime() {
    start();
    withoutShard1.add("b1");
    until(2);
    withoutShard1.addAll(BROKERS);
    until(12);

    assertThat(liveness().status()).isEqualTo(Status.VALID);
  }

  @Test
  void leftoverOfADeletedGroupNeedsNoLeader() {
    start();
    withoutShard1.addAll(List.of("b1", "b2"));
    until(12);

    assertThat(liveness().status()).isEqualTo(Status.VALID);
  }

  @Test
  void groupThatHasShrunkUnderItsLeaderStillNeedsOne() {
    start();
    withoutShard1.addAll(List.of("b2", "b3"));
    until(2);
    leaders.remove("shard.1");
    until(12);

    assertThat(liveness().reason()).contains("no leader was seen in group shard.1");
  }

  @ParameterizedTest
  @CsvSource({"true, INVALID", "false, VALID"})
  void quorumFollowsTheReplicasDuringAFault(boolean isRegained, Status expected) {
    start();
    if (isRegained) {
      withoutShard1.add("b2");
    }
    until(2);
    kill("b3");
    until(3);
    withoutShard1.clear();
    if (!isRegained) {
      withoutShard1.add("b2");
    }
    outageWithout();

    assertThat(liveness().status()).isEqualTo(expected);
  }

  @Test
  void formerMemberDoesNotCountTowardAQuorum() {
    start();
    withoutShard1.add("b2");
    until(2);
    outageWithout("b3");

    assertThat(liveness().status()).isEqualTo(Status.VALID);
  }

  @Test
  void misspelledRuleIsNotReplacedByAMajority() {
    start(new Topology.Rule("shrad", Topology.Rule.ALL, false, List.of()));
    outageWithout("b3");

    assertThat(liveness().status()).isEqualTo(Status.VALID);
  }

  @ParameterizedTest
  @CsvSource({"c2 b3, INVALID", "b2 b3, VALID", "c2 c3, VALID"})
  void clientsMustBeServedOnlyIfEachGroupHasAQuorum(String killed, Status expected) {
    start();
    outageWithout(killed.split(" "));

    assertThat(liveness().status()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"0, b3, INVALID", Topology.Rule.ALL + ", b3, VALID", "1, b2 b3, INVALID"})
  void groupMayDeclareItsQuorum(int quorum, String killed, Status expected) {
    start(new Topology.Rule("shard", quorum, false, List.of()));
    outageWithout(killed.split(" "));

    assertThat(liveness().status()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"shard, INVALID", "quorum, VALID", "typo, VALID"})
  void groupIsJudgedWhileAnotherHasNoQuorumUnlessItDependsOnThat(
      String dependency, Status expected) {
    start(new Topology.Rule("shard", 2, false, List.of(dependency)));
    leaders.remove("shard.1");
    kill("c2", "c3");
    until(10);
    elect("shard.1", "b1");
    restart();
    until(20);

    assertThat(liveness().status()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"true, 4, VALID", "true, 8, INVALID", "false, 4, INVALID"})
  void memberThatHasJustReturnedMayBeOutOfSync(boolean needsInSync, int second, Status expected) {
    start(new Topology.Rule("shard", 2, needsInSync, List.of()));
    kill("b1");
    until(2);
    restart();
    until(second);
    outageWithout("b3");

    assertThat(liveness().status()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"b3, INVALID", "b2 b3, VALID"})
  void roleWithoutGroupsNeedsAMajority(String killed, Status expected) {
    terms.keySet().retainAll(Set.of("quorum"));
    start();
    outageWithout(killed.split(" "));

    assertThat(liveness().status()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "shard.3, 2, quorum, no node has reported a group named shard.3",
    "shard, 2, qourum, no node has reported a group named qourum",
    "shard, 4, quorum, shard.1 has a quorum of 4"
  })
  void ruleThatDoesNotFitTheGroupsIsNoPass(
      String name, int quorum, String dependency, String problem) {
    start(new Topology.Rule(name, quorum, false, List.of(dependency)));

    assertThat(run.result(FailoverCoverage.CHECKER).isAnomaly()).isTrue();
    assertThat(run.result(FailoverCoverage.CHECKER).reason()).startsWith(problem);
  }

  @Test
  void saysWhichGroupsSawAFailover() {
    start();
    elect("shard.1", "b3");
    until(2);

    assertThat(FailoverCoverage.check(run.recorder().toRecord()).getFirst().reason())
        .isEqualTo("in 1 of 2 shard groups (role broker); none seen in quorum (role controller)");
  }

  @Test
  void firstLeadersOfSeveralGroupsAreNoFailover() {
    start();
    run.heal(run.inject("b3", FaultEffect.PAUSES_PROCESS, FaultEffect.MAY_DEPOSE_LEADER));
    until(3);

    assertThat(run.result("coverage").reason()).startsWith("no fault caused a change of leader");
  }

  private void start(Topology.Rule... rules) {
    run.record(
        new Entry.TopologyDeclared(
            new Topology(
                List.of(
                    new Topology.Role("controller", CONTROLLERS, false, true),
                    new Topology.Role("broker", BROKERS, true, true)),
                List.of(rules),
                true)));
    until(1);
  }

  /// Kills nodes for eight seconds, in which no client is served.
  private void outageWithout(String... nodes) {
    double startSecond = (double) run.nanos() / RunScript.SECOND;
    kill(nodes);
    isServing = false;
    until(startSecond + 8);
    restart();
    isServing = true;
    until(startSecond + 16);
  }

  private void kill(String... nodes) {
    for (String node : nodes) {
      kills.put(node, run.inject(node, FaultEffect.STOPS_PROCESS));
      down.add(node);
      if (node.equals(leaders.get("shard.2"))) {
        elect("shard.2", "b1");
      }
    }
  }

  private void restart() {
    kills.values().forEach(run::heal);
    kills.clear();
    down.clear();
  }

  private void elect(String group, String node) {
    leaders.put(group, node);
    terms.computeIfPresent(group, (_, term) -> term + 1);
  }

  private void until(double second) {
    while (run.nanos() < Math.round(second * RunScript.SECOND)) {
      NODES.forEach(this::poll);
      if (isServing) {
        run.serveUntil((run.nanos() + 1_000.0) / RunScript.SECOND);
      } else {
        run.clients().invoke(1, "write", Value.nil(), Value.of(0));
        run.clients().fail(1);
        run.after(0.1);
      }
    }
  }

  private void poll(String node) {
    SortedMap<String, NodeStatus> statuses = new TreeMap<>();
    terms.forEach((group, term) -> {
      if (group.equals("quorum") == CONTROLLERS.contains(node)) {
        statuses.put(group, new NodeStatus(node.equals(leaders.get(group)), term, -1));
      }
    });
    if (withoutShard1.contains(node)) {
      statuses.remove("shard.1");
    }
    boolean isDown = down.contains(node);
    run.record(new Entry.GroupsReported(node, Optional.of(statuses).filter(_ -> !isDown)));
    run.record(
        new Entry.Polled(node, isDown ? NodeState.STOPPED : NodeState.RUNNING, Optional.empty()));
  }

  private CheckResult liveness() {
    run.phase(Entry.Phase.QUIET);
    run.finish();
    return LivenessCheck.check(run.recorder().toRecord()).getFirst();
  }
}
