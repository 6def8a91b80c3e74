package dev.labrys.harness.scenario;

import static dev.labrys.harness.scenario.Steps.delay;
import static dev.labrys.nemesis.FaultKind.ISOLATE;
import static dev.labrys.nemesis.Target.Role.LEADER;

import dev.labrys.nemesis.Fault;
import java.util.List;

/// The scenario that cuts the leader off from the other nodes. An isolated leader must not serve
/// its clients once it has a successor.
final class IsolatedLeader {
  private static final Fault ISOLATE_LEADER = ISOLATE.on(LEADER);

  static final Scenario SCENARIO =
      new Scenario(
          "isolated-leader",
          "The leader is cut off from the others while its clients read and write",
          Scenario.Weight.LOW,
          List.of(Need.SPARE_NODE, Need.fault(ISOLATE_LEADER)),
          run ->
              run.repeating(
                  run.steps().depose(ISOLATE_LEADER, delay(run.draw().shortRange(1, 2)))));

  private IsolatedLeader() {}
}
