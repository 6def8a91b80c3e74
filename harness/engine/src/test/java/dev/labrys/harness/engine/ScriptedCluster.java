package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.run.raft.RaftInvariantChecker;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.Seed;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.node.Observer;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.raft.sim.SimulatedRaft;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.SimNode;
import dev.labrys.simulator.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// A simulated cluster of labrys-raft that a test drives step by step. Invariants are checked.
public final class ScriptedCluster {
  private static final long SECOND = 1_000_000_000L;

  private final Simulation simulation;
  private final SimCluster cluster;
  private final Map<Integer, Event.Members> members = new HashMap<>();
  private final List<Event.Entry> appended = new ArrayList<>();

  /// Starts `size` nodes, of which the first `voters` are members.
  public ScriptedCluster(RaftSetup setup, int voters, int size, Seed seed) {
    simulation = create(setup, voters, size, seed);
    cluster = new SimCluster(simulation);
    simulation.observe(new RaftInvariantChecker(simulation.features(), simulation.members(), size));
    simulation.observe(
        new Observer() {
          @Override
          public void output(long nanos, int node, Output output) {
            if (output instanceof Event.Members changed) {
              members.put(node, changed);
            } else if (output instanceof Event.Entry entry) {
              appended.add(entry);
            }
          }
        });
    simulation.start();
  }

  /// Returns a simulation of labrys-raft whose nodes have not been started.
  public static Simulation create(RaftSetup setup, int voters, int size, Seed seed) {
    try {
      return new Simulation(new SimulatedRaft(setup), voters, size, seed);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Sends a write directly to a node.
  public static void put(SimNode node, String value, Consumer<Output.Reply> caller) {
    byte[] request = ("put x " + value).getBytes(StandardCharsets.US_ASCII);
    node.call(id -> new Input.Request(id, request), caller);
  }

  public Simulation simulation() {
    return simulation;
  }

  public List<Integer> nodes() {
    return IntStream.rangeClosed(1, simulation.size()).boxed().toList();
  }

  public SimNode node(int number) {
    return simulation.node(number);
  }

  /// Returns the status of a running node.
  public NodeStatus status(int node) {
    return node(node).status().orElseThrow();
  }

  Event.Members members(int node) {
    return members.get(node);
  }

  public boolean isLeader(int node) {
    return node(node).isUp() && status(node).isLeader();
  }

  /// Returns the leader of the latest term that any running node is in.
  Optional<Integer> leader() {
    return nodes().stream()
        .filter(node -> node(node).isUp())
        .max(
            Comparator.comparingLong((Integer node) -> status(node).term())
                .thenComparing(this::isLeader))
        .filter(this::isLeader);
  }

  /// Sends a write to a node, and returns the entry that it appended, if any.
  public Optional<Event.Entry> propose(int node, String value) {
    appended.clear();
    put(node(node), value, _ -> {});
    return appended.stream().findFirst();
  }

  /// Leaves only the links within each group open.
  void partition(List<List<Integer>> groups) {
    partition(groups, Optional::empty);
  }

  /// Leaves only the links within each group open, each in a state drawn from `open`.
  public void partition(
      List<? extends Collection<Integer>> groups, Supplier<Optional<LinkState>> open) {
    Map<DirectedLink, LinkState> links = new HashMap<>();
    for (int from : nodes()) {
      for (int to : nodes()) {
        if (from != to) {
          DirectedLink link = DirectedLink.between(NodeId.numbered(from), NodeId.numbered(to));
          if (groups.stream().anyMatch(group -> group.contains(from) && group.contains(to))) {
            open.get().ifPresent(state -> links.put(link, state));
          } else {
            links.put(link, LinkState.Blocked.HELD);
          }
        }
      }
    }
    cluster.network(links);
  }

  void heal() {
    cluster.network(Map.of());
  }

  /// Advances time until `condition` holds, and fails after a minute.
  void await(BooleanSupplier condition) {
    assertThat(simulation.runUntil(condition, simulation.nowNanos() + 60 * SECOND)).isTrue();
  }

  /// Waits until a new write is acknowledged, and all running voters have applied it.
  void awaitRecovery() {
    AtomicBoolean isAcknowledged = new AtomicBoolean();
    for (int attempt = 0; attempt < 30 && !isAcknowledged.get(); attempt++) {
      leader()
          .ifPresent(leader ->
              put(
                  node(leader),
                  "recovered",
                  reply -> isAcknowledged.set(reply.result() == Output.Result.OK)));
      simulation.runUntil(isAcknowledged::get, simulation.nowNanos() + SECOND);
    }
    assertThat(isAcknowledged).isTrue();
    int leader = leader().orElseThrow();
    long committed = status(leader).log().committed();
    for (int voter : members(leader).voters()) {
      await(() -> !node(voter).isUp() || status(voter).log().applied() >= committed);
    }
  }
}
