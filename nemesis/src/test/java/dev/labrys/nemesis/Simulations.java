package dev.labrys.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.NodeId;
import dev.labrys.history.Seed;
import dev.labrys.history.record.node.Observer;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.raft.sim.SimulatedRaft;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Simulated clusters of labrys-raft for the nemesis to act on.
final class Simulations {
  private Simulations() {}

  /// Records the voters that each node has reported.
  static final class Voters implements Observer {
    private final Map<Integer, Event.Members> latest = new HashMap<>();

    @Override
    public void output(long nanos, int node, Output output) {
      if (output instanceof Event.Members members) {
        latest.put(node, members);
      }
    }

    /// Returns the voters according to a node, which must not be in joint consensus.
    List<Integer> seenBy(NodeId node) {
      Event.Members members = latest.get(Integer.parseInt(node.name().substring(1)));
      assertThat(members.outgoing()).isEmpty();
      return members.voters();
    }
  }

  static SimulatedRaft raft(String... options) {
    return new SimulatedRaft(RaftSetup.parse(List.of(options)));
  }

  /// Starts a cluster with the default options, in which all nodes are members.
  static Simulation start(int size, Seed seed, Observer... observers) {
    return start(raft(), size, size, seed, observers);
  }

  static Simulation start(
      SimulatedRaft raft, int members, int size, Seed seed, Observer... observers) {
    try {
      Simulation simulation = new Simulation(raft, members, size, seed);
      List.of(observers).forEach(simulation::observe);
      simulation.start();
      return simulation;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
