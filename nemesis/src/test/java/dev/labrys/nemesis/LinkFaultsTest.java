package dev.labrys.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.NodeId;
import dev.labrys.history.Seed;
import dev.labrys.history.record.node.Envelope;
import dev.labrys.history.record.node.Observer;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.SimTimeline;
import dev.labrys.simulator.Simulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that link faults affect only the messages that they select. The delays are so long that no
/// delayed message arrives.
final class LinkFaultsTest {
  private static final long SECOND = 1_000_000_000L;

  private final Set<String> sent = new TreeSet<>();
  private final Set<String> arrived = new TreeSet<>();
  private final List<FaultIncident> incidents = new ArrayList<>();
  private final Simulation simulation = Simulations.start(5, new Seed(3), new LinkObserver());
  private final SimCluster cluster = new SimCluster(simulation);

  private final class LinkObserver implements Observer {
    @Override
    public void received(long nanos, Envelope envelope) {
      arrived.add("n" + envelope.from() + ">n" + envelope.message().to());
    }

    @Override
    public void output(long nanos, int node, Output output) {
      if (output instanceof Output.Send message) {
        sent.add("n" + node + ">n" + message.to());
      }
    }
  }

  /// Returns the nodes, the leader first.
  private List<String> nodes() {
    NodeId leader = cluster.leader().orElseThrow();
    List<String> nodes = new ArrayList<>(List.of(leader.toString()));
    cluster.nodes().stream()
        .filter(server -> !server.equals(leader))
        .forEach(server -> nodes.add(server.toString()));
    return nodes;
  }

  /// Injects a fault, and returns the links on which messages were sent but none arrived.
  private Set<String> silentDuring(String fault) {
    new Nemesis(
            cluster,
            cluster.nodes(),
            new SimTimeline(simulation),
            new Seed(8).stream("nemesis"),
            _ -> {},
            incidents::add)
        .play(Plan.parse("5s.. " + fault), new Seed(1), () -> 0, () -> {});
    // Messages that were sent before the fault still arrive.
    simulation.run(SECOND / 10);
    sent.clear();
    arrived.clear();
    simulation.run(10 * SECOND);
    Set<String> silent = new TreeSet<>(sent);
    silent.removeAll(arrived);
    return silent;
  }

  /// L is the leader, and A to D are the others.
  @ParameterizedTest
  @CsvSource({
    "'latency:links=L>A,delay=1h', L>A",
    "'latency:links=A>L+L<>B,delay=1h', A>L L>B B>L",
    "'latency:target=L,delay=1h,direction=outbound', L>A L>B L>C L>D",
    "'latency:target=L,delay=1h,direction=inbound', A>L B>L C>L D>L",
    "'unreliable:links=L>A,drop=100%', L>A"
  })
  void affectsOnlyGivenDirection(String fault, String links) {
    simulation.run(5 * SECOND - 1);
    List<String> nodes = nodes();

    Set<String> silent = silentDuring(named(fault, nodes));

    assertThat(silent).containsExactlyInAnyOrder(named(links, nodes).split(" "));
  }

  private static String named(String text, List<String> nodes) {
    String named = text;
    for (int i = 0; i < nodes.size(); i++) {
      named = named.replace("LABCD".substring(i, i + 1), nodes.get(i));
    }
    return named;
  }

  @ParameterizedTest
  @CsvSource({"minority-with-leader, 2", "majority-with-leader, 3"})
  void partitionsLeaderWithOtherNodes(String target, int size) {
    simulation.run(5 * SECOND - 1);
    String leader = nodes().getFirst();

    Set<String> silent = silentDuring("isolate:target=" + target);

    List<String> hit = incidents.getFirst().fault().nodes().stream().map(Object::toString).toList();
    assertThat(hit).hasSize(size).contains(leader);
    assertThat(silent).isNotEmpty();
    assertThat(sent)
        .allSatisfy(link -> {
          long inside = Arrays.stream(link.split(">")).filter(hit::contains).count();
          assertThat(silent.contains(link)).as(link).isEqualTo(inside == 1);
        });
  }
}
