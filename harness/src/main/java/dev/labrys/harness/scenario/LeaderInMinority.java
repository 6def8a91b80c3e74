package dev.labrys.harness.scenario;

import static dev.labrys.harness.scenario.Steps.delay;
import static dev.labrys.nemesis.FaultKind.ISOLATE;
import static dev.labrys.nemesis.Target.Role.MINORITY_WITH_LEADER;

import dev.labrys.nemesis.Fault;
import java.util.List;

/// The scenario that cuts off the leader together with a minority. A deposed leader still has
/// followers, but must not commit or serve reads with them.
final class LeaderInMinority {
  private static final Fault PARTITION = ISOLATE.on(MINORITY_WITH_LEADER);

  static final Scenario SCENARIO =
      new Scenario(
          "leader-in-minority",
          "The leader and a minority are cut off until the others elect a leader",
          Scenario.Weight.LOW,
          List.of(Need.nodes(5), Need.fault(PARTITION)),
          run -> run.repeating(run.steps().depose(PARTITION, delay(run.draw().shortRange(1, 2)))));

  private LeaderInMinority() {}
}
