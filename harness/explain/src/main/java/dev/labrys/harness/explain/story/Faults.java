package dev.labrys.harness.explain.story;

import dev.labrys.harness.explain.story.Fact.FaultChange.Effect;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.FaultOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/// Converts the faults of a run to [Fact]s.
final class Faults {
  /// How long an injection may take and still count as one step for all its nodes.
  static final long MAX_INJECTION_NANOS = 1_000_000_000;

  private final RunEvents events;
  private final Map<RecordedFault, Fault> faults = new LinkedHashMap<>();

  Faults(RunEvents events) {
    this.events = events;
    // A skipped fault may still have had an effect if its injection had started.
    events.faults().stream()
        .filter(fault -> !fault.isMissed() || fault.healingNanos() != RecordedFault.NEVER)
        .forEach(fault -> faults.put(fault, Fault.of(fault)));
  }

  /// Returns the beginnings and ends of faults up to a time, except for the [#adversary] and
  /// triggered crashes, which act later.
  ///
  /// @param newNodes those that are not initial voters
  List<Fact.FaultChange> changes(long endNanos, Set<String> newNodes) {
    List<Fact.FaultChange> changes = new ArrayList<>();
    faults.forEach((recorded, fault) -> {
      if (recorded.has(FaultEffect.MAY_RESTART_PROCESS) || fault.kind() == FaultKind.ADVERSARY) {
        return;
      }
      boolean isJoin =
          fault.kind() == FaultKind.REMOVE
              && recorded.startNanos() == 0
              && newNodes.containsAll(recorded.fault().nodes());
      long start =
          isJoin || recorded.activeNanos() == RecordedFault.NEVER
              ? recorded.startNanos()
              : recorded.activeNanos();
      // Healing may have been requested while a slow injection was still in progress.
      long end =
          Math.max(start + (recorded.healingNanos() < start ? 1 : 0), recorded.healingNanos());
      boolean ends = end <= endNanos && !fault.isEvent() && !fault.has(FaultEffect.RETIRES_NODE);
      long lastNanos = end == recorded.healingNanos() ? end : recorded.healedNanos();
      boolean hasKnownEnd =
          ends && lastNanos <= endNanos && recorded.outcome() != RecordedFault.Outcome.FAILED;
      if (start <= endNanos) {
        changes.add(
            new Fact.FaultChange(
                recorded,
                fault,
                false,
                start,
                isJoin ? Effect.JOINING : effect(recorded, false, start),
                hasKnownEnd ? OptionalLong.of(lastNanos) : OptionalLong.empty()));
      }
      if (ends) {
        changes.add(
            new Fact.FaultChange(
                recorded,
                fault,
                true,
                end,
                isJoin ? Effect.JOINING : effect(recorded, true, end),
                OptionalLong.empty()));
      }
    });
    return changes;
  }

  private Effect effect(RecordedFault fault, boolean isHealing, long nanos) {
    if (events.hasLeftFilesIntact(fault)) {
      return Effect.NONE;
    }
    if (isStaggered(fault) && (!isHealing || fault.healingNanos() < fault.activeNanos())) {
      return Effect.STAGGERED;
    }
    return faults.keySet().stream()
            .filter(other ->
                other.id() != fault.id()
                    && other.wasStarted()
                    && !other.has(FaultEffect.INSTANTANEOUS))
            .filter(other -> other.startNanos() < nanos && nanos < other.healingNanos())
            .anyMatch(other -> masks(other, fault, isHealing))
        ? Effect.MASKED
        : Effect.USUAL;
  }

  /// Each node first completes its earlier actions, such as a slow start.
  private static boolean isStaggered(RecordedFault fault) {
    return fault.has(FaultEffect.STOPS_PROCESS, FaultEffect.PAUSES_PROCESS)
        && fault.fault().nodes().size() > 1
        && fault.activeNanos() != RecordedFault.NEVER
        && fault.activeNanos() - fault.startNanos() > MAX_INJECTION_NANOS;
  }

  /// A node that is down is not killed, paused or restarted, and a link does not recover while it
  /// has another fault.
  private static boolean masks(RecordedFault other, RecordedFault own, boolean isHealing) {
    boolean sharesNode = !Collections.disjoint(own.fault().nodes(), other.fault().nodes());
    boolean isDown =
        other.has(FaultEffect.STOPS_PROCESS)
            && own.has(FaultEffect.STOPS_PROCESS, FaultEffect.PAUSES_PROCESS);
    return isHealing
        ? (sharesNode && (isDown || own.fault().kind().equals(other.fault().kind())))
            || !Collections.disjoint(own.fault().links(), other.fault().links())
        : isDown && sharesNode && (onlyStopsProcess(own) || own.has(FaultEffect.PAUSES_PROCESS));
  }

  /// Returns whether a crash and a restart tell all that a fault does, unlike one that changes
  /// files.
  static boolean onlyStopsProcess(RecordedFault fault) {
    return fault.has(FaultEffect.STOPS_PROCESS)
        && !fault.has(
            FaultEffect.CORRUPTS_DATA, FaultEffect.LOSES_DURABLE_DATA, FaultEffect.CHANGES_VERSION);
  }

  /// Returns whether any fault, or an error of an adapter, was injected by `nanos`.
  boolean hasBegunBy(long nanos) {
    return faults.keySet().stream().anyMatch(fault -> fault.startNanos() <= nanos)
        || events.all(Entry.ErrorInjected.class).stream().anyMatch(error -> error.nanos() <= nanos);
  }

  /// Returns all tactics that began before `nanos`.
  Optional<Fact> adversary(long nanos) {
    List<RecordedFault> used =
        faults.keySet().stream()
            .filter(fault -> fault.overlaps(0, nanos) && typed(fault).kind() == FaultKind.ADVERSARY)
            .toList();
    long end = used.stream().mapToLong(RecordedFault::healingNanos).max().orElse(0);
    return used.stream()
        .findFirst()
        .map(first ->
            new Fact.Adversary(
                first.startNanos(),
                Math.min(nanos, end),
                used.stream()
                    .map(fault -> typed(fault).get(FaultOption.TACTIC))
                    .distinct()
                    .toList()));
  }

  /// Returns why the harness has stopped a node.
  Fact.Stop.Cause causeOfStop(String node, long nanos) {
    List<RecordedFault> candidates = stopping(node, nanos).toList();
    if (candidates.isEmpty()) {
      List<RecordedFault> active =
          faults.keySet().stream()
              .filter(fault -> fault.targets(node) && fault.overlaps(nanos, nanos))
              .toList();
      if (active.stream().map(this::typed).anyMatch(Fault::failsWritesAtOnce)) {
        return Fact.Stop.Cause.FAILING_WRITES;
      }
      candidates =
          active.stream().filter(fault -> fault.has(FaultEffect.MAY_RESTART_PROCESS)).toList();
    }
    long powerLosses =
        candidates.stream().filter(fault -> fault.has(FaultEffect.LOSES_UNSYNCED_DATA)).count();
    if (events
            .all(Entry.Damaged.class)
            .contains(new Timed<>(nanos, new Entry.Damaged(node, FaultEffect.LOSES_UNSYNCED_DATA)))
        || (powerLosses > 0 && powerLosses == candidates.size())) {
      return Fact.Stop.Cause.POWER_LOSS;
    }
    return powerLosses == 0 && !candidates.isEmpty()
        ? Fact.Stop.Cause.KILL
        : Fact.Stop.Cause.AMBIGUOUS;
  }

  /// Returns the faults that stop a node at exactly this time.
  Stream<RecordedFault> stopping(String node, long nanos) {
    return faults.keySet().stream()
        .filter(fault ->
            fault.has(FaultEffect.STOPS_PROCESS)
                && fault.targets(node)
                && fault.startNanos() == nanos);
  }

  private Fault typed(RecordedFault fault) {
    return Objects.requireNonNull(faults.get(fault));
  }
}
