package dev.labrys.nemesis;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultMissedException;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.TargetResolver;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Injects and heals the commands that a system declares. They are not part of the `DesiredState`,
/// because running one twice may not be the same as running it once.
///
/// A command has its own lane, so that its node can be killed while it runs. On a node that a fault
/// keeps down, it takes the lane of that node instead, so that it runs after the kill and before
/// the restart. All methods run on the timeline's thread.
final class CommandFaults {
  /// The time after an attempt to undo a command, in which a node that was already crashing exits.
  private static final long SETTLE_NANOS = 500_000_000;

  /// The attempts to undo a command that was refused, or whose node does not start.
  private static final int MIN_UNDOS = 3;

  private final Nemesis nemesis;
  private final Cluster cluster;
  private final Timeline timeline;
  private final Reconciler reconciler;
  private final SortedMap<Integer, Active> active = new TreeMap<>();

  /// A command that has begun, and has not been healed.
  private static final class Active {
    private final int entry;
    private final Fault fault;
    private final NodeId node;
    private final Runbook.Command command;

    /// The injection of a fault in Java, which knows how to heal it.
    private Optional<UserFaultInjection> injection = Optional.empty();

    private volatile Optional<Closeable> safeguard = Optional.empty();
    private boolean isNodeHalted;
    private boolean isUndone;
    private boolean isRunning = true;
    private boolean wasRefused;
    private boolean isEnding;
    private int undos;

    /// The time spent on undoing the command while its node should have been serving.
    private long undoingNanos;

    Active(int entry, Fault fault, Runbook.Command command) {
      this.entry = entry;
      this.fault = fault;
      this.node = fault.nodes().first();
      this.command = command;
    }
  }

  CommandFaults(Nemesis nemesis, Cluster cluster, Timeline timeline, Reconciler reconciler) {
    this.nemesis = nemesis;
    this.cluster = cluster;
    this.timeline = timeline;
    this.reconciler = reconciler;
  }

  /// Runs one of the commands that `resolved` selects on its only target.
  void begin(int entry, Fault resolved, TargetResolver random) throws FaultMissedException {
    Runbook.Command command = draw(resolved.get(FaultOption.NAME), random);
    Active next = new Active(entry, resolved.with(FaultOption.NAME, command.declared()), command);
    next.isNodeHalted = !reconciler.shouldServe(next.node);
    // Only a real host can run a command for a node that does not serve.
    if (next.isNodeHalted
        && !(command.task() instanceof Runbook.CommandLine
            && cluster instanceof Cluster.Monitored)) {
      throw new FaultMissedException(next.node + " is down, paused or not a member");
    }
    if (active.values().stream().anyMatch(other -> other.fault.equals(next.fault))) {
      throw new FaultMissedException("the same command has not ended yet");
    }
    active.put(entry, next);
    nemesis.report(entry, FaultPhase.BEGINS, next.fault, "");
    command
        .declared()
        .crashMessage()
        .ifPresent(text -> nemesis.record(new Entry.CrashArmed(entry, text)));
    next.injection =
        command
            .code()
            .map(_ -> new UserFaultInjection(nemesis, cluster, command.declared(), next.node));
    perform(next, node -> inject(next, node), failure -> afterCommand(next, failure));
  }

  private void inject(Active own, Runbook.Access node) throws IOException {
    try {
      own.safeguard =
          cluster instanceof Cluster.Monitored
              ? Optional.of(node.safeguard(own.command))
              : Optional.empty();
    } catch (IOException e) {
      throw new Runbook.RefusedException(e);
    }
    if (own.injection.isPresent()) {
      own.command.code().orElseThrow().inject(own.injection.get());
    } else {
      perform(cluster, own.command.declared(), own.node, () -> own.command.task().perform(node));
    }
  }

  /// Performs a step of a command on a node, and has the cluster keep track of the damage that it
  /// declares.
  static void perform(
      Cluster cluster, Runbook.Declaration declared, NodeId node, Timeline.Work step)
      throws IOException {
    if (declared.damage().isPresent() && cluster instanceof Cluster.Storage storage) {
      storage.damage(node, declared.damage().get(), step);
    } else {
      step.perform();
    }
  }

  /// Draws one of the commands that `name` selects. It draws a family first, because a family with
  /// many values would otherwise crowd out the others.
  private Runbook.Command draw(Runbook.Declaration name, TargetResolver random)
      throws FaultMissedException {
    Map<String, List<Runbook.Command>> families =
        cluster.runbook().commands().stream()
            .filter(command -> name.selects(command.declared()))
            .collect(
                Collectors.groupingBy(
                    command -> command.declared().family(), TreeMap::new, Collectors.toList()));
    if (families.isEmpty()) {
      throw new FaultMissedException("the system has no command " + name);
    }
    return random.anyOf(random.anyOf(List.copyOf(families.values())));
  }

  private void perform(Active own, Runbook.Task task, Consumer<Optional<Exception>> onDone) {
    timeline.perform(
        own.isNodeHalted ? own.node.name() : "%s on %s".formatted(own.command.declared(), own.node),
        Reconciler.TIMEOUT + timeoutNanos() + cluster.constraints().maxRestartDelay().toNanos(),
        () -> task.perform(cluster.access(own.node)),
        onDone);
  }

  private long timeoutNanos() {
    return cluster.runbook().timeout().toNanos();
  }

  private void afterCommand(Active own, Optional<Exception> failure) {
    own.isRunning = false;
    own.wasRefused = failure.filter(Runbook.RefusedException.class::isInstance).isPresent();
    nemesis.record(new Entry.CommandEnded(own.command.declared().family(), failure.isEmpty()));
    report(own, failure.isPresent() ? FaultPhase.MISSED : FaultPhase.IN_FORCE, failure);
    if (own.fault.isEvent()) {
      finish(own, Optional.empty());
    } else if (failure.isPresent() || own.isEnding) {
      heal(own);
    }
  }

  /// Heals a command as soon as it has returned. Returns `false` if there is no such command.
  boolean end(int entry) {
    Active own = active.get(entry);
    if (own != null && !own.isEnding) {
      own.isEnding = true;
      if (!own.isRunning) {
        heal(own);
      }
    }
    return own != null;
  }

  void endAll() {
    List.copyOf(active.keySet()).forEach(this::end);
  }

  /// Returns whether a command is running or being healed, and does not wait for another fault.
  boolean isBusy() {
    return active.values().stream()
        .anyMatch(own ->
            (own.isRunning || own.isEnding)
                && (own.injection.isPresent() || reconciler.shouldServe(own.node)));
  }

  /// Returns whether a command is running on a node that a fault keeps down.
  boolean isRunningOnHaltedNode() {
    return active.values().stream().anyMatch(own -> own.isRunning && own.isNodeHalted);
  }

  /// Returns the commands that have begun, and have not been healed.
  List<Fault> active() {
    return active.values().stream().map(own -> own.fault).toList();
  }

  boolean isInForce() {
    return active.values().stream().anyMatch(own -> !own.isEnding);
  }

  private void heal(Active own) {
    own.isEnding = true;
    report(own, FaultPhase.HEALING, Optional.empty());
    if (own.isNodeHalted || own.injection.isPresent()) {
      // The node may be down because of this very fault, or may need the undo to start.
      perform(own, node -> undo(own, node), _ -> undo(own));
    } else {
      undo(own);
    }
  }

  private static void undo(Active own, Runbook.Access node) throws IOException {
    if (own.injection.isPresent()) {
      own.injection.get().heal();
    } else if (own.command.undo().isPresent() && !own.isUndone) {
      own.command.undo().get().perform(node);
      own.isUndone = own.isNodeHalted;
    }
  }

  /// Undoes a command, and restarts its node if it has exited. Either step may need the other: a
  /// node that is down can't undo anything, and may not start before the undo.
  private void undo(Active own) {
    if (!reconciler.shouldServe(own.node)) {
      later(() -> undo(own));
      return;
    }
    long fromNanos = timeline.nowNanos();
    perform(
        own,
        node -> undo(own, node),
        undone ->
            later(() ->
                reconciler.revive(
                    own.node, started -> afterUndo(own, fromNanos, undone, started))));
  }

  private void afterUndo(
      Active own,
      long fromNanos,
      Optional<Exception> undoFailure,
      Optional<Exception> startFailure) {
    own.undos++;
    own.undoingNanos += timeline.nowNanos() - fromNanos;
    boolean hasRetried = own.undos >= MIN_UNDOS;
    if (undoFailure.isEmpty() || (hasRetried && (own.wasRefused || startFailure.isPresent()))) {
      finish(own, startFailure);
    } else if (hasRetried && own.undoingNanos > timeoutNanos()) {
      finish(own, undoFailure);
    } else {
      undo(own);
    }
  }

  private void later(Runnable task) {
    timeline.at(timeline.nowNanos() + SETTLE_NANOS, task);
  }

  private void finish(Active own, Optional<Exception> failure) {
    active.remove(own.entry);
    if (failure.isEmpty()) {
      // Otherwise, the host undoes the command once more when the run ends.
      own.safeguard.ifPresent(safeguard -> perform(own, _ -> safeguard.close(), _ -> {}));
    }
    report(own, failure.isPresent() ? FaultPhase.FAILED : FaultPhase.HEALED, failure);
  }

  private void report(Active own, FaultPhase phase, Optional<Exception> failure) {
    nemesis.report(own.entry, phase, own.fault, failure.map(Exception::getMessage).orElse(""));
  }
}
