package dev.labrys.simulator.server;

import dev.labrys.history.record.NodeStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// The status of one process, for all who ask. A recent answer is reused, because a plan that waits
/// for a leader asks every few milliseconds. Only one request is pending at a time, so that no
/// caller sees an older status after a newer one.
final class StatusCache {
  private final Fibers fibers;
  private final Duration lifetime;
  private final Function<Duration, Optional<NodeStatus>> request;
  private final Consumer<NodeStatus> onRoleChange;
  private CompletableFuture<Boolean> pending = CompletableFuture.completedFuture(true);
  private Optional<NodeStatus> latest = Optional.empty();
  private Optional<NodeStatus> announced = Optional.empty();
  private long expiryNanos = Long.MIN_VALUE;

  /// @param request asks the process, within a timeout
  /// @param onRoleChange receives the first status, and each with another role or term, before the
  ///   caller does
  StatusCache(
      Fibers fibers,
      Duration lifetime,
      Function<Duration, Optional<NodeStatus>> request,
      Consumer<NodeStatus> onRoleChange) {
    this.fibers = fibers;
    this.lifetime = lifetime;
    this.request = request;
    this.onRoleChange = onRoleChange;
  }

  Optional<NodeStatus> get(Duration timeout) {
    if (!pending.isDone()) {
      return fibers.await(pending, fibers.nanos() + timeout.toNanos()) ? latest : Optional.empty();
    }
    if (fibers.nanos() >= expiryNanos) {
      pending = new CompletableFuture<>();
      try {
        latest = request.apply(timeout);
        expiryNanos = fibers.nanos() + lifetime.toNanos();
      } finally {
        pending.complete(true);
      }
      if (latest.filter(this::hasNewRole).isPresent()) {
        announced = latest;
        latest.ifPresent(onRoleChange);
      }
    }
    return latest;
  }

  private boolean hasNewRole(NodeStatus status) {
    return announced
        .filter(before -> before.term() == status.term() && before.isLeader() == status.isLeader())
        .isEmpty();
  }
}
