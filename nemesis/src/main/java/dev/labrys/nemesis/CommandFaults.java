package dev.labrys.nemesis;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.Timeline;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultPhase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Injects and heals the commands that a system declares. They are not part of the [DesiredState],
/// because running one twice may not be the same as running it once.
///
/// A command has its own lane, so that its node can be killed while it runs. All methods run on the
/// timeline's thread.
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

  static Fault.Phrases phrases(Fault fault) {
    String command = "the command '" + fault.get(FaultOption.NAME) + "'";
    return new Fault.Phrases(
        command + " succeeds on %s", "the harness begins to clean up after " + command + " on %s");
  }

  /// Runs one of the commands that `resolved` selects on its only target.
  void begin(int entry, Fault resolved, TargetResolver random) throws MissedException {
    Runbook.Command command = draw(resolved.get(FaultOption.NAME), random);
    Active next = new Active(entry, resolved.with(FaultOption.NAME, command.declared()), command);
    if (!reconciler.shouldServe(next.node)) {
      throw new MissedException(next.node + " is down, paused or not a member");
    }
    if (active.values().stream().anyMatch(other -> other.fault.equals(next.fault))) {
      throw new MissedException("the same command has not ended yet");
    }
    active.put(entry, next);
    nemesis.report(entry, FaultPhase.BEGINS, next.fault, "");
    command
        .declared()
        .crashMessage()
        .ifPresent(text -> nemesis.record(new Entry.CrashArmed(entry, text)));
    perform(next, command.task(), failure -> afterCommand(next, failure));
  }

  /// Draws one of the commands that `name` selects. It draws a family first, because a family with
  /// many values would otherwise crowd out the others.
  private Runbook.Command draw(Runbook.Declaration name, TargetResolver random)
      throws MissedException {
    Map<String, List<Runbook.Command>> families =
        Runbook.of(cluster).commands().stream()
            .filter(command -> name.selects(command.declared()))
            .collect(
                Collectors.groupingBy(
                    command -> command.declared().family(), TreeMap::new, Collectors.toList()));
    if (families.isEmpty()) {
      throw new MissedException("the system has no command " + name);
    }
    return random.anyOf(random.anyOf(List.copyOf(families.values())));
  }

  private void perform(Active own, Runbook.Task task, Consumer<Optional<Exception>> onDone) {
    timeline.perform(
        "%s on %s".formatted(own.command.declared(), own.node),
        Reconciler.TIMEOUT + timeoutNanos(),
        () -> task.perform(cluster.as(Cluster.Operated.class).access(own.node)),
        onDone);
  }

  private long timeoutNanos() {
    return Runbook.of(cluster).timeout().toNanos();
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
        .anyMatch(own -> (own.isRunning || own.isEnding) && reconciler.shouldServe(own.node));
  }

  private void heal(Active own) {
    own.isEnding = true;
    report(own, FaultPhase.HEALING, Optional.empty());
    undo(own);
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
        own.command.undo().orElse(_ -> {}),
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
    report(own, failure.isPresent() ? FaultPhase.FAILED : FaultPhase.HEALED, failure);
  }

  private void report(Active own, FaultPhase phase, Optional<Exception> failure) {
    nemesis.report(own.entry, phase, own.fault, failure.map(Exception::getMessage).orElse(""));
  }
}
