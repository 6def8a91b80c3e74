package dev.labrys.simulator;

import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.Envelope;
import dev.labrys.sdk.node.Output;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The links between all nodes, and between each node and the clients.
///
/// A message arrives if its link is open both when it is sent and when it arrives, and its receiver
/// has not been killed in between. A healthy link delivers messages in order.
final class SimNetwork {
  /// The endpoint that stands for all clients.
  static final int CLIENTS = 0;

  private static final long MIN_LATENCY_NANOS = 100_000;
  private static final long MAX_LATENCY_NANOS = 1_000_000;
  private static final long MAX_REORDER_NANOS = 20_000_000;
  private static final long RETRANSMIT_NANOS = 200_000_000;
  private static final int MILLION = 1_000_000;

  private final Simulation simulation;
  private final Channel[][] links;
  private long messages;

  SimNetwork(Simulation simulation, int nodes) {
    this.simulation = simulation;
    this.links = new Channel[nodes + 1][nodes + 1];
    for (int from = 0; from <= nodes; from++) {
      for (int to = 0; to <= nodes; to++) {
        links[from][to] = new Channel(from, to);
      }
    }
  }

  /// Sets the state of the given links, and heals all others.
  void set(Map<DirectedLink, LinkState> states) {
    for (Channel[] row : links) {
      for (Channel link : row) {
        link.state = link.name == null ? null : states.get(link.name);
      }
    }
  }

  /// Returns the links on which a message has been sent or lost since the last call.
  Set<DirectedLink> takeUsed() {
    Set<DirectedLink> used = new HashSet<>();
    for (Channel[] row : links) {
      for (Channel link : row) {
        if (link.isUsed && link.name != null) {
          used.add(link.name);
          link.isUsed = false;
        }
      }
    }
    return used;
  }

  /// What happens when a message arrives, and when it is lost.
  record Fate(Runnable arrive, Runnable drop) {}

  /// Returns the node that a message is addressed to.
  SimNode receiver(int from, Output.Send message) {
    int to = message.to();
    if (to < 1 || to >= links.length) {
      throw new AdapterException(
          "n%d sent a message to node %d, but the nodes are 1 to %d"
              .formatted(from, to, links.length - 1));
    }
    return simulation.node(to);
  }

  /// @param connection null for a message that travels on its own
  void send(int from, Output.Send message, @Nullable SimConnection connection) {
    SimNode receiver = receiver(from, message);
    Envelope envelope = new Envelope(++messages, from, message);
    if (receiver.refusesPackets()
        && !(links[from][message.to()].state instanceof LinkState.Blocked)) {
      sendFromKernel(message.to(), from, message.data(), () -> {});
    }
    Fate direct =
        new Fate(
            () -> receiver.receive(envelope),
            () ->
                simulation
                    .observers()
                    .forEach(observer -> observer.dropped(simulation.nowNanos(), envelope)));
    Fate fate = connection == null ? direct : connection.add(direct);
    simulation
        .adversary()
        .route(
            envelope,
            connection,
            () -> links[from][message.to()].transmit(fate.arrive(), fate.drop()),
            fate.drop());
  }

  /// Tells all other nodes with an empty packet that a process has exited, so that they close its
  /// connections.
  void announceExit(int from) {
    for (int to = 1; to < links.length; to++) {
      announceExit(from, to);
    }
  }

  private void announceExit(int from, int to) {
    if (to != from && simulation.node(to).isUp()) {
      sendFromKernel(
          from,
          to,
          new byte[0],
          () -> simulation.after(RETRANSMIT_NANOS, () -> announceExit(from, to)));
    }
  }

  /// Sends a packet that no output has caused, and that therefore has no number.
  private void sendFromKernel(int from, int to, byte[] data, Runnable drop) {
    links[from][to].transmit(
        () -> simulation.node(to).receive(new Envelope(0, from, new Output.Send(to, data))), drop);
  }

  /// Sends a client's request or its reply. These are never duplicated.
  void transmit(int from, int to, Runnable arrive) {
    links[from][to].transmit(arrive, () -> {});
  }

  private static Party party(int endpoint) {
    return endpoint == CLIENTS ? new Party.Clients() : new Party.Member(NodeId.numbered(endpoint));
  }

  /// One direction between two endpoints.
  private final class Channel {
    private final int to;
    private final boolean isBetweenNodes;
    private final RandomGenerator random;

    /// The name by which faults refer to this link; null for a node's link to itself, which faults
    /// don't affect.
    private final @Nullable DirectedLink name;

    /// The impairment of this link; null if it is healthy.
    private @Nullable LinkState state;

    private long lastArrivalNanos;
    private boolean isUsed;

    private Channel(int from, int to) {
      this.to = to;
      this.isBetweenNodes = from != CLIENTS && to != CLIENTS;
      this.random = simulation.random("link " + from + " " + to);
      this.name = from == to ? null : new DirectedLink(party(from), party(to));
    }

    private void transmit(Runnable arrive, Runnable drop) {
      isUsed = true;
      switch (state) {
        case null ->
            inOrder(Randoms.between(random, MIN_LATENCY_NANOS, MAX_LATENCY_NANOS), arrive, drop);
        case LinkState.Blocked _ -> drop.run();
        case LinkState.Delayed late ->
            inOrder(
                Randoms.between(
                    random,
                    late.delayNanos() - late.jitterNanos(),
                    late.delayNanos() + late.jitterNanos()),
                arrive,
                drop);
        case LinkState.Unreliable unreliable -> unreliably(unreliable, arrive, drop);
        case LinkState.Lossy _ -> throw new UnsupportedOperationException(SimCluster.NO_PACKETS);
        case LinkState.Throttled _ ->
            throw new UnsupportedOperationException(SimCluster.NO_BANDWIDTH);
      }
    }

    /// Schedules a delivery that preserves the order of the link. Each client has its own
    /// connection, so only messages between nodes queue behind each other.
    private void inOrder(long delayNanos, Runnable arrive, Runnable drop) {
      long time = simulation.queue().now() + delayNanos;
      lastArrivalNanos = isBetweenNodes ? Math.max(time, lastArrivalNanos) : time;
      deliverAt(lastArrivalNanos, arrive, drop);
    }

    private void unreliably(LinkState.Unreliable link, Runnable arrive, Runnable drop) {
      if (happens(link.chances().drop())) {
        drop.run();
        return;
      }
      int copies = isBetweenNodes && happens(link.chances().duplicate()) ? 2 : 1;
      for (int copy = 0; copy < copies; copy++) {
        long delay =
            Randoms.between(
                random, MIN_LATENCY_NANOS + link.minNanos(), MAX_LATENCY_NANOS + link.maxNanos());
        long extra =
            happens(link.chances().reorder()) ? Randoms.below(random, MAX_REORDER_NANOS) : 0;
        deliverAt(simulation.queue().now() + delay + extra, arrive, drop);
      }
    }

    private boolean happens(int millionths) {
      return millionths > 0 && Randoms.below(random, MILLION) < millionths;
    }

    private void deliverAt(long timeNanos, Runnable arrive, Runnable drop) {
      long connections = connections();
      simulation
          .queue()
          .schedule(
              timeNanos,
              () -> {
                isUsed |= state instanceof LinkState.Blocked;
                boolean isConnected =
                    connections >= 0
                        && connections == connections()
                        && !(state instanceof LinkState.Blocked);
                (isConnected ? arrive : drop).run();
              });
    }

    private long connections() {
      return to == CLIENTS ? 0 : simulation.node(to).connections();
    }
  }
}
