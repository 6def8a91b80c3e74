package dev.labrys.raft.system;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.keyvalue.line.LineStatus;
import dev.labrys.history.record.NodeStatus;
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
import java.util.stream.Stream;

/// A test client for labrys-raft that addresses a single node and follows no redirects.
///
/// @param ports the client address of each node
record RaftNodes(Function<NodeId, Address> ports) {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration BRIEF_TIMEOUT = Duration.ofMillis(100);

  /// The answer of [#read] if nothing was written.
  static final String NOTHING = "-";

  /// The server of this build.
  static RaftProgram program(String... settings) {
    List<String> options = new ArrayList<>();
    for (String each : settings) {
      options.addAll(List.of("--set", each));
    }
    return RaftProgram.ofThisJvm("test", options);
  }

  /// Waits until one of `nodes` claims to be the leader, and returns it.
  NodeId leader(List<NodeId> nodes) {
    return found(
        "one of %s leads".formatted(nodes),
        () ->
            nodes.stream()
                .filter(node -> status(node).filter(NodeStatus::isLeader).isPresent())
                .findFirst());
  }

  /// Writes `value` to the register x, through any of `nodes` that accepts it.
  void write(List<NodeId> nodes, int value) {
    write(nodes, "x", Integer.toString(value));
  }

  void write(List<NodeId> nodes, String key, String value) {
    until(
        "%s is written by one of %s".formatted(key, nodes),
        () -> nodes.stream().anyMatch(node -> isWritten(node, key, value, REQUEST_TIMEOUT)));
  }

  /// Makes one attempt to write to the register x through `node`.
  ///
  /// @return whether the write succeeded
  boolean isWritten(NodeId node, String value) {
    return isWritten(node, "x", value, REQUEST_TIMEOUT);
  }

  /// Attempts a write that may not succeed, with a short timeout.
  void writeBriefly(NodeId node, String value) {
    isWritten(node, "x", value, BRIEF_TIMEOUT);
  }

  private boolean isWritten(NodeId node, String key, String value, Duration timeout) {
    return send(node, "put " + key + " " + value, timeout).isPresent();
  }

  /// Reads the register x from `node`.
  String read(NodeId node) {
    return found(node + " answers", () -> send(node, "get x", REQUEST_TIMEOUT));
  }

  /// Returns the answer of [#read] after a [#write] of `value`.
  static String found(int value) {
    return Integer.toString(value);
  }

  /// Changes the membership to `voters`.
  void change(List<NodeId> from, List<NodeId> voters) {
    String request = "members " + String.join(",", voters.stream().map(NodeId::name).toList());
    until(
        "the cluster is " + voters,
        () ->
            from.stream()
                .anyMatch(node -> send(node, request, Duration.ofSeconds(10)).isPresent()));
  }

  /// Returns the commit index of `node`; -1 if it does not answer.
  long committed(NodeId node) {
    return status(node).map(status -> status.log().committed()).orElse(-1L);
  }

  /// Returns the last index of the snapshot of `node`; -1 if it does not answer.
  long snapshot(NodeId node) {
    return status(node).map(status -> status.log().snapshot()).orElse(-1L);
  }

  /// Returns the voters known to `node`; empty if they are about to change, or it does not answer.
  List<NodeId> voters(NodeId node) {
    return statusField(node, "voters").filter(list -> !list.equals("-")).stream()
        .flatMap(list -> Stream.of(list.split(",", -1)))
        .map(NodeId::new)
        .toList();
  }

  /// Returns the status of `node`.
  Optional<NodeStatus> status(NodeId node) {
    return send(node, "status", REQUEST_TIMEOUT).flatMap(LineStatus::parse);
  }

  /// Returns a field of the status of `node`.
  Optional<String> statusField(NodeId node, String name) {
    return send(node, "status", REQUEST_TIMEOUT).map(reply -> LineStatus.fields(reply).get(name));
  }

  /// Sends a request to `node`, and returns the text after `ok`; empty for any other outcome.
  private Optional<String> send(NodeId node, String request, Duration timeout) {
    try {
      return Optional.of(
          RaftProgram.running("test", "").send(_ -> ports.apply(node), request, timeout));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  static void until(String what, BooleanSupplier condition) {
    found(what, () -> condition.getAsBoolean() ? Optional.of(what) : Optional.empty());
  }

  /// Polls `look` until it returns a value.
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
