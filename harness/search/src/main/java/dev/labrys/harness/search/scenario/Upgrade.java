package dev.labrys.harness.search.scenario;

import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.FOLLOWERS;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MAJORITY;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.cluster.Release;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;

/// Changes of version during the faults of [Mixed]. Whoever selects a second version wants it
/// tested, so these scenarios have high weights.
final class Upgrade {
  private static final ScenarioRequirement SECOND_VERSION =
      ScenarioRequirement.that(
          cluster -> cluster.plan().targetRelease().isPresent(),
          "it needs the setting 'upgrade-to' or 'downgrade-to'");
  private static final ScenarioRequirement RESTARTS =
      ScenarioRequirement.fault(FaultKind.UPGRADE.example());

  static final Scenario ROLLING =
      new Scenario(
          "upgrade",
          "All nodes change their version in turn during faults, and may change back",
          new Scenario.Weight(1, 400, 400),
          List.of(SECOND_VERSION, RESTARTS),
          Upgrade::rolling);

  static final Scenario MIXED_VERSIONS =
      new Scenario(
          "mixed-versions",
          "Some nodes change their version, and the cluster stays mixed during faults",
          new Scenario.Weight(1, 200, 200),
          List.of(SECOND_VERSION, RESTARTS, ScenarioRequirement.SPARE_NODE),
          Upgrade::mixed);

  private Upgrade() {}

  private static Experiment rolling(ScenarioRunBuilder run) {
    Release target = run.cluster().plan().targetRelease().orElseThrow();
    boolean mayReturn =
        target == Release.OLDER || run.cluster().tolerances().contains(Tolerance.DOWNGRADES);
    boolean returns = mayReturn && run.draw().chance(50);
    List<Step> changes = new ArrayList<>();
    changes.add(change(run, target, run.draw().any(ONE, LEADER, FOLLOWERS), 0.1));
    changes.add(change(run, target, ALL, returns ? 0.3 : 0.5));
    if (returns) {
      changes.add(change(run, target.other(), ONE, 0.6));
      changes.add(change(run, target.other(), ALL, 0.8));
    }
    return duringFaults(run, changes);
  }

  private static Experiment mixed(ScenarioRunBuilder run) {
    Release target = run.cluster().plan().targetRelease().orElseThrow();
    return duringFaults(run, List.of(change(run, target, run.draw().any(ONE, MAJORITY), 0)));
  }

  /// Draws a step that begins shortly after the given fraction of the run.
  private static Step change(
      ScenarioRunBuilder run, Release release, Target nodes, double fraction) {
    return ScenarioSteps.begin(FaultKind.changingTo(release).on(nodes))
        .at(run.draw().nanos(run.end() * run.draw().between(fraction, fraction + 0.1)));
  }

  /// Returns a run that performs the version changes during mixed faults. The changes do not wait
  /// for each other, so that slow restarts cannot push one past the end of the plan. The nemesis
  /// queues them.
  private static Experiment duringFaults(ScenarioRunBuilder run, List<Step> changes) {
    List<Step> steps = new ArrayList<>(changes);
    steps.add(Step.of(new Plan.Task.Sequence(run.phases(phase -> Mixed.steps(run, phase)))));
    return run.healed(List.of(ScenarioSteps.batch(steps)), run.end());
  }
}
