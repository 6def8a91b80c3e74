package dev.labrys.nemesis.plan;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.fault.DesiredState;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultMissedException;
import dev.labrys.nemesis.fault.TargetResolver;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A selection of faults, split into those that a deployment supports on this machine and those
/// that it does not.
///
/// @param faults the supported faults, in order
public record FaultFeasibility(List<RandomFaults> faults, List<Unsupported> unsupported) {

  /// An unsupported fault.
  ///
  /// @param name the name of the selection or the fault
  public record Unsupported(String name, String reason) {
    @Override
    public String toString() {
      return name + ": " + reason;
    }
  }

  public FaultFeasibility {
    faults = List.copyOf(faults);
    unsupported = List.copyOf(unsupported);
  }

  /// Splits `faults` by whether `capabilities` support them.
  public static FaultFeasibility of(List<RandomFaults> faults, Capabilities capabilities) {
    return new FaultFeasibility(faults, List.of())
        .filter(
            fault -> fault.needs().stream().allMatch(capabilities::has),
            all ->
                unsupported(all, capabilities).stream()
                    .map(Unsupported::reason)
                    .distinct()
                    .collect(Collectors.joining("; ")));
  }

  /// Returns these faults without those that `system` does not tolerate.
  public FaultFeasibility toleratedBy(String system, Predicate<Fault> isTolerated) {
    return filter(isTolerated, _ -> system + " does not tolerate it");
  }

  /// Returns these faults without those that would take the majority of `nodes` by themselves. A
  /// selection counts as unsupported only if none of its faults is left.
  public FaultFeasibility sparingMajority(List<NodeId> nodes, String reason) {
    FaultFeasibility sparing = filter(fault -> sparesMajority(fault, nodes), _ -> reason);
    List<Unsupported> excluded = new ArrayList<>(unsupported);
    faults.stream()
        .filter(kind -> kind.faults().stream().noneMatch(fault -> sparesMajority(fault, nodes)))
        .forEach(kind -> excluded.add(new Unsupported(kind.name(), reason)));
    return new FaultFeasibility(sparing.faults, excluded);
  }

  /// Returns whether a fault leaves a majority, by trying it on some nodes. A target within a role
  /// or a group is known only when the fault begins.
  public static boolean sparesMajority(Fault fault, List<NodeId> nodes) {
    try {
      Fault resolved =
          new TargetResolver(nodes, new Seed(0).stream("trial"))
              .resolve(fault, Optional.of(nodes.getFirst()));
      return !resolved.kind().changesState()
          || DesiredState.of(nodes, List.of(resolved)).untouched(nodes) > nodes.size() / 2;
    } catch (FaultMissedException _) {
      return true;
    }
  }

  /// @param reason explains why a selection is not kept in full, given all its faults
  private FaultFeasibility filter(Predicate<Fault> isKept, Function<List<Fault>, String> reason) {
    List<RandomFaults> kept = new ArrayList<>();
    List<Unsupported> excluded = new ArrayList<>(unsupported);
    for (RandomFaults selection : faults) {
      List<Fault> subset = selection.faults().stream().filter(isKept).toList();
      if (!subset.isEmpty()) {
        kept.add(
            new RandomFaults(selection.name(), subset, selection.interval(), selection.duration()));
      }
      if (subset.size() < selection.faults().size()) {
        String name = subset.isEmpty() ? selection.name() : "some forms of " + selection.name();
        excluded.add(new Unsupported(name, reason.apply(selection.faults())));
      }
    }
    return new FaultFeasibility(kept, excluded);
  }

  /// Returns the faults of a plan that `capabilities` do not support.
  public static List<Unsupported> unsupported(Collection<Fault> faults, Capabilities capabilities) {
    Map<String, String> reasons = new LinkedHashMap<>();
    for (Fault fault : faults) {
      String reason =
          fault.needs().stream()
              .flatMap(need ->
                  capabilities
                      .unsupportedReason(need)
                      .map(cause -> "can't %s: %s".formatted(need.meaning(), cause))
                      .stream())
              .sorted()
              .collect(Collectors.joining("; "));
      if (!reason.isEmpty()) {
        reasons.put(fault.toString(), reason);
      }
    }
    return reasons.entrySet().stream()
        .map(entry -> new Unsupported(entry.getKey(), entry.getValue()))
        .toList();
  }

  /// Checks that no fault is unsupported. The error gives each reason once.
  ///
  /// @throws UnsupportedOperationException if `unsupported` is not empty
  public static void requireNone(List<Unsupported> unsupported) {
    if (!unsupported.isEmpty()) {
      Map<String, String> namesByReason = new LinkedHashMap<>();
      unsupported.forEach(each ->
          namesByReason.merge(each.reason(), each.name(), (all, next) -> all + ", " + next));
      throw new UnsupportedOperationException(
          namesByReason.entrySet().stream()
              .map(group -> new Unsupported(group.getValue(), group.getKey()).toString())
              .collect(Collectors.joining("\n")));
    }
  }
}
