package dev.labrys.harness.search.campaign;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.SimulationProbeRecorder;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.systemfile.EnabledFixes;
import dev.labrys.simulator.api.SimulatedSystem;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;

/// Replays runs on the patched library, which is built on first use. This class is thread-safe.
///
/// A replay ignores the time limit, because a known bug must not count as new for lack of time.
final class PatchedReplayer implements Triage.Replayer {
  private final Drivers drivers;
  private final Set<String> warnings = new ConcurrentSkipListSet<>();
  private boolean hasBuildFailed;

  PatchedReplayer(Drivers drivers) {
    this.drivers = drivers;
  }

  @Override
  public Optional<Triage.ProbedRun> replay(Experiment experiment, EnabledFixes fixes) {
    ClusterPlan cluster = experiment.cluster();
    if (!cluster.tested().reportsProbes(cluster.deployment())) {
      return Optional.empty();
    }
    ClusterPlan patched =
        cluster.with(
            cluster.nodes(),
            cluster
                .settings()
                .without(SimulatedSystem.COVERAGE_SETTING)
                .with(EnabledFixes.SETTING, fixes.toString()));
    return build(patched)
        .flatMap(rejected -> perform(experiment.toBuilder().cluster(patched).build(), rejected));
  }

  /// Returns the bugs whose patches don't apply; empty if the build has failed.
  private synchronized Optional<List<String>> build(ClusterPlan patched) {
    if (hasBuildFailed) {
      return Optional.empty();
    }
    try {
      List<String> rejected = drivers.of(patched).simulated().orElseThrow().rejectedPatches();
      rejected.forEach(bug ->
          warnings.add(
              "the known bug %s can't be recognized, because its patch does not apply"
                  .formatted(bug)));
      return Optional.of(rejected);
    } catch (IOException | SystemMissingException e) {
      hasBuildFailed = true;
      warnings.add("known bugs can't be recognized without the patched library: " + e.getMessage());
      return Optional.empty();
    }
  }

  private Optional<Triage.ProbedRun> perform(Experiment experiment, List<String> rejected) {
    SimulationProbeRecorder probes = new SimulationProbeRecorder();
    try {
      RunResult result = probes.observe(experiment, drivers);
      return Optional.of(
          new Triage.ProbedRun(
              result.violations(),
              result.checkResults().stream()
                  .filter(
                      check -> Set.of(Status.INCONCLUSIVE, Status.UNKNOWN).contains(check.status()))
                  .map(CheckResult::cause)
                  .collect(Collectors.toSet()),
              result.record().events(),
              probes,
              rejected));
    } catch (IOException | RuntimeException e) {
      // The original violation stands.
      warnings.add("a replay on the patched library failed: " + e);
      return Optional.empty();
    }
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }
}
