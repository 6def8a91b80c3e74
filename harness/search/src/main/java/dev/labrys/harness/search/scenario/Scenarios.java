package dev.labrys.harness.search.scenario;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.record.ServerMilestone;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// The table of scenarios, for simulated and real clusters.
public final class Scenarios {
  /// The scenario with the windows that the rule of liveness needs most.
  private static final Scenario AVAILABILITY =
      new Scenario(
          "availability",
          "A minority with the leader is away for longer than the recovery bound",
          new Scenario.Weight(8, 4, 4),
          List.of(
              ScenarioRequirement.SPARE_NODE,
              cluster ->
                  ScenarioRequirement.anyFault(cluster.plan().minorityLosses()).unmetBy(cluster)),
          ScenarioRunBuilder::availability);

  /// All scenarios, in the order of a real hunt's first runs. The five after the upgrades have
  /// exposed the most bugs in other testers.
  public static final List<Scenario> ALL =
      List.of(
          AVAILABILITY,
          Upgrade.ROLLING,
          Upgrade.MIXED_VERSIONS,
          LeaderLoss.IN_MINORITY,
          LeaderLoss.ISOLATED,
          LeaderLoss.PAUSED,
          LaggingFollower.SCENARIO,
          LeaderLoss.KILLED_SUCCESSOR,
          Membership.SCENARIO,
          Mixed.SCENARIO,
          CommandsScenario.SCENARIO,
          Failover.SCENARIO,
          StaleLeader.SCENARIO,
          PartialPartition.SCENARIO,
          LastingFault.LINKS,
          LastingFault.DISK,
          LastingFault.CLOCKS,
          DamagedFile.SCENARIO,
          Blackout.SCENARIO,
          SoleWitnessScenario.SCENARIO,
          ColdStart.SCENARIO,
          IdleClientsScenario.SCENARIO,
          StalledLeader.SCENARIO,
          Adversarial.SCENARIO,
          Adversarial.DIVERGENCE,
          Adversarial.PENDING_WRITES,
          Snapshots.SCENARIO,
          ElectionStormScenario.SCENARIO,
          MembershipChurnScenario.SCENARIO,
          FewVoters.SCENARIO,
          NodeJoinScenario.SCENARIO,
          FaultBurstScenarios.AT_STEPS,
          FaultBurstScenarios.IN_SITUATIONS,
          InterruptionScenario.SCENARIO,
          LostQuorum.SCENARIO,
          StaggeredReturn.SCENARIO,
          Replacement.SCENARIO,
          SteadyState.SCENARIO,
          CrashPointScenarios.FIRST_START,
          CrashPointScenarios.SOLE_FIRST_START,
          CrashPointScenarios.MAINTENANCE,
          SlowCatchUp.SCENARIO);

  private Scenarios() {}

  /// Returns the scenario with the given name.
  ///
  /// @throws InvalidInputException if there is none
  public static Scenario named(String name) {
    return ALL.stream()
        .filter(scenario -> scenario.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new InvalidInputException(
                "unknown scenario '%s'; expected one of: %s".formatted(name, names(ALL))));
  }

  /// Returns the scenario that is most likely to reach a milestone on a real cluster.
  public static Scenario reaching(ServerMilestone milestone) {
    return switch (milestone) {
      case SNAPSHOT_TRANSFER, COMPACTION -> LaggingFollower.SCENARIO;
      case MEMBERSHIP_CHANGE -> Membership.SCENARIO;
    };
  }

  static String names(Collection<Scenario> scenarios) {
    return scenarios.stream().map(Scenario::name).collect(Collectors.joining(", "));
  }
}
