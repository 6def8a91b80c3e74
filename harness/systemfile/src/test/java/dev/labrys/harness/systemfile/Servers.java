package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.host.Await;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// A test client for running etcd servers.
record Servers(Program etcd, Cluster cluster) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final long MAX_WAIT = TimeUnit.SECONDS.toNanos(120);
  private static final Value KEY = Value.of("k");

  /// Returns the ready-made etcd at its default release.
  static DescribedProgram program(Workspace workspace, Deployment deployment) {
    return (DescribedProgram)
        workspace.program(Systems.named("etcd"), SystemSettings.of(deployment));
  }

  private Client client(NodeId node) {
    return etcd.client(
        new TreeMap<>(
            Map.of(node, cluster.as(Cluster.Addressable.class).address(node, new Party.Clients()))),
        Client.Routing.OWN_NODE);
  }

  static Action action(String model, String function, Value input) {
    return new Action(model, function, KEY, input);
  }

  Reply ask(NodeId node, Action action) {
    try (Client client = client(node)) {
      return client.invoke(action, TIMEOUT);
    }
  }

  /// Retries an action until it succeeds, and returns its result.
  Value answer(NodeId node, Action action) {
    return found(() ->
        ask(node, action).outcome() instanceof Outcome.Ok(Value value)
            ? Optional.of(value)
            : Optional.empty());
  }

  void write(NodeId node, int value) {
    answer(node, action("register", "write", Value.of(value)));
  }

  Value read(NodeId node) {
    return answer(node, action("register", "read", Value.nil()));
  }

  private static <T> T found(Supplier<Optional<T>> look) {
    AtomicReference<T> found = new AtomicReference<>();
    if (!Await.untilUninterruptibly(
        Duration.ofNanos(MAX_WAIT),
        () -> {
          look.get().ifPresent(found::set);
          return found.get() != null;
        })) {
      throw new AssertionError("timed out");
    }
    return Objects.requireNonNull(found.get());
  }

  NodeId leader(List<NodeId> among) {
    // A gateway starts with its first client.
    among.forEach(node -> client(node).close());
    return found(() ->
        among.stream()
            .filter(node -> cluster.status(node).filter(NodeStatus::isLeader).isPresent())
            .findFirst());
  }

  void changeMembers(List<NodeId> members) {
    found(() -> {
      try {
        return cluster.members(new TreeSet<>(members), new TreeSet<>())
            ? Optional.of(members)
            : Optional.empty();
      } catch (IOException _) {
        return Optional.empty();
      }
    });
  }

  List<NodeId> without(NodeId node) {
    return cluster.nodes().stream().filter(each -> !each.equals(node)).toList();
  }

  Map<DirectedLink, LinkState> cutOff(NodeId node) {
    Map<DirectedLink, LinkState> cut = new HashMap<>();
    for (NodeId other : without(node)) {
      cut.put(DirectedLink.between(node, other), LinkState.Blocked.HELD);
      cut.put(DirectedLink.between(other, node), LinkState.Blocked.HELD);
    }
    return cut;
  }
}
