package dev.labrys.harness.search.scenario;

import static dev.labrys.cluster.NodeFiles.DamageType.BIT_FLIP;
import static dev.labrys.cluster.NodeFiles.DamageType.TRUNCATE;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.CORRUPT;
import static dev.labrys.nemesis.fault.FaultKind.SNAPSHOT;
import static dev.labrys.nemesis.fault.FaultKind.STOP;
import static dev.labrys.nemesis.fault.FaultOption.DAMAGE_TYPE;
import static dev.labrys.nemesis.fault.FaultOption.FILE;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.cluster.NodeFiles;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Plan.Step;
import dev.labrys.nemesis.plan.Plan.Task;
import java.util.ArrayList;
import java.util.List;

/// The scenario that damages the logs or snapshots of a minority. A node with a damaged file may
/// refuse to start, but must not harm the others. All damage is to one minority, and there is no
/// permanent fault, because together they could affect a majority.
final class DamagedFile {
  /// About the number of election timeouts that the checkpoints take.
  private static final double CHECKPOINT_TIME = 4;

  static final Scenario SCENARIO =
      new Scenario(
          "damaged-file",
          "Between failovers, the logs or snapshots of a minority are damaged",
          new Scenario.Weight(1, 26, 70),
          List.of(
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.tolerance(Tolerance.CORRUPT_FILES),
              ScenarioRequirement.fault(CORRUPT.on(ONE).with(DAMAGE_TYPE, BIT_FLIP)),
              ScenarioRequirement.anyFault(ScenarioSteps.DEPOSING)),
          DamagedFile::draw);

  private DamagedFile() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    DrawnCluster cluster = run.cluster();
    // Any two nodes may be most of one group.
    int size = cluster.plan().topology().isSingleGroup() ? (cluster.nodes() - 1) / 2 : 1;
    Target minority = Target.of(run.steps().shuffledNodes().subList(0, size));
    boolean truncates = cluster.tolerances().contains(Tolerance.TRUNCATED_FILES) && draw.chance(35);
    Fault damage =
        CORRUPT
            .on(minority)
            .with(FILE, draw.any(NodeFiles.Part.LOG, NodeFiles.Part.SNAPSHOT))
            .with(DAMAGE_TYPE, truncates ? TRUNCATE : BIT_FLIP);
    Step round =
        Step.of(
            new Task.Sequence(
                List.of(
                    inject(damage, draw.shortRange(0.3, 1)),
                    ScenarioSteps.delay(draw.shortRange(0.5, 1)),
                    run.steps().failover())));
    double start = cluster.profile().warmUp + draw.between(0.1, 0.3) * run.timing().phaseLength();
    List<Step> steps = new ArrayList<>(List.of(ScenarioSteps.delay(draw.exactly(start))));
    // A node can often rebuild its state until it has written a snapshot, or the indexes of a clean
    // shutdown.
    List<Fault> checkpoints = new ArrayList<>(List.of(SNAPSHOT.on(Target.Role.ALL)));
    if (draw.chance(67) || cluster.possible(checkpoints).isEmpty()) {
      checkpoints.add(STOP.on(draw.chance(50) ? minority : Target.Role.ALL));
    }
    for (Fault checkpoint : cluster.possible(checkpoints)) {
      steps.add(ScenarioSteps.briefly(checkpoint, draw.shortRange(0.3, 1)));
      steps.add(ScenarioSteps.delay(draw.shortRange(1, 2)));
    }
    double end = Math.min(run.end() + CHECKPOINT_TIME, run.timing().maxLength());
    steps.add(round.until(draw.nanos(end), draw.shortRange(0.5, 2)));
    return run.healed(steps, end);
  }
}
