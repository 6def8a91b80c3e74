package dev.labrys.system.raft;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.keyvalue.store.Command;
import dev.labrys.keyvalue.store.Datum;
import dev.labrys.keyvalue.store.Query;
import dev.labrys.keyvalue.store.StepResult;
import dev.labrys.raft.node.ClientOutcome;
import dev.labrys.raft.node.NodeClient;
import dev.labrys.raft.node.NodeControl;
import dev.labrys.raft.node.ServerStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/// Our own servers as tests ask them: one node, and no other, whoever leads.
///
/// @param ports where each node hears clients
record RaftNodes(Function<NodeId, Address> ports) {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration BRIEF_TIMEOUT = Duration.ofMillis(100);

  /// The answer of [#read] if nothing was written.
  static final StepResult NOTHING = new StepResult.Found(Datum.nothing());

  /// The server of this build.
  static RaftProgram program(String... settings) {
    List<String> options = new ArrayList<>();
    for (String each : settings) {
      options.addAll(List.of("--set", each));
    }
    return RaftProgram.ofThisJvm("test", options);
  }

  /// The one of `nodes` that says it leads, as soon as there is one.
  NodeId leader(List<NodeId> nodes) {
    return found(
        "one of %s leads".formatted(nodes),
        () ->
            nodes.stream()
                .filter(node -> status(node).filter(ServerStatus::isLeader).isPresent())
                .findFirst());
  }

  /// Writes `value` to the register x, through whichever of `nodes` does it.
  void write(List<NodeId> nodes, int value) {
    write(nodes, "x", Datum.of(value));
  }

  void write(List<NodeId> nodes, String key, Datum value) {
    until(
        "%s is written by one of %s".formatted(key, nodes),
        () -> nodes.stream().anyMatch(node -> isWritten(node, key, value, REQUEST_TIMEOUT)));
  }

  /// Asks `node` to write to the register x, once.
  ///
  /// @return whether it was done
  boolean isWritten(NodeId node, String value) {
    return isWritten(node, "x", Datum.of(value), REQUEST_TIMEOUT);
  }

  /// Asks `node` for a write that it may be unable to do, and does not wait for long.
  void writeBriefly(NodeId node, String value) {
    isWritten(node, "x", Datum.of(value), BRIEF_TIMEOUT);
  }

  private boolean isWritten(NodeId node, String key, Datum value, Duration timeout) {
    try {
      new NodeControl("test", timeout).execute(address(node), new Command.Put(key, value));
      return true;
    } catch (IOException notDone) {
      return false;
    }
  }

  /// Reads the register x from `node`.
  StepResult read(NodeId node) {
    return found(
        node + " answers",
        () -> {
          try (NodeClient client =
              new NodeClient(List.of(address(node)), "test", NodeClient.Redirects.REFUSE)) {
            return client.query(new Query.Get("x"), REQUEST_TIMEOUT)
                    instanceof ClientOutcome.Answered(StepResult answer)
                ? Optional.of(answer)
                : Optional.empty();
          }
        });
  }

  /// Returns the answer of [#read] after a [#write] of `value`.
  static StepResult found(int value) {
    return new StepResult.Found(Datum.of(value));
  }

  /// Lets the cluster be these nodes.
  void change(List<NodeId> from, List<NodeId> voters) {
    List<Integer> numbers =
        voters.stream().map(node -> Integer.parseInt(node.name().substring(1))).toList();
    NodeControl control = new NodeControl("test", Duration.ofSeconds(10));
    until(
        "the cluster is " + voters,
        () ->
            from.stream()
                .anyMatch(node -> {
                  try {
                    control.members(address(node), numbers);
                    return true;
                  } catch (IOException refused) {
                    return false;
                  }
                }));
  }

  /// Returns the commit index of `node`; -1 if it does not answer.
  long committed(NodeId node) {
    return status(node).map(ServerStatus::committed).orElse(-1L);
  }

  /// The last entry that a snapshot has replaced at `node`; -1 if it does not answer.
  long snapshot(NodeId node) {
    return status(node).map(ServerStatus::snapshot).orElse(-1L);
  }

  /// Returns the voters known to `node`; empty if they are about to change, or it does not answer.
  List<NodeId> voters(NodeId node) {
    return status(node).stream()
        .flatMap(status -> status.voters().stream().map(NodeId::numbered))
        .toList();
  }

  /// Returns the status of `node`.
  Optional<ServerStatus> status(NodeId node) {
    return new NodeControl("test", REQUEST_TIMEOUT).status(address(node));
  }

  private String address(NodeId node) {
    return ports.apply(node).toString();
  }

  static void until(String what, BooleanSupplier condition) {
    found(what, () -> condition.getAsBoolean() ? Optional.of(what) : Optional.empty());
  }

  /// Repeats `look` until it finds something, and returns that.
  static <T> T found(String what, Supplier<Optional<T>> look) {
    AtomicReference<T> found = new AtomicReference<>();
    if (!Await.untilUninterruptibly(
        Duration.ofNanos(TIMEOUT_NANOS),
        () -> {
          look.get().ifPresent(found::set);
          return found.get() != null;
        })) {
      throw new AssertionError("timed out waiting for " + what);
    }
    return Objects.requireNonNull(found.get());
  }
}
