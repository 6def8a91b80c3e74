package dev.labrys.harness.suite;

import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentBuilder;
import dev.labrys.harness.search.campaign.CampaignGoal;
import dev.labrys.harness.search.campaign.GrayFailureSurvival;
import dev.labrys.harness.search.scenario.Scenario;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.harness.suite.results.Part;
import dev.labrys.harness.systemfile.ControlExperiment;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.liveness.GrayFailure;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One cell of a suite's matrix: a campaign on one cluster.
///
/// @param mixes what its runs do, in turns. There are several only if a violation is expected,
///   which any of them may find.
/// @param caveats what the suite leaves out for this system
/// @param allowedFaults those with which it may test availability
public record MatrixCell(
    Part.Label label,
    ClusterPlan cluster,
    CampaignGoal goal,
    List<Mix> mixes,
    List<String> caveats,
    TestSettings testSettings,
    Set<FaultKind> allowedFaults) {

  /// Returns the run of a gray failure.
  ///
  /// @throws UnsupportedOperationException if this cluster can't have it
  Experiment survival(Mix mix, Drivers drivers) throws IOException {
    ClusterPlan plan = cluster.withFirstAlternatives();
    return GrayFailureSurvival.experiment(
        plan,
        mix.failure().orElseThrow(),
        drivers.of(plan).capabilities(),
        testSettings,
        mix.maxOutage());
  }

  /// Returns why this cell's gray failure is not possible here, unless the suite has a limit for
  /// it, which must not go unchecked.
  Optional<String> obstacle(Drivers drivers) {
    Mix mix = mixes.getFirst();
    try {
      if (mix.failure().isPresent() && mix.maxOutage().isEmpty()) {
        Experiment _ = survival(mix, drivers);
      }
      return Optional.empty();
    } catch (UnsupportedOperationException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    } catch (IOException _) {
      // The cell reports a cluster that can't be reached when it runs.
      return Optional.empty();
    }
  }

  /// A workload, and faults in the syntax of `labrys run --faults`.
  ///
  /// @param file the plan, if `faults` is the path of one
  /// @param maxOutage the limit that the suite sets for a gray failure
  public record Mix(
      String workload, String faults, Optional<Plan> file, Optional<Duration> maxOutage) {
    public Mix(String workload, String faults, Optional<Plan> file) {
      this(workload, faults, file, Optional.empty());
    }

    public Mix(String workload, String faults) {
      this(workload, faults, Optional.empty());
    }

    /// Stands for the runs of a hunt, which draws both.
    static final Mix HUNT = new Mix("any", "hunt");

    /// Stands for the faults of an [AvailabilityPlan].
    static final String AVAILABILITY = "availability";

    /// Stands for each [GrayFailure] that is possible.
    static final String GRAY_FAILURES = "gray-failures";

    boolean isHunt() {
      return equals(HUNT) || faults.startsWith(HUNT.faults() + ":");
    }

    /// Returns the only scenario of a hunt, which is written as `hunt:NAME`.
    Optional<Scenario> scenario() {
      return isHunt() && !equals(HUNT)
          ? Optional.of(Scenarios.named(faults.substring(faults.indexOf(':') + 1)))
          : Optional.empty();
    }

    Optional<GrayFailure> failure() {
      return GrayFailure.named(faults);
    }

    /// Returns the mix of a control experiment.
    public static Mix of(ControlExperiment control, ClusterPlan cluster) {
      return new Mix(
          control.workload(),
          control.faults().isEmpty() ? cluster.defaultFaults() : control.faults());
    }

    /// Returns a builder of runs with a light load, and those faults that the cluster supports.
    public ExperimentBuilder on(ClusterPlan cluster) {
      return on(cluster, TestSettings.NONE).faults(selection());
    }

    /// Returns the value of `--faults` that skips what a cluster does not support.
    String selection() {
      return faults.equals("none") ? faults : "auto:" + faults;
    }

    /// Returns a builder without any faults.
    ExperimentBuilder on(ClusterPlan cluster, TestSettings testSettings) {
      return Experiment.builder(cluster)
          .name(workload + "-" + faults.replaceAll(file.isPresent() ? ".*/|[.].*" : "[:=,].*", ""))
          .workload(workload)
          .with(testSettings)
          .lightLoad();
    }
  }
}
