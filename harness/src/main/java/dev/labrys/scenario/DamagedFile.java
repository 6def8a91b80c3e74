package dev.labrys.scenario;

import static dev.labrys.nemesis.FaultKind.CORRUPT;
import static dev.labrys.nemesis.FaultOption.DAMAGE_TYPE;
import static dev.labrys.nemesis.FaultOption.FILE;
import static dev.labrys.nemesis.Target.Role.ONE;
import static dev.labrys.scenario.Steps.batch;
import static dev.labrys.scenario.Steps.inject;

import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.Tolerance;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.Plan.Step;
import dev.labrys.nemesis.Plan.Task;
import java.util.List;

/// A node with a damaged log may refuse to start, but must not harm the others. There is one damage
/// and no permanent fault, because together they could affect a majority.
final class DamagedFile {
  private static final Fault BIT_FLIP =
      CORRUPT
          .on(ONE)
          .with(FILE, NodeFiles.Part.LOG)
          .with(DAMAGE_TYPE, NodeFiles.DamageType.BIT_FLIP);

  static final Scenario SCENARIO =
      new Scenario(
          "damaged-file",
          "During failovers, a bit is flipped in the log of one node",
          new Scenario.Weight(1, 26, 26),
          List.of(
              Need.SPARE_NODE,
              Need.tolerance(Tolerance.CORRUPT_FILES),
              Need.fault(BIT_FLIP),
              Need.anyFault(Steps.DEPOSING)),
          DamagedFile::draw);

  private DamagedFile() {}

  private static Experiment draw(RunBuilder run) {
    Draw draw = run.draw();
    Step phases = Step.of(new Task.Sequence(run.phases(phase -> Failover.steps(run, phase))));
    double start =
        run.cluster().profile().warmUp + draw.between(0.2, 0.6) * run.timing().phaseLength();
    Step damage = inject(BIT_FLIP, draw.range(1, 3)).at(draw.nanos(start));
    return run.healed(List.of(batch(List.of(phases, damage))), run.end());
  }
}
