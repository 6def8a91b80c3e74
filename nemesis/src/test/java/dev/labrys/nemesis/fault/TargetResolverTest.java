package dev.labrys.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.NodeId;
import dev.labrys.history.Seed;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TargetResolverTest {
  private static final int ROUNDS = 200;
  private static final NodeId N3 = NodeId.numbered(3);

  private final Seed seed = new Seed(17);

  private static List<NodeId> nodes(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(NodeId::numbered).toList();
  }

  private Fault take(int nodes, String fault, int round) throws FaultMissedException {
    return new TargetResolver(nodes(nodes), seed.stream(fault + round))
        .resolve(Fault.parse(fault), Optional.of(N3));
  }

  @ParameterizedTest
  @CsvSource({
    "one, 5, 1",
    "minority, 3, 1",
    "minority, 4, 1",
    "minority, 5, 2",
    "majority, 4, 3",
    "majority, 5, 3",
    "all, 5, 5",
    "leader, 5, 1",
    "followers, 5, 4",
    "majority-with-leader, 5, 3",
    "majority-with-leader, 4, 3",
    "minority-without-leader, 5, 2",
    "minority-with-leader, 5, 2"
  })
  void resolvesRolesToNodes(String role, int nodes, int hit) throws FaultMissedException {
    Set<Set<NodeId>> drawn = new HashSet<>();
    for (int round = 0; round < ROUNDS; round++) {
      Fault aimed = take(nodes, "kill:target=" + role, round);
      drawn.add(aimed.nodes());
      assertThat(aimed.nodes()).hasSize(hit);
      assertThat(Fault.parse(aimed.toString())).isEqualTo(aimed);
      if (role.endsWith("leader")) {
        assertThat(aimed.nodes().contains(N3)).isEqualTo(!role.contains("without"));
      }
      assertThat(aimed.nodes().contains(N3) && role.equals("followers")).isFalse();
    }
    boolean isFixed = hit == nodes || role.equals("leader") || role.equals("followers");
    assertThat(drawn.size() == 1).isEqualTo(isFixed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kill:target=leader",
        "pause:target=followers",
        "kill:target=majority-with-leader"
      })
  void leaderTargetsAreMissedWithoutALeader(String text) {
    Fault fault = Fault.parse(text);
    TargetResolver resolver = new TargetResolver(nodes(3), seed.stream("aim"));

    assertThat(fault.needsLeader()).isTrue();
    assertThatThrownBy(() -> resolver.resolve(fault, Optional.empty()))
        .isInstanceOf(FaultMissedException.class)
        .hasMessage("there is no leader");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill:target=one", "split:layout=halves", "pause:target=n3"})
  void otherTargetsNeedNoLeader(String text) {
    assertThat(Fault.parse(text).needsLeader()).isFalse();
  }

  @Test
  void drawsTargetsByWeight() throws FaultMissedException {
    int leaders = 0;
    int pairs = 0;
    for (int round = 0; round < 1_000; round++) {
      SortedSet<NodeId> hit = take(5, "kill:target=leader*3/n4+n5", round).nodes();
      leaders += hit.equals(new TreeSet<>(Set.of(N3))) ? 1 : 0;
      pairs += hit.equals(new TreeSet<>(nodes(5).subList(3, 5))) ? 1 : 0;
    }

    assertThat(leaders + pairs).isEqualTo(1_000);
    assertThat(leaders).isBetween(680, 820);
    assertThat(Fault.parse("kill:target=n1/leader").needsLeader()).isTrue();
    assertThat(Fault.parse("kill:target=n1/one").needsLeader()).isFalse();
  }

  @Test
  void transfersLeadershipToAnotherNode() throws FaultMissedException {
    Set<NodeId> led = new HashSet<>();
    for (int round = 0; round < ROUNDS; round++) {
      led.addAll(take(5, "transfer:target=one", round).nodes());
      assertThat(take(5, "transfer:target=n3+n4", round)).hasToString("transfer:target=n4");
    }

    assertThat(led).hasSize(4).doesNotContain(N3);
    assertThatThrownBy(() -> take(5, "transfer:target=n3", 0))
        .isInstanceOf(FaultMissedException.class);
    assertThatThrownBy(() -> take(3, "remove:target=all", 0))
        .isInstanceOf(FaultMissedException.class);
  }

  @Test
  void isolatingAllNodesIsMissed() {
    assertThatThrownBy(() -> take(3, "isolate:target=all,direction=both", 0))
        .isInstanceOf(FaultMissedException.class);
    assertThatThrownBy(() -> take(1, "split:layout=halves", 0))
        .isInstanceOf(FaultMissedException.class);
    assertThatThrownBy(() -> take(2, "split:layout=chain", 0))
        .isInstanceOf(FaultMissedException.class);
  }

  /// For each layout and cluster size: the number of cut links, and how many nodes each node can
  /// hear from, including itself.
  @ParameterizedTest
  @CsvSource({
    "halves, 5, 12, 2 2 3 3 3",
    "halves, 4, 8, 2 2 2 2",
    "bridge, 5, 8, 3 3 3 3 5",
    "bridge, 3, 2, 2 2 3",
    "majorities-ring, 5, 10, 3 3 3 3 3",
    "majorities-ring, 3, 3, 2 2 2",
    "majorities-ring, 7, 21, 4 4 4 4 4 4 4",
    "chain, 5, 12, 2 2 3 3 3",
    "star, 5, 12, 2 2 2 2 5",
    "pairs, 5, 4, 4 4 4 4 5",
    "pairs, 3, 2, 2 2 3"
  })
  void layoutsCutExpectedLinks(String layout, int count, int links, String heard)
      throws FaultMissedException {
    for (int round = 0; round < ROUNDS; round++) {
      SortedMap<NodeId, SortedSet<NodeId>> deafTo = split(layout, count, round);

      List<String> sizes =
          nodes(count).stream()
              .map(node -> count - deafTo.getOrDefault(node, new TreeSet<>()).size())
              .sorted()
              .map(String::valueOf)
              .toList();
      assertThat(String.join(" ", sizes)).isEqualTo(heard);
      assertThat(deafTo.values().stream().mapToInt(Set::size).sum()).isEqualTo(links);
    }
  }

  private SortedMap<NodeId, SortedSet<NodeId>> split(String layout, int count, int round)
      throws FaultMissedException {
    return deafTo(take(count, "split:layout=" + layout, round));
  }

  private static SortedMap<NodeId, SortedSet<NodeId>> deafTo(Fault cut) {
    TreeMap<NodeId, SortedSet<NodeId>> deafTo = new TreeMap<>();
    for (Link link : cut.links()) {
      deafTo.computeIfAbsent(link.to(), _ -> new TreeSet<>()).add(link.from());
      if (link.isMutual()) {
        deafTo.computeIfAbsent(link.from(), _ -> new TreeSet<>()).add(link.to());
      }
    }
    return deafTo;
  }

  @Test
  void eachNodeInAMajoritiesRingSeesADifferentMajority() throws FaultMissedException {
    for (int round = 0; round < ROUNDS; round++) {
      SortedMap<NodeId, SortedSet<NodeId>> deafTo = split("majorities-ring", 5, round);

      Set<Set<NodeId>> heard = new HashSet<>();
      for (NodeId node : nodes(5)) {
        Set<NodeId> majority = new HashSet<>(nodes(5));
        majority.removeAll(deafTo.getOrDefault(node, new TreeSet<>()));
        heard.add(majority);
      }
      assertThat(heard).hasSize(5);
    }
  }

  @Test
  void differentDrawsGiveDifferentSplits() throws FaultMissedException {
    Set<Fault> drawn = new HashSet<>();
    for (int round = 0; round < ROUNDS; round++) {
      drawn.add(take(5, "split:layout=halves", round));
    }

    assertThat(drawn).hasSize(10);
  }
}
