package dev.labrys.scenario;

import static dev.labrys.nemesis.FaultKind.KILL;
import static dev.labrys.nemesis.FaultKind.SNAPSHOT;
import static dev.labrys.nemesis.Target.Role.ALL;
import static dev.labrys.nemesis.Target.Role.MINORITY;
import static dev.labrys.scenario.Steps.begin;
import static dev.labrys.scenario.Steps.delay;
import static dev.labrys.scenario.Steps.inject;

import dev.labrys.experiment.spec.Experiment;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.TimeRange;
import java.util.List;

/// A node that has missed compacted entries must catch up from a snapshot.
final class LaggingFollower {
  private static final Fault KILL_MINORITY = KILL.on(MINORITY);
  private static final Fault SNAPSHOT_ALL = SNAPSHOT.on(ALL);

  static final Scenario SCENARIO =
      new Scenario(
          "lagging-follower",
          "A minority is down while the others take a snapshot, if they can",
          Scenario.Weight.LOW,
          List.of(Need.SPARE_NODE, Need.fault(KILL_MINORITY)),
          LaggingFollower::draw);

  private LaggingFollower() {}

  private static Experiment draw(RunBuilder run) {
    TimeRange down = run.draw().exactly(4);
    return run.repeating(
        run.cluster().allows(SNAPSHOT_ALL)
            ? inject(KILL_MINORITY, down, delay(run.draw().exactly(3)), begin(SNAPSHOT_ALL))
            : inject(KILL_MINORITY, down));
  }
}
