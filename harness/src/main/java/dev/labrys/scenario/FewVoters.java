package dev.labrys.scenario;

import static dev.labrys.nemesis.FaultKind.DEMOTE;
import static dev.labrys.nemesis.FaultKind.POWER_LOSS;
import static dev.labrys.nemesis.FaultKind.REMOVE;
import static dev.labrys.nemesis.Target.Role.FOLLOWERS;
import static dev.labrys.nemesis.Target.Role.LEADER;
import static dev.labrys.nemesis.Target.Role.MINORITY;
import static dev.labrys.nemesis.Target.Role.ONE;
import static dev.labrys.scenario.Steps.batch;
import static dev.labrys.scenario.Steps.inject;

import dev.labrys.cluster.Tactic;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.nemesis.Plan.Step;
import java.util.ArrayList;
import java.util.List;

/// Some nodes have no vote for most of the run. Implementations must not count those, and take
/// shortcuts for a sole voter.
final class FewVoters {
  static final Scenario SCENARIO =
      new Scenario(
          "few-voters",
          "Leaders fail while some or all others are learners or removed",
          new Scenario.Weight(30, 1, 1),
          Churn.SCENARIO.needs(),
          FewVoters::draw);

  private FewVoters() {}

  private static Experiment draw(RunBuilder run) {
    Draw draw = run.draw();
    double end = 15;
    boolean isSole = run.cluster().nodes() <= 3 || draw.chance(40);
    FaultKind kind = draw.chance(75) && run.cluster().allows(DEMOTE.on(ONE)) ? DEMOTE : REMOVE;
    List<Step> faults =
        new ArrayList<>(isSole ? List.of() : Adversarial.tactics(run, Tactic.Kind.values()));
    if (faults.isEmpty()) {
      faults.addAll(Bursts.inSituations(run, end));
      // Only a restart deposes a sole voter.
      run.cluster()
          .possible(List.of(POWER_LOSS.on(LEADER)))
          .forEach(restart ->
              faults.add(
                  inject(restart, draw.range(0.05, 0.3)).until(draw.nanos(end), draw.range(1, 2))));
    }
    faults.addAll(run.steps().background(end));
    Step shrink = inject(kind.on(isSole ? FOLLOWERS : MINORITY), draw.exactly(draw.between(8, 12)));
    return run.intense(
        List.of(shrink, run.steps().after(1, batch(faults))), run.cluster().profile().warmUp, end);
  }
}
