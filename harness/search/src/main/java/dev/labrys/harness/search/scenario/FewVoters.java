package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.batch;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.DEMOTE;
import static dev.labrys.nemesis.fault.FaultKind.DISK_SLOW;
import static dev.labrys.nemesis.fault.FaultKind.POWER_LOSS;
import static dev.labrys.nemesis.fault.FaultKind.REMOVE;
import static dev.labrys.nemesis.fault.FaultOption.DELAY;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.FOLLOWERS;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Tactic;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;

/// The scenario in which some nodes have no vote for most of the run. Implementations must not
/// count those nodes, and often take shortcuts for a sole voter.
final class FewVoters {
  static final Scenario SCENARIO =
      new Scenario(
          "few-voters",
          "Leaders fail while some or all others are learners or removed",
          new Scenario.Weight(55, 1, 1),
          MembershipChurnScenario.SCENARIO.needs(),
          FewVoters::draw);

  private FewVoters() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    double end = 15;
    boolean isSole = run.cluster().nodes() <= 3 || draw.chance(40);
    FaultKind kind = draw.chance(75) && run.cluster().allows(DEMOTE.on(ONE)) ? DEMOTE : REMOVE;
    if (draw.chance(45)) {
      return drawPair(run, kind);
    }
    List<Step> faults =
        new ArrayList<>(isSole ? List.of() : Adversarial.tactics(run, Tactic.Kind.values()));
    if (faults.isEmpty()) {
      faults.addAll(FaultBurstScenarios.inSituations(run, end));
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

  /// Draws a run that goes from two voters to one and back. Each of these changes needs both nodes,
  /// but leaves one to decide alone.
  private static Experiment drawPair(ScenarioRunBuilder run, FaultKind kind) {
    RandomDraw draw = run.draw();
    double end = 12;
    List<Step> changes = new ArrayList<>(Adversarial.tactics(run, Tactic.Kind.LOST_CHANGES));
    changes.add(
        inject(kind.on(LEADER), draw.range(1, 4)).until(draw.nanos(end), draw.range(0.5, 2)));
    Fault slow = DISK_SLOW.on(ALL).with(DELAY, draw.duration(draw.any(0.3, 1)));
    if (draw.chance(30) && run.cluster().allows(slow)) {
      changes.add(ScenarioSteps.begin(slow));
    } else {
      changes.addAll(run.steps().background(end));
    }
    List<Step> steps = new ArrayList<>(List.of(run.steps().after(1, batch(changes))));
    List<NodeId> others = run.steps().shuffledNodes().subList(2, run.cluster().nodes());
    if (!others.isEmpty()) {
      steps.add(ScenarioSteps.begin(kind.on(Target.of(others))));
    }
    return run.intense(steps, run.cluster().profile().warmUp, end);
  }
}
