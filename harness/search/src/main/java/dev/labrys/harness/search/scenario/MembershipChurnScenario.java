package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.CAMPAIGN;
import static dev.labrys.nemesis.fault.FaultKind.DEMOTE;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultKind.REMOVE;
import static dev.labrys.nemesis.fault.FaultKind.RETIRE;
import static dev.labrys.nemesis.fault.FaultKind.TRANSFER;
import static dev.labrys.nemesis.fault.Target.Role.FOLLOWERS;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MAJORITY_WITH_LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.cluster.Tactic;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Tolerance;
import dev.labrys.history.record.node.Situation;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// The scenario that changes the requested membership again before the last change is complete.
final class MembershipChurnScenario {
  static final Scenario SCENARIO =
      new Scenario(
          "churn",
          "Voters and learners change constantly, down to a single voter",
          new Scenario.Weight(90, 1, 1),
          List.of(
              ScenarioRequirement.STEPS,
              ScenarioRequirement.nodes(2),
              ScenarioRequirement.tolerance(Tolerance.MEMBERSHIP_CHANGES),
              ScenarioRequirement.fault(REMOVE.on(ONE))),
          MembershipChurnScenario::draw);

  private MembershipChurnScenario() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    if (run.cluster().nodes() > 3
        && run.cluster().runsLibrary()
        && run.cluster().allows(KILL.on(ONE))
        && draw.chance(40)) {
      return drawWithLostNode(run);
    }
    List<Fault> lasting = run.cluster().possible(List.of(DEMOTE.on(ONE), RETIRE.on(ONE)));
    if (run.cluster().nodes() > 2 && !lasting.isEmpty() && draw.chance(35)) {
      return drawWithLastingChange(run, draw.anyOf(lasting).kind());
    }
    double end = draw.any(12, 20);
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      Fault change = draw.any(REMOVE, DEMOTE).on(ONE);
      FaultKind kind = run.cluster().allows(change) ? change.kind() : REMOVE;
      Target target = draw.any(LEADER, LEADER, ONE, ONE, MINORITY, MAJORITY_WITH_LEADER, FOLLOWERS);
      steps.add(
          inject(kind.on(target), draw.range(0.3, 6)).until(draw.nanos(end), draw.range(0.2, 2)));
    }
    for (Fault election : run.cluster().possible(List.of(TRANSFER.on(ONE), CAMPAIGN.on(ONE)))) {
      if (draw.chance(40)) {
        steps.add(ScenarioSteps.begin(election).until(draw.nanos(end), draw.range(0.5, 3)));
      }
    }
    List<Step> adversary =
        draw.chance(40) ? Adversarial.tactics(run, Tactic.Kind.values()) : List.of();
    steps.addAll(adversary.isEmpty() ? FaultBurstScenarios.inSituations(run, end) : adversary);
    steps.addAll(run.steps().background(end));
    return run.intense(steps, run.cluster().profile().warmUp, end);
  }

  /// Draws a run in which one node comes and goes while others miss the changes, until another is
  /// lost for good. Every configuration has at least three voters, and so keeps a majority.
  private static Experiment drawWithLostNode(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    double end = 10;
    List<Target> nodes =
        run.steps().shuffledNodes().stream()
            .<Target>map(node -> new Target.Named(new TreeSet<>(List.of(node))))
            .toList();
    Fault change =
        draw.anyOf(
            run.cluster().possible(List.of(REMOVE.on(nodes.get(0)), DEMOTE.on(nodes.get(0)))));
    List<Step> steps = new ArrayList<>(Adversarial.tactics(run, Tactic.Kind.LOST_CHANGES));
    for (Fault fault :
        run.cluster().possible(List.of(change, ISOLATE.on(ONE), TRANSFER.on(nodes.get(1))))) {
      steps.add(
          ScenarioSteps.briefly(fault, draw.range(0.5, 2.5))
              .until(draw.nanos(end), draw.range(0.2, 1)));
    }
    List<Step> plan = new ArrayList<>();
    run.steps().singleFailover(run.cluster().profile().warmUp).ifPresent(plan::add);
    plan.add(ScenarioSteps.batch(steps));
    return run.interrupted(
        plan, end, nodes.get(1), List.of(Situation.MIXED_CONFIGURATIONS), draw.between(6, end));
  }

  /// Draws a run in which one node is demoted or removed for good, often while it is away.
  /// Reverting the change would repair a learner that is stuck, and hide a change that is always
  /// refused.
  private static Experiment drawWithLastingChange(ScenarioRunBuilder run, FaultKind kind) {
    RandomDraw draw = run.draw();
    double end = 8;
    Target node = Target.of(List.of(run.steps().shuffledNodes().getFirst()));
    Fault change = kind.on(node);
    List<Step> steps = new ArrayList<>(run.steps().background(end));
    steps.add(run.steps().after(draw.between(0.1, 2), ScenarioSteps.begin(change)));
    for (Fault absence : run.cluster().possible(List.of(draw.any(ISOLATE, KILL).on(node)))) {
      steps.add(inject(absence, draw.range(1, 4)).until(draw.nanos(end), draw.range(0.2, 2)));
    }
    run.steps()
        .singleFailover(draw.between(2, end - ScenarioSteps.MAX_FAILOVER))
        .ifPresent(steps::add);
    return run.build(
        new Plan(
            List.of(ScenarioSteps.batch(steps).at(draw.nanos(run.cluster().profile().warmUp))),
            new Plan.Ending(
                draw.nanos(end),
                kind == DEMOTE ? List.of(change) : List.of(),
                Plan.Ending.UNTIL_RECOVERED)));
  }
}
