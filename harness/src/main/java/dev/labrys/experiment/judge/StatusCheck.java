package dev.labrys.experiment.judge;

import dev.labrys.checker.finding.Violation;
import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.events.RecordedFault;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.experiment.events.RunEvents.StatusSample;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.report.RunReport;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Checks the statuses that nodes report: each term has at most one leader, and a node's term and
/// commit index never decrease.
///
/// Only samples of the same node are compared, because samples of different nodes have no reliable
/// order. A node may lose its commit index on restart, but not its term (Figure 2 of the Raft
/// paper).
final class StatusCheck {
  /// The time within which a node must have persisted a term that it reported.
  private static final long PERSIST_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

  /// The maximum age of a status at the time it is recorded.
  private static final long MAX_SAMPLE_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// The faults after which a node may have lost its term and its vote.
  static final Set<FaultKind> DATA_LOSS =
      EnumSet.of(FaultKind.DAMAGE, FaultKind.WIPE, FaultKind.ROLL_BACK);

  /// The faults that can lose a node's term or prevent it from being persisted. A removed node may
  /// rejoin empty.
  private static final Set<FaultKind> PERSISTENCE_FAULTS =
      EnumSet.of(
          FaultKind.DAMAGE,
          FaultKind.WIPE,
          FaultKind.ROLL_BACK,
          FaultKind.REMOVE,
          FaultKind.DISK_FULL,
          FaultKind.DISK_STALL,
          FaultKind.DISK_READ_ONLY,
          FaultKind.DISK_ERROR,
          FaultKind.DISK_SLOW);

  /// The faults that stop a node's process.
  private static final Set<FaultKind> PROCESS_STOPPING_FAULTS =
      EnumSet.of(
          FaultKind.DAMAGE,
          FaultKind.WIPE,
          FaultKind.ROLL_BACK,
          FaultKind.REMOVE,
          FaultKind.KILL,
          FaultKind.CRASH,
          FaultKind.STOP,
          FaultKind.POWER_LOSS);

  /// A sentinel that precedes all recorded samples.
  private static final StatusSample INITIAL =
      new StatusSample(0, new Notes.Note.Observed("", Notes.ObservedState.FOLLOWS, 0, -1));

  private final RunEvents events;
  private final Map<Invariant, Violation> violations = new EnumMap<>(Invariant.class);

  StatusCheck(RunEvents events) {
    this.events = events;
  }

  /// Returns the first violation of each invariant.
  List<Violation> violations() {
    checkLeaders();
    events.samples().stream()
        .collect(
            Collectors.groupingBy(
                sample -> sample.seen().node(), TreeMap::new, Collectors.toList()))
        .forEach(this::checkNode);
    return List.copyOf(violations.values());
  }

  private void recordViolation(
      Invariant invariant, List<String> nodes, long nanos, String evidence) {
    violations.merge(
        invariant,
        new Violation(invariant.title(), Violation.Kind.INVARIANT, nodes, nanos, evidence),
        (first, next) -> next.timeNanos() < first.timeNanos() ? next : first);
  }

  private void checkLeaders() {
    Map<Long, RunReport.LeaderTerm> first = new HashMap<>();
    for (RunReport.LeaderTerm leaderTerm : events.leaderTerms()) {
      RunReport.LeaderTerm other = first.putIfAbsent(leaderTerm.term(), leaderTerm);
      if (other != null
          && !other.node().equals(leaderTerm.node())
          && !isAffected(DATA_LOSS, "", 0, leaderTerm.interval().fromNanos())) {
        recordViolation(
            Invariant.ELECTION_SAFETY,
            List.of(leaderTerm.node(), other.node()),
            leaderTerm.interval().fromNanos(),
            "%s and %s both claimed to lead term %d: %s from %s, %s from %s"
                .formatted(
                    other.node(),
                    leaderTerm.node(),
                    leaderTerm.term(),
                    other.node(),
                    Findings.seconds(other.interval().fromNanos()),
                    leaderTerm.node(),
                    Findings.seconds(leaderTerm.interval().fromNanos())));
      }
    }
  }

  private void checkNode(String node, List<StatusSample> samples) {
    StatusSample last = INITIAL;
    StatusSample persisted = INITIAL;
    boolean wasDown = false;
    for (int i = 0; i < samples.size(); i++) {
      StatusSample current = samples.get(i);
      wasDown |= current.seen().state() == Notes.ObservedState.DOWN;
      if (!current.seen().hasStatus()) {
        continue;
      }
      if (hasLowerTerm(current, last) || hasLowerTerm(current, persisted)) {
        boolean hasRestarted = wasDown || mayHaveRestarted(node, last.nanos(), current.nanos());
        compare(hasRestarted ? persisted : last, current, hasRestarted);
        persisted = INITIAL;
      }
      last = current;
      wasDown = false;
      long end = i + 1 < samples.size() ? samples.get(i + 1).nanos() : events.endNanos();
      if (end - current.nanos() >= PERSIST_TIMEOUT_NANOS) {
        persisted = current;
      }
    }
  }

  private static boolean hasLowerTerm(StatusSample current, StatusSample before) {
    return current.seen().term() < before.seen().term() || hasLowerCommitIndex(current, before);
  }

  private static boolean hasLowerCommitIndex(StatusSample current, StatusSample before) {
    return current.seen().committed() >= 0
        && current.seen().committed() < before.seen().committed();
  }

  private void compare(StatusSample before, StatusSample current, boolean hasRestarted) {
    String node = current.seen().node();
    String when = Findings.seconds(current.nanos());
    if (current.seen().term() < before.seen().term()) {
      if (!hasRestarted || !isAffected(PERSISTENCE_FAULTS, node, before.nanos(), current.nanos())) {
        recordViolation(
            Invariant.MONOTONE_TERM,
            List.of(node),
            current.nanos(),
            "%s went back from term %d to term %d, %s after the start%s"
                .formatted(
                    node,
                    before.seen().term(),
                    current.seen().term(),
                    when,
                    hasRestarted ? ", following a restart" : ""));
      }
    } else if (!hasRestarted && hasLowerCommitIndex(current, before)) {
      recordViolation(
          Invariant.MONOTONE_COMMIT_INDEX,
          List.of(node),
          current.nanos(),
          "%s reported commit index %d, and then, %s after the start, commit index %d"
              .formatted(node, before.seen().committed(), when, current.seen().committed()));
    }
  }

  private boolean mayHaveRestarted(String node, long fromNanos, long toNanos) {
    return isAffected(PROCESS_STOPPING_FAULTS, node, fromNanos - MAX_SAMPLE_AGE_NANOS, toNanos)
        || events.exits().stream()
            .anyMatch(exit ->
                exit.node().equals(node)
                    && exit.nanos() >= fromNanos - MAX_SAMPLE_AGE_NANOS
                    && exit.nanos() <= toNanos);
  }

  /// Returns whether a fault of one of the given kinds affected a node during an interval.
  ///
  /// @param node the node, or an empty string for any node
  private boolean isAffected(Set<FaultKind> kinds, String node, long fromNanos, long toNanos) {
    return events.faults().stream()
        .filter(RecordedFault::wasStarted)
        .filter(fault -> fault.startNanos() <= toNanos && fault.healedNanos() >= fromNanos)
        .anyMatch(fault -> kinds.contains(fault.kind()) && (node.isEmpty() || fault.targets(node)));
  }
}
