package dev.labrys.experiment.events;

import dev.labrys.checker.finding.Violation;
import dev.labrys.cluster.Hazard;
import dev.labrys.history.Event;
import dev.labrys.history.History;
import dev.labrys.history.Interval;
import dev.labrys.history.Operation;
import dev.labrys.nemesis.AdminAttempt;
import dev.labrys.nemesis.Incident;
import dev.labrys.report.RunReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The events in the history of a run, other than its operations.
///
/// @param origin the start time of the run on the host's monotonic and wall clocks
/// @param exits unexpected exits of nodes
/// @param adminAttempts the failed admin requests, and the successful request that ended each
///   series of failures
/// @param broken the invariant violations observed in node state or logs
/// @param deviations the deviations of the run from its experiment
/// @param stuck the liveness failures observed while no fault was active
/// @param stuckIdle the liveness failures observed while only clients were cut off
/// @param notTolerated the hazards that the system declares it does not tolerate
/// @param remarks remarks for readers of the report
/// @param phases the start of each phase
/// @param samples the observed states of all nodes, in chronological order
/// @param stretches the intervals that each node spent in each state, by node name
/// @param leaderTerms the leaders, in chronological order
/// @param faults the faults, including missed ones, in chronological order
/// @param watched the time until which the host was monitored
/// @param snapshots the number of snapshots that nodes were seen to take or install
/// @param endNanos the time of the last event
public record RunEvents(
    Notes.Note.Origin origin,
    List<Notes.Note.Exited> exits,
    List<AdminAttempt> adminAttempts,
    List<Violation> broken,
    List<String> deviations,
    List<LivenessVerdict.Violated> stuck,
    List<Notes.Note.StuckIdle> stuckIdle,
    List<String> remarks,
    Set<Notes.Flag> flags,
    Set<Hazard> notTolerated,
    Map<Notes.Phase, Long> phases,
    List<StatusSample> samples,
    Map<String, List<RunReport.StateInterval>> stretches,
    List<RunReport.LeaderTerm> leaderTerms,
    List<RecordedFault> faults,
    List<Notes.Note.Stalled> stalls,
    Notes.Note.Watched watched,
    long snapshots,
    long endNanos) {

  /// The state of a node, starting at `nanos`.
  public record StatusSample(long nanos, Notes.Note.Observed seen) {}

  public static RunEvents of(History history) {
    Builder builder = new Builder();
    for (Event event : history.annotations()) {
      builder.endNanos = Math.max(builder.endNanos, event.time());
      if (event instanceof Event.Note note) {
        Notes.read(note, builder);
        AdminAttempt.read(note).ifPresent(builder.adminAttempts::add);
      }
    }
    List<Incident> incidents = Incident.of(history);
    for (Incident incident : incidents) {
      if (incident.phase() == Incident.Phase.HEALED && !incident.detail().isEmpty()) {
        builder.remarks.add(incident.detail());
      }
    }
    for (Operation operation : history.operations()) {
      long end = operation.returnTime();
      builder.endNanos =
          Math.max(builder.endNanos, end == Operation.NEVER_TIME ? operation.callTime() : end);
    }
    return builder.build(RecordedFault.of(incidents));
  }

  /// Returns whether the run finished, as opposed to its process being killed.
  public boolean isComplete() {
    return phases.containsKey(Notes.Phase.OVER);
  }

  /// Returns how the adapter of a simulated system failed, if it did.
  public Optional<String> adapterFailure() {
    return flags.contains(Notes.Flag.ADAPTER_FAILED)
        ? deviations.reversed().stream().findFirst()
        : Optional.empty();
  }

  /// Returns the faults that the nemesis failed to inject or heal.
  public List<RecordedFault> failedFaults() {
    return faults.stream()
        .filter(fault -> fault.outcome() == RunReport.FaultOutcome.FAILED)
        .toList();
  }

  /// Returns the longest recorded host stall, if any.
  public Optional<Notes.Note.Stalled> longestStall() {
    return stalls.stream().max(Comparator.comparingLong(Notes.Note.Stalled::nanos));
  }

  /// Returns the length of the longest stall, even if it was too short to be recorded.
  public long longestStallNanos() {
    return Math.max(
        watched.longestNanos(), longestStall().map(Notes.Note.Stalled::nanos).orElse(0L));
  }

  /// Returns the stalls for the report.
  public RunReport.Stalls reportedStalls() {
    return new RunReport.Stalls(
        longestStallNanos(),
        stalls.stream()
            .filter(stall -> stall.fromNanos() >= 0 && stall.nanos() >= 0)
            .map(stall -> new Interval(stall.fromNanos(), stall.fromNanos() + stall.nanos()))
            .toList());
  }

  /// Accumulates the notes of a history.
  static final class Builder {
    final Map<Notes.Phase, Long> phases = new TreeMap<>();
    private final Map<String, StatusSample> currentSamples = new TreeMap<>();
    private final List<StatusSample> samples = new ArrayList<>();
    private final Map<String, List<RunReport.StateInterval>> stretches = new TreeMap<>();
    private final List<RunReport.LeaderTerm> leaderTerms = new ArrayList<>();

    final List<Notes.Note.Stalled> stalls = new ArrayList<>();
    final List<Notes.Note.Exited> exits = new ArrayList<>();
    private final List<AdminAttempt> adminAttempts = new ArrayList<>();

    final List<Violation> broken = new ArrayList<>();
    final List<String> deviations = new ArrayList<>();
    final List<LivenessVerdict.Violated> stuck = new ArrayList<>();
    final List<Notes.Note.StuckIdle> stuckIdle = new ArrayList<>();
    final List<String> remarks = new ArrayList<>();
    final Set<Hazard> notTolerated = EnumSet.noneOf(Hazard.class);
    final Set<Notes.Flag> flags = EnumSet.noneOf(Notes.Flag.class);
    Notes.Note.Watched watched = new Notes.Note.Watched(0, 0);
    Notes.Note.Origin origin = new Notes.Note.Origin(0, 0);
    long snapshots;
    private long endNanos;

    void observe(long time, Notes.Note.Observed seen) {
      close(seen.node(), time);
      StatusSample sample = new StatusSample(time, seen);
      currentSamples.put(seen.node(), sample);
      samples.add(sample);
    }

    private void close(String node, long time) {
      StatusSample previous = currentSamples.remove(node);
      if (previous == null) {
        return;
      }
      Interval interval = new Interval(previous.nanos(), time);
      Notes.ObservedState state = previous.seen().state();
      stretches
          .computeIfAbsent(node, _ -> new ArrayList<>())
          .add(new RunReport.StateInterval(condition(state), interval));
      if (state == Notes.ObservedState.LEADS) {
        leaderTerms.add(new RunReport.LeaderTerm(node, previous.seen().term(), interval));
      }
    }

    private static RunReport.NodeHealth condition(Notes.ObservedState state) {
      return switch (state) {
        case LEADS, FOLLOWS -> RunReport.NodeHealth.SERVING;
        case SILENT -> RunReport.NodeHealth.UNRESPONSIVE;
        case UNKNOWN -> RunReport.NodeHealth.UNKNOWN;
        case PAUSED -> RunReport.NodeHealth.PAUSED;
        case DOWN -> RunReport.NodeHealth.DOWN;
      };
    }

    private RunEvents build(List<RecordedFault> faults) {
      List.copyOf(currentSamples.keySet()).forEach(node -> close(node, endNanos));
      leaderTerms.sort(Comparator.comparingLong(term -> term.interval().fromNanos()));
      return new RunEvents(
          origin,
          exits,
          adminAttempts,
          broken,
          deviations,
          stuck,
          stuckIdle,
          remarks,
          flags,
          notTolerated,
          phases,
          samples,
          stretches,
          leaderTerms,
          faults,
          stalls,
          watched,
          snapshots,
          endNanos);
    }
  }
}
