package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.begin;
import static dev.labrys.harness.search.scenario.ScenarioSteps.delay;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultKind.SNAPSHOT;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY_WITHOUT_LEADER;
import static dev.labrys.nemesis.fault.Target.Role.MINORITY_WITH_LEADER;

import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.Target;
import java.util.List;

/// The scenario in which a minority is away while the others compact their logs. A node that has
/// missed compacted entries must catch up from a snapshot.
final class LaggingFollower {
  private static final Fault KILL_MINORITY = KILL.on(MINORITY);
  private static final Fault SNAPSHOT_ALL = SNAPSHOT.on(ALL);

  // A real server compacts after a number of entries, whatever its election timeout.
  private static final long MIN_REAL_DOWNTIME = 4 * ClusterProfile.SECOND;
  private static final int REAL_RATE = 300;

  static final Scenario SCENARIO =
      new Scenario(
          "lagging-follower",
          "A minority is away while the others take a snapshot, if they can",
          new Scenario.Weight(1, 30, 30),
          List.of(ScenarioRequirement.SPARE_NODE, ScenarioRequirement.fault(KILL_MINORITY)),
          LaggingFollower::draw);

  private LaggingFollower() {}

  private static Experiment draw(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    boolean isRealTime = !run.cluster().hasVirtualTime();
    double down = isRealTime ? Math.clamp((double) MIN_REAL_DOWNTIME / draw.nanos(1), 4, 10) : 4;
    // A former leader may also have entries that conflict with the snapshot.
    Target target = draw.chance(65) ? MINORITY_WITHOUT_LEADER : MINORITY_WITH_LEADER;
    // A server that keeps running installs the snapshot under its open sessions and watches.
    boolean isCutOff = isRealTime && run.cluster().allows(ISOLATE.on(target)) && draw.chance(50);
    Fault fault = (isCutOff ? ISOLATE : KILL).on(target);
    Experiment drawn =
        run.repeating(
            run.cluster().allows(SNAPSHOT_ALL)
                ? inject(
                    fault, draw.exactly(down), delay(draw.exactly(down - 1)), begin(SNAPSHOT_ALL))
                : inject(fault, draw.exactly(down)));
    int maxRate = run.cluster().plan().running().map(ClusterFile::maxRate).orElse(REAL_RATE);
    return isRealTime ? drawn.toBuilder().rate(Math.min(REAL_RATE, maxRate)).build() : drawn;
  }
}
