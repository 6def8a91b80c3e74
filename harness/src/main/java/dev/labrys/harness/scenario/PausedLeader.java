package dev.labrys.harness.scenario;

import static dev.labrys.harness.scenario.Steps.delay;
import static dev.labrys.nemesis.FaultKind.PAUSE;
import static dev.labrys.nemesis.Target.Role.LEADER;

import dev.labrys.nemesis.Fault;
import java.util.List;

/// The scenario that pauses the leader until it has a successor. A leader that resumes does not
/// know that it has been deposed, and has requests waiting.
final class PausedLeader {
  private static final Fault PAUSE_LEADER = PAUSE.on(LEADER);

  static final Scenario SCENARIO =
      new Scenario(
          "paused-leader",
          "The leader is paused until it has a successor",
          Scenario.Weight.LOW,
          List.of(Need.SPARE_NODE, Need.fault(PAUSE_LEADER)),
          run -> run.repeating(run.steps().depose(PAUSE_LEADER, delay(run.draw().range(1, 3)))));

  private PausedLeader() {}
}
