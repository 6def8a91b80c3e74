package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.delay;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultKind.PAUSE;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY_WITH_LEADER;

import java.util.List;

/// The scenarios that take the leader away in one way, again and again.
final class LeaderLoss {
  /// Cuts off the leader together with a minority. A deposed leader still has followers, but must
  /// not commit or serve reads with them.
  static final Scenario IN_MINORITY =
      new Scenario(
          "leader-in-minority",
          "The leader and a minority are cut off until the others elect a leader",
          Scenario.Weight.LOW,
          List.of(
              ScenarioRequirement.nodes(5),
              ScenarioRequirement.fault(ISOLATE.on(MINORITY_WITH_LEADER))),
          run ->
              run.repeating(
                  run.steps()
                      .depose(
                          ISOLATE.on(MINORITY_WITH_LEADER), delay(run.draw().shortRange(1, 2)))));

  /// Cuts the leader off from the other nodes. An isolated leader must not serve its clients once
  /// it has a successor.
  static final Scenario ISOLATED =
      new Scenario(
          "isolated-leader",
          "The leader is cut off from the others while its clients read and write",
          Scenario.Weight.LOW,
          List.of(ScenarioRequirement.SPARE_NODE, ScenarioRequirement.fault(ISOLATE.on(LEADER))),
          run ->
              run.repeating(
                  run.steps().depose(ISOLATE.on(LEADER), delay(run.draw().shortRange(1, 2)))));

  /// Pauses the leader until it has a successor. A leader that resumes does not know that it has
  /// been deposed, and has requests waiting.
  static final Scenario PAUSED =
      new Scenario(
          "paused-leader",
          "The leader is paused until it has a successor",
          Scenario.Weight.LOW,
          List.of(ScenarioRequirement.SPARE_NODE, ScenarioRequirement.fault(PAUSE.on(LEADER))),
          run ->
              run.repeating(run.steps().depose(PAUSE.on(LEADER), delay(run.draw().range(1, 3)))));

  /// Kills the leader, and then its successor as soon as that is elected. A leader that dies early
  /// in its term leaves entries of several terms uncommitted.
  static final Scenario KILLED_SUCCESSOR =
      new Scenario(
          "killed-successor",
          "The leader is killed, and so is its successor as soon as it is elected",
          Scenario.Weight.LOW,
          List.of(ScenarioRequirement.SPARE_NODE, ScenarioRequirement.fault(KILL.on(LEADER))),
          run ->
              run.repeating(
                  run.steps()
                      .depose(KILL.on(LEADER), inject(KILL.on(LEADER), run.draw().range(0.2, 1)))));

  private LeaderLoss() {}
}
