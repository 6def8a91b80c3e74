package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.DISK_STALL;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.Target.Role.ACTOR;
import static dev.labrys.nemesis.fault.Target.Role.FOLLOWERS;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY;

import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.node.Situation;
import dev.labrys.nemesis.plan.Condition;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.List;

/// The scenario in which all followers fail, and other faults interrupt their recovery. A leader
/// that outlives its quorum has the longest log, so it tends to be elected again.
final class LostQuorum {
  static final Scenario SCENARIO =
      new Scenario(
          "lost-quorum",
          "All followers fail, and other faults interrupt their slow recovery",
          new Scenario.Weight(120, 1, 1),
          List.of(
              ScenarioRequirement.SIMULATED_SERVERS,
              ScenarioRequirement.SPARE_NODE,
              ScenarioRequirement.that(
                  cluster -> cluster.system().reportsStatus(), "it needs the status of nodes"),
              ScenarioRequirement.fault(KILL.on(FOLLOWERS)),
              ScenarioRequirement.fault(ISOLATE.on(LEADER)),
              ScenarioRequirement.fault(DISK_STALL.on(FOLLOWERS))),
          LostQuorum::draw);

  private LostQuorum() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();

    double outage = draw.between(1, 2);
    double recovery = draw.between(0.2, 0.8);
    List<Step> steps =
        List.of(
            inject(ISOLATE.on(LEADER), draw.exactly(outage / 2)),
            inject(KILL.on(FOLLOWERS), draw.exactly(outage)),
            inject(
                DISK_STALL.on(FOLLOWERS), draw.exactly(outage + recovery + draw.between(0.1, 1.2))),
            run.steps()
                .after(
                    outage + recovery,
                    inject(
                        draw.any(KILL, KILL, ISOLATE)
                            .on(
                                ScenarioRequirement.STEPS.unmetBy(run.cluster()).isEmpty()
                                    ? draw.any(ACTOR, ACTOR, ACTOR, MINORITY)
                                    : MINORITY),
                        draw.range(0.1, 1))));
    // A run of binaries begins with a leader.
    Condition start =
        run.cluster().profile() == ClusterProfile.BINARIES
            ? Condition.NOW
            : Condition.of(Situation.NEW_LEADER);
    // The actor remains the first leader, even while there is none.
    Step once = run.steps().after(1.5, ScenarioSteps.batch(steps)).when(start);
    return run.healed(List.of(once), run.cluster().profile().warmUp + 6);
  }
}
