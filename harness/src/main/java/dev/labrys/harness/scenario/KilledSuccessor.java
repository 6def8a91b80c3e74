package dev.labrys.harness.scenario;

import static dev.labrys.harness.scenario.Steps.inject;
import static dev.labrys.nemesis.FaultKind.KILL;
import static dev.labrys.nemesis.Target.Role.LEADER;

import dev.labrys.nemesis.Fault;
import java.util.List;

/// The scenario that kills the leader, and then its successor as soon as that is elected. A leader
/// that dies early in its term leaves entries of several terms uncommitted.
final class KilledSuccessor {
  private static final Fault KILL_LEADER = KILL.on(LEADER);

  static final Scenario SCENARIO =
      new Scenario(
          "killed-successor",
          "The leader is killed, and so is its successor as soon as it is elected",
          Scenario.Weight.LOW,
          List.of(Need.SPARE_NODE, Need.fault(KILL_LEADER)),
          run ->
              run.repeating(
                  run.steps().depose(KILL_LEADER, inject(KILL_LEADER, run.draw().range(0.2, 1)))));

  private KilledSuccessor() {}
}
