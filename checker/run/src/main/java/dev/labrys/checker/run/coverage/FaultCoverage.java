package dev.labrys.checker.run.coverage;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.crash.CrashCheck;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.Resource;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Determines whether the faults of a run took effect.
///
/// A correct Raft implementation masks many faults, so no outage is required. It is enough that an
/// impaired link had carried traffic, that a process was stopped or paused, or that a file was
/// changed.
public final class FaultCoverage {
  static final String CHECKER = "faults";

  private final RunEvents events;
  private final List<RecordedFault> faults;

  /// The links that had carried traffic, by the time of each change of the network.
  private final NavigableMap<Long, Set<String>> traffic = new TreeMap<>();

  /// The last recorded state of each node.
  private final Map<String, Timed<Entry.ProcessChanged>> states = new HashMap<>();

  /// The intervals that each node spent in each state, as a map from start time to end time.
  private final Map<NodeInState, NavigableMap<Long, Long>> intervals = new HashMap<>();

  /// Whether the data directories were measured, and none ever had any data.
  private final boolean areDataDirectoriesEmpty;

  private record NodeInState(String node, NodeState state) {}

  /// What is known about the effect of a fault.
  private enum Effect {
    VERIFIED("verified"),
    NONE("no effect"),
    UNDAMAGED("changed no file"),
    NO_DATA("no effect, because the nodes keep no data in {data}"),
    KILLED("killed, because the node did not shut down in time"),
    UNCONFIRMED("ended before it was confirmed"),
    UNOBSERVED("not verified");

    private final String label;

    Effect(String label) {
      this.label = label;
    }
  }

  FaultCoverage(RunEvents events) {
    this.events = events;
    this.faults = events.faults().stream().filter(RecordedFault::wasInjected).toList();
    for (Timed<Entry.LinksUsed> used : events.all(Entry.LinksUsed.class)) {
      traffic.computeIfAbsent(used.nanos(), _ -> new HashSet<>()).addAll(used.entry().links());
    }
    events.all(Entry.ProcessChanged.class).forEach(this::add);
    this.areDataDirectoriesEmpty =
        events.entries(Entry.ResourcesUsed.class).stream()
                .mapToLong(used -> used.amounts().getOrDefault(Resource.DISK, -1L))
                .max()
                .orElse(-1)
            == 0;
  }

  /// Returns the required faults of which none has taken effect so far, as far as that can be
  /// observed.
  public static List<String> missing(RunEvents events) {
    return new FaultCoverage(events).missing();
  }

  /// Returns whether a fault on a link between two nodes counts as tested.
  public static boolean countsFaultBetweenNodes(RunEvents events) {
    FaultCoverage coverage = new FaultCoverage(events);
    return coverage.betweenNodes().anyMatch(coverage::counts);
  }

  /// Returns the faults on links between two nodes.
  Stream<RecordedFault> betweenNodes() {
    return faults.stream()
        .filter(fault ->
            fault.fault().links().stream()
                .anyMatch(link -> events.setup().nodes().containsAll(List.of(link.split(">", 2)))));
  }

  boolean counts(RecordedFault fault) {
    return effect(fault) == Effect.VERIFIED || effect(fault) == Effect.UNOBSERVED;
  }

  private List<String> missing() {
    List<String> missing = new ArrayList<>(neverInjected(this::counts));
    missing.retainAll(
        events.entries(Entry.FaultsRequired.class).stream()
            .flatMap(required -> required.names().stream())
            .toList());
    return missing;
  }

  private void add(Timed<Entry.ProcessChanged> change) {
    long time = change.nanos();
    Entry.ProcessChanged process = change.entry();
    Timed<Entry.ProcessChanged> before = states.put(process.node(), change);
    if (before != null) {
      intervalsOf(process.node(), before.entry().state()).put(before.nanos(), time);
    }
    intervalsOf(process.node(), process.state()).put(time, RecordedFault.NEVER);
  }

  private NavigableMap<Long, Long> intervalsOf(String node, NodeState state) {
    return intervals.computeIfAbsent(new NodeInState(node, state), _ -> new TreeMap<>());
  }

  CheckResult check() {
    Map<Effect, Map<String, Integer>> counts = new EnumMap<>(Effect.class);
    for (RecordedFault fault : faults) {
      counts
          .computeIfAbsent(effect(fault), _ -> new TreeMap<>())
          .merge(fault.fault().kind(), 1, Integer::sum);
    }
    boolean isTested = faults.stream().anyMatch(this::counts);
    List<String> parts = new ArrayList<>();
    if (faults.isEmpty()) {
      parts.add("no fault was injected");
    } else if (!isTested) {
      parts.add("no fault had its intended effect");
    }
    counts.forEach((effect, kinds) -> parts.add(effect.label + ": " + list(kinds)));
    List<String> missing = neverInjected(_ -> true);
    if (!missing.isEmpty()) {
      parts.add("requested but never injected: " + String.join(", ", missing));
      events.faults().reversed().stream()
          .filter(fault ->
              fault.isMissed() && !fault.wasStarted() && missing.contains(fault.fault().kind()))
          .findFirst()
          .ifPresent(
              fault -> parts.add("%s was skipped: %s".formatted(fault.fault(), fault.reason())));
    }
    events.faults().stream()
        .filter(
            fault -> fault.has(FaultEffect.RUNS_COMMAND) && fault.isMissed() && fault.wasStarted())
        .findFirst()
        .ifPresent(fault ->
            parts.add(
                "the first command that failed: %s: %s"
                    .formatted(fault.fault(), CrashCheck.toSingleLine(fault.reason()))));
    List<String> untested = missing();
    if (isTested && !untested.isEmpty()) {
      parts.addFirst("not tested: " + String.join(", ", untested));
    }
    String reason = String.join("; ", parts);
    if (!isTested || !untested.isEmpty()) {
      return new CheckResult.StatusOnly(
          CHECKER,
          Status.VACUOUS,
          isTested ? "a requested fault is missing" : "no fault took effect",
          reason);
    }
    return counts.containsKey(Effect.VERIFIED)
        ? new CheckResult.StatusOnly(CHECKER, Status.VALID, reason)
        : CheckResult.StatusOnly.unchecked(CHECKER, reason);
  }

  private static String list(Map<String, Integer> kinds) {
    return kinds.entrySet().stream()
        .map(kind -> kind.getValue() + " " + kind.getKey())
        .collect(Collectors.joining(", "));
  }

  private Effect effect(RecordedFault fault) {
    if (fault.isMissed()) {
      return Effect.UNCONFIRMED;
    }
    List<String> nodes = fault.fault().nodes();
    if (fault.has(FaultEffect.STOPS_PROCESS)
        && !fault.has(FaultEffect.CHANGES_VERSION)
        && nodes.stream().allMatch(node -> wasKilled(node, fault))) {
      return Effect.KILLED;
    }
    if (events.hasLeftFilesIntact(fault)) {
      return Effect.UNDAMAGED;
    }
    if (fault.has(
            FaultEffect.LOSES_UNSYNCED_DATA, FaultEffect.FAILS_WRITES, FaultEffect.DELAYS_WRITES)
        && areDataDirectoriesEmpty) {
      return Effect.NO_DATA;
    }

    if (fault.has(FaultEffect.MAY_RESTART_PROCESS)) {
      return verifiedIf(nodes.stream().anyMatch(node -> events.hasFired(fault, node)));
    }
    if (fault.has(FaultEffect.MAY_CRASH)) {
      return verifiedIf(CrashCheck.hasCausedExit(events, fault));
    }
    if (!fault.fault().links().isEmpty()) {
      return effectOnLinks(fault);
    }
    if (states.isEmpty() || !fault.has(FaultEffect.STOPS_PROCESS, FaultEffect.PAUSES_PROCESS)) {
      return tracedEffect(fault);
    }
    NodeState expected =
        fault.has(FaultEffect.STOPS_PROCESS) ? NodeState.STOPPED : NodeState.PAUSED;
    return verifiedIf(nodes.stream().anyMatch(node -> wasInState(expected, node, fault)));
  }

  private boolean wasKilled(String node, RecordedFault stop) {
    return events.all(Entry.StopTimedOut.class).stream()
        .anyMatch(kill ->
            kill.entry().node().equals(node)
                && stop.startNanos() <= kill.nanos()
                && kill.nanos() <= stop.activeNanos());
  }

  /// Returns what the tracers of its nodes have seen of a fault, if it had any.
  private Effect tracedEffect(RecordedFault fault) {
    return events.all(Entry.TracedFaultEnded.class).stream()
        .filter(end ->
            fault.targets(end.entry().node())
                && fault.healingNanos() <= end.nanos()
                && end.nanos() <= fault.healedNanos())
        .map(end -> end.entry().wasNoticed())
        .reduce(Boolean::logicalOr)
        .map(FaultCoverage::verifiedIf)
        .orElse(Effect.UNOBSERVED);
  }

  private Effect effectOnLinks(RecordedFault fault) {
    // Traffic is recorded at the next change of the network.
    Long reportNanos = traffic.ceilingKey(fault.healingNanos());
    long endNanos =
        reportNanos == null ? RecordedFault.NEVER : Math.max(reportNanos, fault.healedNanos());
    boolean isUsed =
        traffic.subMap(fault.startNanos(), false, endNanos, true).values().stream()
            .anyMatch(links -> !Collections.disjoint(links, fault.fault().links()));
    return isUsed || reportNanos != null ? verifiedIf(isUsed) : Effect.UNOBSERVED;
  }

  private static Effect verifiedIf(boolean isVerified) {
    return isVerified ? Effect.VERIFIED : Effect.NONE;
  }

  /// Returns whether `node` was in `state` at some time during `fault`.
  private boolean wasInState(NodeState state, String node, RecordedFault fault) {
    Map.Entry<Long, Long> last = intervalsOf(node, state).floorEntry(fault.healedNanos());
    return last != null && last.getValue() > fault.startNanos();
  }

  /// Returns the requested faults or groups of faults that were never injected.
  private List<String> neverInjected(Predicate<RecordedFault> counts) {
    Set<String> injected =
        Stream.concat(
                faults.stream().filter(counts).map(fault -> fault.fault().kind()),
                events.entries(Entry.CommandEnded.class).stream()
                    .filter(Entry.CommandEnded::hasSucceeded)
                    .map(command -> Entry.CommandEnded.faultName(command.family())))
            .collect(Collectors.toSet());
    return events.setup().requestedFaults().entrySet().stream()
        .filter(requested -> Collections.disjoint(requested.getValue(), injected))
        .map(Map.Entry::getKey)
        .toList();
  }
}
