package dev.labrys.repro;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Reply;
import dev.labrys.experiment.StartedCluster;
import dev.labrys.experiment.events.ClusterSnapshot;
import dev.labrys.experiment.host.HostStall;
import dev.labrys.experiment.host.StallWatch;
import dev.labrys.experiment.spec.Experiment.ClusterPlan;
import dev.labrys.experiment.store.RunFolder;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.record.NodeStatus;
import dev.labrys.repro.StalledCommand.Fate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Tests any system for the sleep stall by freezing its leader while a command is in flight.
/// Afterwards, clients only read. If the command does not become visible, they send a follow-up
/// command.
///
/// The result is based on client responses only. If a system does not report its leader, each node
/// is frozen in turn.
public final class SystemStall {
  private static final Value WRITTEN = Value.of(1);
  private static final Action NEXT = write(Value.of("next"));
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long MIN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int MAX_ELECTIONS = 10;
  private static final long READY_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Cluster cluster;
  private final Set<NodeId> allNodes;
  private final List<Client> clients;
  private final StallWatch host;
  private final long electionTimeoutNanos;
  private final long stallNanos;
  private final long timeoutNanos;
  private int nextClient;

  private SystemStall(
      Cluster cluster,
      List<Client> clients,
      StallWatch host,
      Duration electionTimeout,
      Duration stall) {
    this.cluster = cluster;
    this.allNodes = Set.copyOf(cluster.nodes());
    this.clients = clients;
    this.host = host;
    this.electionTimeoutNanos = electionTimeout.toNanos();
    this.stallNanos = stall.toNanos();
    this.timeoutNanos = Math.max(MIN_TIMEOUT_NANOS, MAX_ELECTIONS * electionTimeoutNanos);
  }

  /// Starts a cluster and freezes one node per round. Stops early if the system gets stuck.
  ///
  /// @param folder the folder for the node logs
  /// @param registry the registry of running processes, used for cleanup
  /// @param listener receives each result as soon as it is known
  /// @throws IOException if the cluster cannot be started or stopped
  /// @throws StallScriptException if the system is unavailable before a stall, or if this machine
  ///   was too busy for a reliable result
  public static List<StalledCommand> play(
      ClusterPlan plan,
      RunFolder folder,
      Path registry,
      Duration stall,
      long rounds,
      Consumer<StalledCommand> listener)
      throws IOException, InterruptedException {
    List<StalledCommand> commands = new ArrayList<>();
    List<Client> clients = new ArrayList<>();
    try (StartedCluster started = StartedCluster.open(plan, folder, registry);
        StallWatch host = StallWatch.start()) {
      try {
        for (int number = 0; number < plan.nodes(); number++) {
          clients.add(started.client(number, Client.Routing.OWN_NODE));
        }
        SystemStall system =
            new SystemStall(started.cluster(), clients, host, plan.electionTimeout(), stall);
        boolean isStuck = false;
        for (int round = 0; round < rounds && !isStuck; round++) {
          StalledCommand command = system.play(round);
          commands.add(command);
          listener.accept(command);
          isStuck = command.fate() == Fate.STUCK;
        }
      } finally {
        clients.forEach(Client::close);
      }
    }
    folder.deleteNodeData();
    return commands;
  }

  private static Action write(Value key) {
    return new Action("register", "write", key, WRITTEN);
  }

  private StalledCommand play(int round) throws IOException, InterruptedException {
    ClusterSnapshot before = awaitReady(round);
    NodeId node = target(before, round).orElseThrow();
    Value key = Value.of(round);
    boolean isAcknowledged = stall(node, write(key)).outcome() instanceof Outcome.Ok;
    long resumed = System.nanoTime();
    Action get = new Action("register", "read", key, Value.nil());
    Reply read = await(get, WRITTEN);
    if (returned(read, WRITTEN)) {
      Fate fate =
          isAcknowledged
              ? Fate.ANSWERED
              : hasTermChanged(before) ? Fate.COMMITTED : Fate.NO_ELECTION;
      return new StalledCommand(node, fate, System.nanoTime() - resumed, "");
    }
    Reply written = await(NEXT, Value.nil());
    boolean makesProgress = returned(written, Value.nil());
    if (makesProgress) {
      read = await(get, WRITTEN);
    }
    long nanos = System.nanoTime() - resumed;
    if (!makesProgress || !(read.outcome() instanceof Outcome.Ok)) {
      requireResponsiveHost(resumed);
      String detail = "reads %s, writes %s%s".formatted(text(read), text(written), leader(poll()));
      return new StalledCommand(node, Fate.STUCK, nanos, detail);
    }
    Fate fate =
        returned(read, WRITTEN) ? Fate.NEXT_COMMAND : isAcknowledged ? Fate.LOST : Fate.DROPPED;
    return new StalledCommand(node, fate, nanos, "");
  }

  private static boolean returned(Reply reply, Value expected) {
    return reply.outcome().equals(Outcome.ok(expected));
  }

  private static String text(Reply reply) {
    return reply.outcome() instanceof Outcome.Ok
        ? "succeed"
        : "fail (%s)".formatted(reply.remark());
  }

  private String leader(ClusterSnapshot snapshot) {
    return snapshot.nodes().isEmpty()
        ? ""
        : snapshot
            .leader(allNodes)
            .map(leader -> ", %s is the leader".formatted(leader.node()))
            .orElse(", no leader");
  }

  /// Returns the node to freeze: the leader or, if the system does not report any, each in turn.
  private Optional<NodeId> target(ClusterSnapshot snapshot, int round) {
    return snapshot.nodes().isEmpty()
        ? Optional.of(cluster.nodes().get(round % allNodes.size()))
        : snapshot.leader(allNodes).map(ClusterSnapshot.Leader::node);
  }

  /// Waits until the target node's client has completed a write, so that its next command needs no
  /// new connection or session. Returns the cluster state at that point.
  private ClusterSnapshot awaitReady(int round) throws InterruptedException {
    long deadline = System.nanoTime() + READY_TIMEOUT_NANOS;
    Reply last = Reply.unknown("no leader");
    while (System.nanoTime() < deadline) {
      ClusterSnapshot snapshot = poll();
      Optional<NodeId> node = target(snapshot, round);
      if (node.isPresent()) {
        last = client(node.get()).invoke(NEXT, Duration.ofNanos(timeoutNanos));
        if (returned(last, Value.nil())) {
          return snapshot;
        }
      }
      sleep(POLL_NANOS);
    }
    throw new StallScriptException(
        "the system is unavailable even without a stall: writes " + text(last));
  }

  private Client client(NodeId node) {
    return clients.get(cluster.nodes().indexOf(node));
  }

  private ClusterSnapshot poll() {
    TreeMap<NodeId, NodeStatus> reported = new TreeMap<>();
    cluster
        .nodes()
        .forEach(node -> cluster.status(node).ifPresent(status -> reported.put(node, status)));
    return new ClusterSnapshot(System.nanoTime(), reported);
  }

  /// Returns whether a new term began since `before`, or true if the system does not report terms.
  private boolean hasTermChanged(ClusterSnapshot before) {
    return before.nodes().isEmpty() || poll().term(allNodes) > before.term(allNodes);
  }

  /// Freezes `node` shortly after it receives a command, while the acknowledgments from other nodes
  /// are held back.
  ///
  /// @return the reply to the command before the stall; unknown if there was none
  private Reply stall(NodeId node, Action write) throws IOException, InterruptedException {
    Map<DirectedLink, LinkState> links = new HashMap<>();
    cluster.nodes().stream()
        .filter(other -> !other.equals(node))
        .forEach(other -> links.put(DirectedLink.between(other, node), LinkState.Blocked.HELD));
    cluster.network(links);
    CompletableFuture<Reply> reply =
        CompletableFuture.supplyAsync(
            () -> client(node).invoke(write, RealStallCluster.TIMEOUT),
            Thread.ofPlatform().name("labrys-stalled-client")::start);
    try {
      sleep(electionTimeoutNanos / 4);
      cluster.act(NodeAction.PAUSE, node);
      Reply before = reply.getNow(Reply.unknown("in flight"));
      sleep(stallNanos);
      // Late acknowledgments would let the old leader commit the command in its old term.
      links.replaceAll((_, _) -> LinkState.Blocked.RESET);
      cluster.network(links);
      cluster.network(Map.of());
      cluster.act(NodeAction.RESUME, node);
      return before;
    } finally {
      reply.join();
    }
  }

  /// Sends `action` to each node in turn until the reply is `expected`. Otherwise, returns any
  /// successful reply if there was one.
  private Reply await(Action action, Value expected) throws InterruptedException {
    long deadline = System.nanoTime() + timeoutNanos;
    // Leave time to try each node at least twice.
    Duration timeout = Duration.ofNanos(timeoutNanos / (2L * clients.size()));
    Reply best = Reply.unknown("no reply");
    do {
      Reply reply = clients.get(nextClient++ % clients.size()).invoke(action, timeout);
      if (returned(reply, expected)) {
        return reply;
      }
      best = best.outcome() instanceof Outcome.Ok ? best : reply;
      sleep(POLL_NANOS);
    } while (System.nanoTime() < deadline);
    return best;
  }

  private void requireResponsiveHost(long resumed) {
    long now = System.nanoTime();
    long lost =
        host.report().stalls().stream()
            .filter(stall -> stall.overlaps(resumed, now))
            .mapToLong(HostStall::nanos)
            .sum();
    if (now - resumed - lost < timeoutNanos) {
      throw new StallScriptException(
          "the system made no progress, but this machine was overloaded; try again");
    }
  }

  private static void sleep(long nanos) throws InterruptedException {
    // The stall is defined by its duration.
    Thread.sleep(Duration.ofNanos(nanos));
  }
}
