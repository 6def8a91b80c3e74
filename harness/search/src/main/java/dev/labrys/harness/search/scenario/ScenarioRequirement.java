package dev.labrys.harness.search.scenario;

import dev.labrys.cluster.Capability;
import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.fault.Fault;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Something that a scenario needs from a cluster.
@FunctionalInterface
interface ScenarioRequirement {
  /// The other nodes can elect a leader while one is down.
  ScenarioRequirement SPARE_NODE = nodes(3);

  /// Faults can follow each other faster than a real cluster could inject them.
  ScenarioRequirement VIRTUAL_TIME =
      that(cluster -> cluster.hasVirtualTime(), "it needs a simulated cluster");

  /// The nemesis can react to single steps of the nodes.
  ScenarioRequirement STEPS =
      cluster ->
          VIRTUAL_TIME
              .unmetBy(cluster)
              .or(() -> cluster.capabilities().unsupportedReason(Capability.OBSERVE_STEPS));

  /// The many runs of a simulated library reach the same states by chance.
  ScenarioRequirement SERVERS =
      that(cluster -> !cluster.runsLibrary(), "it needs servers, real or simulated");

  /// The nodes are simulated servers. Libraries don't need such scenarios, because they reach the
  /// same states sooner under the adversary.
  ScenarioRequirement SIMULATED_SERVERS =
      that(cluster -> cluster.profile().simulatesServers(), "it needs simulated servers");

  /// Returns why `cluster` does not meet this need, for users; empty if it does.
  Optional<String> unmetBy(DrawnCluster cluster);

  static ScenarioRequirement that(Predicate<DrawnCluster> isMet, String reason) {
    return cluster -> isMet.test(cluster) ? Optional.empty() : Optional.of(reason);
  }

  static ScenarioRequirement nodes(int min) {
    return that(cluster -> cluster.nodes() >= min, "it needs at least %d nodes".formatted(min));
  }

  static ScenarioRequirement tolerance(Tolerance tolerance) {
    return that(
        cluster -> cluster.tolerances().contains(tolerance),
        "the system does not declare that it tolerates '%s' with these settings"
            .formatted(tolerance));
  }

  static ScenarioRequirement fault(Fault fault) {
    return cluster -> cluster.obstacle(fault);
  }

  /// Returns the need for at least one of `faults`.
  static ScenarioRequirement anyFault(List<Fault> faults) {
    return cluster ->
        cluster.possible(faults).isEmpty() ? cluster.obstacle(faults.getFirst()) : Optional.empty();
  }
}
