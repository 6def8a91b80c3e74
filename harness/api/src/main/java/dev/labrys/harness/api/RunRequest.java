package dev.labrys.harness.api;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.ClusterSelection;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.engine.spec.PlanFile;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.search.campaign.ProgressMonitor;
import dev.labrys.harness.suite.results.CampaignScope;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.record.Timed;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.liveness.AvailabilityPlan;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A single run as a user asks for it, through `labrys run` or [RaftTest#run].
///
/// @param faults a list of random faults, or the path of a plan or of a saved run; empty for the
///   default faults of the system
/// @param out the directory in which the run is saved
public record RunRequest(
    ClusterSelection cluster, TestSettings settings, Optional<String> faults, long seed, Path out) {
  /// The minimum time for the random faults of a default run.
  private static final Duration FAULT_TIME = Duration.ofSeconds(20);

  /// Builds the system, validates the request, and returns a run that has not begun.
  ///
  /// @throws InvalidInputException if the request is invalid
  /// @throws UnsupportedOperationException if one of its faults is impossible here
  /// @throws IOException if the system can't be built, or a file can't be read
  public Run prepare(Drivers drivers, ProgressMonitor monitor) throws IOException {
    ClusterPlan plan = cluster.plan(SystemUnderTest::defaultDeployment);
    Experiment experiment =
        withTimeForPlan(
            Experiment.builder(plan)
                .seed(seed)
                .huntContext(
                    new HuntContext(List.of(), cluster.nodes().isPresent(), KnownFindings.NONE))
                .with(settings)
                .nemesis(nemesis(plan))
                .build(),
            monitor);
    CampaignScope.logSources(plan, drivers, monitor);
    Run.check(experiment, drivers).forEach(monitor::log);
    return Run.of(experiment, RunFolder.create(out, experiment.name(), Instant.now()), drivers);
  }

  private Experiment.NemesisPlan nemesis(ClusterPlan plan) throws IOException {
    Plan steps = faults.isPresent() ? chosenFaults(faults.get(), plan) : defaultFaults(plan);
    Optional<FaultKind> rollout = plan.targetRelease().map(FaultKind::changingTo);
    if (faults.isPresent()
        && rollout.isPresent()
        && steps.faults().stream().noneMatch(fault -> fault.kind() == rollout.get())) {
      throw new InvalidInputException(
          "no node would change its version: add %s:target=all to the faults"
              .formatted(rollout.get()));
    }
    return new Experiment.NemesisPlan(
        steps,
        plan.recovery(settings),
        faults.isEmpty() && !steps.equals(Plan.NONE)
            ? List.of(Experiment.Demand.EVERY_FAULT, Experiment.Demand.MINORITY_LOSS)
            : List.of(Experiment.Demand.EVERY_FAULT));
  }

  private static Plan defaultFaults(ClusterPlan plan) {
    boolean isForbidden =
        plan.running().filter(file -> !file.allows(ClusterFile.Consent.FAULTS)).isPresent();
    return isForbidden
        ? Plan.NONE
        : Plan.select("auto:" + plan.defaultFaults(), plan.electionTimeout());
  }

  private Plan chosenFaults(String text, ClusterPlan plan) throws IOException {
    InvalidInputException.require(
        !text.isBlank(), "--faults is empty; expected a list of faults, 'auto' or 'none'");
    if (!Plan.isPath(text)) {
      return Plan.select(text, plan.electionTimeout());
    }
    Path path = cluster.directory().resolve(text);
    Plan steps;
    if (Files.isDirectory(path)) {
      InvalidInputException.require(RunFolder.isRunFolder(path), text + " is not a run directory");
      steps = new RunFolder(path).injectedFaults();
    } else {
      steps = PlanFile.read(cluster.directory(), text, plan.electionTimeout());
    }
    InvalidInputException.require(
        !steps.equals(Plan.NONE),
        text + " contains no faults; use --faults none to run without faults");
    return steps;
  }

  /// Extends the default time to fit the plan, and rejects a chosen one that does not.
  private Experiment withTimeForPlan(Experiment experiment, ProgressMonitor monitor) {
    boolean hasTime = settings.find(TestSetting.TIME).isPresent();
    if (!hasTime && experiment.nemesis().demands().contains(Experiment.Demand.MINORITY_LOSS)) {
      return experiment.toBuilder().time(defaultTime(experiment)).build();
    }
    if (experiment.planNanos() <= experiment.quietNanos()) {
      return experiment;
    }
    Duration time = experiment.timeForPlan();
    String reason =
        "the plan takes %s, and the cluster then needs time to recover"
            .formatted(Timed.seconds(experiment.planNanos()));
    InvalidInputException.require(
        !hasTime, "%s: increase --time to %ds, or omit it".formatted(reason, time.toSeconds()));
    monitor.log("%s: using --time %ds".formatted(reason, time.toSeconds()));
    return experiment.toBuilder().time(time).build();
  }

  /// Returns the time for the loss of a minority, random faults, and the recovery from them.
  private static Duration defaultTime(Experiment experiment) {
    AvailabilityPlan times =
        experiment.cluster().availabilityPlan(experiment.nemesis().recovery(), _ -> true);
    long lossNanos = times.startNanos() + times.windowNanos();
    return Duration.ofNanos(
        lossNanos + Math.max(lossNanos, FAULT_TIME.toNanos()) + times.windowNanos());
  }
}
