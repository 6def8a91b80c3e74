package dev.labrys.harness.search.scenario;

import dev.labrys.cluster.Runbook;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The scenario that runs the commands that a system file declares. Several repeat at once, because
/// one may reach the code that another has set a failpoint in.
final class CommandsScenario {
  private static final int MAX_FAMILIES = 3;

  static final Scenario SCENARIO =
      new Scenario(
          "commands",
          "The commands of the system file repeat and overlap, during other faults",
          new Scenario.Weight(1, 40, 40),
          List.of(
              ScenarioRequirement.fault(FaultKind.COMMAND.example()),
              ScenarioRequirement.that(
                  cluster -> !cluster.commands().isEmpty(),
                  "the system declares no command that it tolerates")),
          CommandsScenario::draw);

  private CommandsScenario() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    long until = draw.nanos(run.end());
    List<Runbook.Declaration> families = new ArrayList<>(run.cluster().commands());
    Collections.shuffle(families, draw.random());
    if (!mayOverlap(families.getFirst())) {
      return run.healed(List.of(repeating(families.getFirst(), draw, until)), run.end());
    }
    List<Step> steps = new ArrayList<>();
    families.stream()
        .filter(CommandsScenario::mayOverlap)
        .limit(MAX_FAMILIES)
        .forEach(family -> steps.add(repeating(family, draw, until)));
    if (draw.chance(50)) {
      steps.addAll(run.mix().repeating(until));
    }
    run.steps()
        .singleFailover(draw.between(0, Math.max(0, run.end() - ScenarioSteps.MAX_FAILOVER)))
        .ifPresent(steps::add);
    return run.healed(List.of(ScenarioSteps.batch(steps)), run.end());
  }

  private static Step repeating(Runbook.Declaration family, RandomDraw draw, long untilNanos) {
    Fault fault = fault(family, draw);
    Step once =
        family.effects().contains(FaultEffect.INSTANTANEOUS)
            ? ScenarioSteps.begin(fault)
            : ScenarioSteps.inject(fault, draw.range(1, 4));
    return once.until(untilNanos, draw.range(0.5, 3));
  }

  /// Returns whether a command may run during other faults. A membership change may not, because a
  /// real node may then be unable to join.
  static boolean mayOverlap(Runbook.Declaration family) {
    return !family.effects().contains(FaultEffect.CHANGES_MEMBERSHIP);
  }

  /// Draws a fault that refers to a family by name, as a saved plan does.
  static Fault fault(Runbook.Declaration family, RandomDraw draw) {
    return FaultKind.COMMAND
        .on(draw.any(Target.Role.LEADER, Target.Role.ONE, Target.Role.ONE))
        .with(FaultOption.NAME, Runbook.Declaration.named(family.name()));
  }
}
