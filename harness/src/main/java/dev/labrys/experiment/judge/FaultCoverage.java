package dev.labrys.experiment.judge;

import dev.labrys.checker.Status;
import dev.labrys.checker.finding.Finding;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.NodeId;
import dev.labrys.experiment.events.RecordedFault;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.Faults;
import dev.labrys.history.History;
import dev.labrys.history.Operation;
import dev.labrys.nemesis.Evidence;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.nemesis.RandomFaults;
import dev.labrys.record.NodeState;
import dev.labrys.record.OperationEffects;
import dev.labrys.report.RunReport;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Uses the [Evidence] in a history to determine whether the faults of a run took effect.
///
/// A correct Raft implementation masks many faults, so no outage is required. It is enough that an
/// impaired link had carried traffic, or that a process was stopped or paused.
final class FaultCoverage {
  private static final String CHECKER = "faults";

  private final Experiment experiment;
  private final History history;
  private final List<RecordedFault> faults;
  private final List<NodeId> nodes;

  /// The time at which each link was first known to have carried traffic.
  private final Map<String, Long> firstTraffic = new HashMap<>();

  /// The last recorded state of each node.
  private final Map<String, Evidence.ProcessState> states = new HashMap<>();

  /// The intervals that each node spent in each state, as a map from start time to end time.
  private final Map<NodeInState, NavigableMap<Long, Long>> intervals = new HashMap<>();

  /// The intervals in which all nodes were down, as a map from start time to end time.
  private final NavigableMap<Long, Long> allDown = new TreeMap<>();

  /// The times at which `crash` faults fired, by node.
  private final Map<String, NavigableSet<Long>> crashes = new HashMap<>();

  private boolean isTrafficObserved;

  private record NodeInState(String node, NodeState state) {}

  /// What is known about the effect of a fault.
  private enum Effect {
    VERIFIED("verified"),
    NONE("no effect"),
    UNOBSERVED("not verified");

    private final String label;

    Effect(String label) {
      this.label = label;
    }
  }

  FaultCoverage(Experiment experiment, History history, RunEvents events) {
    this.experiment = experiment;
    this.history = history;
    this.faults = events.faults().stream().filter(fault -> !fault.isMissed()).toList();
    this.nodes = experiment.cluster().nodeNames();
    Set<String> liveNodes =
        nodes.stream().map(NodeId::name).collect(Collectors.toCollection(HashSet::new));
    for (Evidence evidence : Evidence.of(history)) {
      switch (evidence) {
        case Evidence.Traffic(long time, List<String> links) -> {
          isTrafficObserved = true;
          links.forEach(link -> firstTraffic.putIfAbsent(link, time));
        }
        case Evidence.ProcessState process -> add(process, liveNodes);
        case Evidence.TriggeredCrash(long time, String node) -> crashesOf(node).add(time);
      }
    }
  }

  /// @param liveNodes the nodes that are not known to be down; updated by this method
  private void add(Evidence.ProcessState process, Set<String> liveNodes) {
    long time = process.timeNanos();
    Evidence.ProcessState before = states.put(process.node(), process);
    if (before != null) {
      intervalsOf(before.node(), before.state()).put(before.timeNanos(), time);
    }
    intervalsOf(process.node(), process.state()).put(time, RunReport.NEVER);
    if (process.state() != NodeState.STOPPED) {
      if (liveNodes.isEmpty()) {
        allDown.put(allDown.lastKey(), time);
      }
      liveNodes.add(process.node());
    } else if (liveNodes.remove(process.node()) && liveNodes.isEmpty()) {
      allDown.put(time, RunReport.NEVER);
    }
  }

  private NavigableSet<Long> crashesOf(String node) {
    return crashes.computeIfAbsent(node, _ -> new TreeSet<>());
  }

  private NavigableMap<Long, Long> intervalsOf(String node, NodeState state) {
    return intervals.computeIfAbsent(new NodeInState(node, state), _ -> new TreeMap<>());
  }

  /// Returns the finding, or empty if no faults were requested.
  Optional<Finding> judge() {
    if (!experiment.nemesis().isAny()) {
      return Optional.empty();
    }
    return Optional.of(findWriteDuringTotalOutage().orElseGet(this::coverage));
  }

  /// Finds a write that was acknowledged while all nodes were down. This is inconclusive, because
  /// the history does not show whether the system or its adapter is responsible.
  private Optional<Finding> findWriteDuringTotalOutage() {
    return history.operations().stream()
        .filter(OperationEffects::changedState)
        .filter(this::isDuringTotalOutage)
        .findFirst()
        .map(write ->
            Findings.stated(
                CHECKER,
                Status.INCONCLUSIVE,
                "write acknowledged while all nodes were down",
                ("operation %d (%s) began at %s and was acknowledged while all nodes were down: an"
                        + " adapter or client responded by itself, or the serving nodes are not"
                        + " the processes that Labrys started")
                    .formatted(
                        write.index(), write.function(), Findings.seconds(write.callTime()))));
  }

  private boolean isDuringTotalOutage(Operation operation) {
    Map.Entry<Long, Long> down = allDown.lowerEntry(operation.callTime());
    return down != null && operation.returnTime() < down.getValue();
  }

  private Finding coverage() {
    Map<Effect, Map<String, Integer>> counts = new EnumMap<>(Effect.class);
    for (RecordedFault fault : faults) {
      counts
          .computeIfAbsent(effect(fault), _ -> new TreeMap<>())
          .merge(fault.kind().toString(), 1, Integer::sum);
    }
    boolean isTested = counts.containsKey(Effect.VERIFIED) || counts.containsKey(Effect.UNOBSERVED);
    List<String> parts = new ArrayList<>();
    if (faults.isEmpty()) {
      parts.add("no fault was injected");
    } else if (!isTested) {
      parts.add("no fault hit a link that had carried traffic, or stopped a process");
    }
    counts.forEach((effect, kinds) -> parts.add(effect.label + ": " + list(kinds)));
    List<String> missing = neverInjected();
    if (!missing.isEmpty()) {
      parts.add("requested but never injected: " + String.join(", ", missing));
    }
    return Findings.stated(
        CHECKER,
        isTested ? Status.VALID : Status.VACUOUS,
        "no fault took effect",
        String.join("; ", parts));
  }

  private static String list(Map<String, Integer> kinds) {
    return kinds.entrySet().stream()
        .map(kind -> kind.getValue() + " " + kind.getKey())
        .collect(Collectors.joining(", "));
  }

  private Effect effect(RecordedFault injected) {
    Fault fault = injected.fault();
    if (fault.kind() == FaultKind.CRASH) {
      return fault.nodes().stream()
              .map(node -> crashesOf(node.name()).ceiling(injected.startNanos()))
              .anyMatch(time -> time != null && time <= injected.healedNanos())
          ? Effect.VERIFIED
          : Effect.NONE;
    }
    Set<DirectedLink> links = fault.impairedLinks(nodes);
    if (!links.isEmpty()) {
      return effectOnLinks(links, injected);
    }
    NodeState expectedState = fault.processState();
    if (expectedState == NodeState.RUNNING || states.isEmpty()) {
      return Effect.UNOBSERVED;
    }
    return fault.nodes().stream().anyMatch(node -> wasInState(expectedState, node, injected))
        ? Effect.VERIFIED
        : Effect.NONE;
  }

  private Effect effectOnLinks(Set<DirectedLink> links, RecordedFault fault) {
    if (!isTrafficObserved) {
      return Effect.UNOBSERVED;
    }
    return links.stream()
            .map(link -> firstTraffic.get(link.toString()))
            .anyMatch(time -> time != null && time <= fault.healedNanos())
        ? Effect.VERIFIED
        : Effect.NONE;
  }

  /// Returns whether `node` was in `state` at some time during `fault`.
  private boolean wasInState(NodeState state, NodeId node, RecordedFault fault) {
    Map.Entry<Long, Long> last = intervalsOf(node.name(), state).floorEntry(fault.healedNanos());
    return last != null && last.getValue() > fault.startNanos();
  }

  /// Returns the requested fault kinds or groups that were never injected.
  private List<String> neverInjected() {
    Set<FaultKind> injected = EnumSet.noneOf(FaultKind.class);
    faults.forEach(fault -> injected.add(fault.kind()));
    // A split is recorded as the links that it cuts.
    if (injected.contains(FaultKind.CUT)) {
      injected.add(FaultKind.SPLIT);
    }
    Faults requested = experiment.nemesis().faults();
    Stream<String> missing =
        requested instanceof Faults.Random random
            ? random.kinds().stream()
                .filter(
                    group -> group.faults().stream().map(Fault::kind).noneMatch(injected::contains))
                .map(RandomFaults::name)
            : requested.all().stream()
                .map(Fault::kind)
                .filter(kind -> !injected.contains(kind))
                .map(FaultKind::toString);
    return missing.distinct().toList();
  }
}
