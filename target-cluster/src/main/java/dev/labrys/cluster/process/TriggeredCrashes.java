package dev.labrys.cluster.process;

import dev.labrys.cluster.CrashTrigger;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.machine.NodeConditionInjector;
import dev.labrys.cluster.machine.PreparedHostAction;
import dev.labrys.history.record.NodeState;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Crashes a node while a proxy holds a message that it has just sent, and restarts it. The message
/// is then delivered, although the node may not have stored what it claims.
///
/// A crash and the other actions on its node exclude each other.
final class TriggeredCrashes {
  private static final long MILLION = 1_000_000;

  private final ProcessCluster cluster;
  private final NodeConditionInjector machine;
  private final Map<NodeId, Slot> slots = new ConcurrentHashMap<>();
  private volatile Consumer<NodeId> listener = _ -> {};

  /// The trigger of one node. Its fields are guarded by the lock.
  private static final class Slot {
    /// The lock of the node. It is a semaphore, because one thread begins a crash and another
    /// finishes it.
    private final Semaphore lock = new Semaphore(1);

    private Optional<CrashTrigger> trigger = Optional.empty();

    /// The sum of the trigger's chances so far. Real messages are timed randomly enough.
    private long chances;

    private boolean hasFired;

    /// Present while the trigger can fire: it has not fired yet, and the node is running.
    private Optional<PreparedHostAction> tripwire = Optional.empty();

    private @Nullable IOException failure;
  }

  TriggeredCrashes(ProcessCluster cluster, NodeConditionInjector machine) {
    this.cluster = cluster;
    this.machine = machine;
  }

  void listen(Consumer<NodeId> onCrash) {
    listener = onCrash;
  }

  private Slot slot(NodeId node) {
    return slots.computeIfAbsent(node, _ -> new Slot());
  }

  /// Waits for a crash in progress, and prevents others until the result is closed.
  Closeable lock(NodeId node) throws IOException {
    Slot slot = slot(node);
    slot.lock.acquireUninterruptibly();
    try {
      // The caller may restart the node, or unmount its disk.
      disarm(slot);
    } catch (IOException e) {
      slot.failure = e;
    }
    return () -> {
      try {
        arm(node, slot);
      } finally {
        slot.lock.release();
      }
    };
  }

  private void arm(NodeId node, Slot slot) throws IOException {
    NodeProcess process = cluster.node(node);
    OptionalLong pid = process.hostPid();
    if (slot.trigger.isPresent()
        && !slot.hasFired
        && pid.isPresent()
        && process.state() == NodeState.RUNNING) {
      slot.tripwire =
          Optional.of(
              slot.trigger.get().loss() == CrashTrigger.Loss.POWER_LOSS
                  ? machine.preparePowerCut(node, pid.getAsLong())
                  : process.prepareSuspension());
    }
  }

  private static void disarm(Slot slot) throws IOException {
    Optional<PreparedHostAction> armed = slot.tripwire;
    slot.tripwire = Optional.empty();
    if (armed.isPresent()) {
      armed.get().close();
    }
  }

  /// Sets or removes the trigger of a node whose [#lock] the caller holds. Setting the same trigger
  /// again does not make it fire twice.
  ///
  /// @throws IOException if the last crash could not be injected
  void set(NodeId node, Optional<CrashTrigger> trigger) throws IOException {
    Slot slot = slot(node);
    if (!slot.trigger.equals(trigger)) {

      slot.trigger = trigger;
      slot.chances = 0;
      slot.hasFired = false;
    }
    IOException failure = slot.failure;
    slot.failure = null;
    if (failure != null) {
      throw failure;
    }
  }

  /// Called by a proxy before it forwards data.
  void onData(DirectedLink link) {
    if (link.from() instanceof Party.Member(NodeId node) && slots.containsKey(node)) {
      Slot slot = slot(node);
      if (slot.lock.tryAcquire() && !fire(node, slot, link.to() instanceof Party.Clients)) {
        slot.lock.release();
      }
    }
  }

  /// Returns whether a crash has begun, which releases the lock when it has finished.
  private boolean fire(NodeId node, Slot slot, boolean isReply) {
    CrashTrigger trigger = slot.trigger.orElse(null);
    if (trigger == null
        || slot.tripwire.isEmpty()
        || isReply != (trigger.after() == CrashTrigger.After.REPLY)) {
      return false;
    }
    slot.chances += trigger.chanceMillionths();
    if (slot.chances < MILLION || cluster.state(node) != NodeState.RUNNING) {
      return false;
    }
    try {
      // The proxies wait meanwhile, so everything else is left to another thread.
      slot.tripwire.get().fire();
    } catch (IOException e) {
      slot.failure = e;
    }
    slot.hasFired = true;
    Thread.ofPlatform().name("crash-" + node).start(() -> finish(node, slot, trigger.loss()));
    return true;
  }

  private void finish(NodeId node, Slot slot, CrashTrigger.Loss loss) {
    try {
      listener.accept(node);
      disarm(slot);
      cluster.perform(
          loss == CrashTrigger.Loss.POWER_LOSS ? NodeAction.CUT_POWER : NodeAction.KILL, node);
      cluster.perform(NodeAction.START, node);
    } catch (IOException e) {
      slot.failure = e;
    } finally {
      slot.lock.release();
    }
  }
}
