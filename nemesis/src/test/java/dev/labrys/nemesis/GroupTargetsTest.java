package dev.labrys.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Topology;
import dev.labrys.nemesis.fault.DesiredState;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultMissedException;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.TargetResolver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// c2 leads the quorum. b1 leads one shard, and b3 has deposed it in the other.
final class GroupTargetsTest {
  private static final List<String> BROKERS = List.of("b1", "b2", "b3", "b4", "b5");
  private static final List<String> CONTROLLERS = List.of("c1", "c2", "c3");

  private final TwoRoles cluster = new TwoRoles();
  private final TargetResolver resolver =
      new TargetResolver(cluster.nodes(), new SplittableRandom(1));
  private final GroupTargets groups = new GroupTargets(cluster, resolver);

  @ParameterizedTest
  @CsvSource({
    "leader@quorum, c2",
    "leader@shard.2, b3",
    "leader@shard, b1 b3",
    "leader@broker, b1 b3",
    "leader, b1 b3 c2",
    "all@controller, c1+c2+c3",
    "one@controller, c1 c2 c3",
    "followers@quorum, c1+c3",
    "minority-without-leader@quorum, c1 c3",
    "minority-with-leader@shard.1, b1",
    "leader@quorum/b5, b5 c2"
  })
  void resolvesWithinItsScope(String target, String expected) throws FaultMissedException {
    groups.refresh();
    Set<String> resolved = new TreeSet<>();
    for (int i = 0; i < 100; i++) {
      resolved.add(groups.narrow(kill(target), false).get(FaultOption.TARGET).toString());
    }

    assertThat(resolved).containsExactly(expected.split(" "));
  }

  @Test
  void clusterWithItsOwnLeaderKeepsPlainTargets() throws FaultMissedException {
    groups.refresh();

    assertThat(groups.narrow(kill("leader"), true)).isEqualTo(kill("leader"));
  }

  @Test
  void missesAnUnknownGroup() {
    groups.refresh();

    assertThatThrownBy(() -> groups.narrow(kill("leader@shards"), false))
        .hasMessage("no node has reported a group shards; there are [quorum, shard]");
  }

  @Test
  void existingClusterKeepsTheQuorumOfEachGroup() throws FaultMissedException {
    groups.refresh();
    groups.requireQuorums(
        DesiredState.of(cluster.nodes(), List.of(kill("c1+b1"))), cluster.nodes());

    assertThatThrownBy(() ->
            groups.requireQuorums(
                DesiredState.of(cluster.nodes(), List.of(kill("c1+c3"))), cluster.nodes()))
        .hasMessageStartingWith("quorum would lose its quorum");
  }

  @Test
  void existingClusterIsAskedForItsGroupsEvenIfAFaultNamesItsNodes() {
    assertThat(groups.needsRefresh(kill("b1"))).isTrue();
  }

  @Test
  void nodeThatNoLongerReportsAGroupIsNoMember() throws FaultMissedException {
    groups.refresh();
    cluster.empty.add("c1");
    groups.refresh();

    assertThat(groups.narrow(kill("all@quorum"), false)).isEqualTo(kill("c2+c3"));
  }

  @Test
  void nodeHasRejoinedOnceItsGroupsHaveLeaders() {
    assertThat(groups.hasLeadersFor(new NodeId("c1"))).isTrue();

    cluster.empty.add("c2");

    assertThat(cluster.nodes())
        .filteredOn(groups::hasLeadersFor)
        .map(NodeId::name)
        .isEqualTo(BROKERS);
  }

  private static Fault kill(String target) {
    return Fault.parse("kill:target=" + target);
  }

  private static final class TwoRoles implements Cluster {
    /// The nodes that report no group.
    final Set<String> empty = new TreeSet<>();

    @Override
    public Constraints constraints() {
      return new Constraints(5, Duration.ZERO, Duration.ZERO);
    }

    @Override
    public List<NodeId> nodes() {
      return Stream.concat(CONTROLLERS.stream(), BROKERS.stream()).map(NodeId::new).toList();
    }

    @Override
    public Topology topology() {
      return new Topology(
          List.of(
              new Topology.Role("controller", CONTROLLERS, false, true),
              new Topology.Role("broker", BROKERS, true, true)),
          List.of(new Topology.Rule("shard", 4, false, List.of())),
          true);
    }

    @Override
    public Optional<SortedMap<String, NodeStatus>> groups(NodeId node, Duration timeout) {
      String name = node.name();
      if (empty.contains(name)) {
        return Optional.of(new TreeMap<>());
      }
      return Optional.of(
          new TreeMap<>(
              CONTROLLERS.contains(name)
                  ? Map.of("quorum", new NodeStatus(name.equals("c2"), 4, -1))
                  : Map.of(
                      "shard.1", new NodeStatus(name.equals("b1"), 1, -1),
                      "shard.2",
                          new NodeStatus(name.matches("b[13]"), name.equals("b1") ? 1 : 2, -1))));
    }

    @Override
    public Capabilities capabilities() {
      return Capabilities.none();
    }

    @Override
    public NodeState state(NodeId node) {
      return NodeState.RUNNING;
    }

    @Override
    public Optional<NodeStatus> status(NodeId node) {
      return Optional.empty();
    }

    @Override
    public void act(NodeAction action, NodeId node) {}

    @Override
    public void network(Map<DirectedLink, LinkState> links) {}

    @Override
    public void setConditions(NodeId node, NodeConditions conditions) {}

    @Override
    public void close() {}
  }
}
