package dev.labrys.harness.search.scenario;

import static dev.labrys.harness.search.scenario.ScenarioSteps.batch;
import static dev.labrys.harness.search.scenario.ScenarioSteps.inject;
import static dev.labrys.nemesis.fault.FaultKind.CRASH_POINT;
import static dev.labrys.nemesis.fault.FaultKind.ISOLATE;
import static dev.labrys.nemesis.fault.FaultKind.KILL;
import static dev.labrys.nemesis.fault.FaultKind.POWER_LOSS;
import static dev.labrys.nemesis.fault.FaultKind.REMOVE;
import static dev.labrys.nemesis.fault.FaultKind.SNAPSHOT;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.LEADER;
import static dev.labrys.nemesis.fault.Target.Role.ONE;

import dev.labrys.cluster.CrashTrigger;
import dev.labrys.cluster.NodeId;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.Plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The scenarios that crash a node at each write, sync and rename of the rare updates of a server's
/// files.
final class CrashPointScenarios {
  private static final List<ScenarioRequirement> NEEDS =
      List.of(
          ScenarioRequirement.SIMULATED_SERVERS, ScenarioRequirement.fault(CRASH_POINT.example()));

  static final Scenario FIRST_START =
      new Scenario(
          "first-start",
          "Nodes crash at a file operation of their first start",
          new Scenario.Weight(30, 20, 20),
          NEEDS,
          CrashPointScenarios::firstStart);

  /// The scenario in which a single node crashes during its first start. No peer can repair that
  /// node, and its runs are cheap. The high weight makes up for how few clusters have that size.
  static final Scenario SOLE_FIRST_START =
      new Scenario(
          "sole-first-start",
          "A single node crashes at a file operation of its first start",
          new Scenario.Weight(600, 1_000, 1_000),
          Stream.concat(
                  NEEDS.stream(),
                  Stream.of(
                      ScenarioRequirement.that(
                          cluster -> cluster.nodes() == 1, "it needs a single node")))
              .toList(),
          CrashPointScenarios::firstStart);

  static final Scenario MAINTENANCE =
      new Scenario(
          "crash-points",
          "Nodes crash within snapshots, compactions and membership changes",
          new Scenario.Weight(60, 40, 40),
          NEEDS,
          CrashPointScenarios::maintenance);

  private CrashPointScenarios() {}

  private static Experiment firstStart(ScenarioRunBuilder run) {
    double end = run.cluster().nodes() == 1 ? 1 : 2;
    List<Step> crashes =
        run.cluster().plan().nodeNames().stream()
            .map(node ->
                inject(
                    crash(run, Target.of(List.of(node)), (int) run.draw().any(15, 30, 30, 90)),
                    run.draw().exactly(end)))
            .toList();
    return withFailover(run, List.of(batch(crashes)), end);
  }

  private static Experiment maintenance(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    if (run.cluster().nodes() > 2 && run.cluster().allows(REMOVE.on(ONE)) && draw.chance(25)) {
      return membership(run);
    }
    List<Step> activities = activities(run);
    int rounds = 2;
    double length = 4;
    // At time 0, the first start would take all the points.
    double start = run.cluster().profile().warmUp + 0.5;
    Step activity = draw.anyOf(activities);
    List<Step> steps = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      List<Step> parallel = new ArrayList<>(List.of(activity));
      for (NodeId node :
          run.steps().shuffledNodes().subList(0, draw.chance(20) ? 1 : run.cluster().nodes())) {
        parallel.add(
            inject(
                crash(run, Target.of(List.of(node)), (int) draw.any(6, 12, 24, 48)),
                draw.exactly(length)));
      }
      steps.add(batch(parallel).at(draw.nanos(start + round * length)));
    }
    return withFailover(run, steps, start + rounds * length);
  }

  private static Experiment membership(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    List<NodeId> nodes = run.steps().shuffledNodes();
    Target leaving = Target.of(nodes.subList(0, 1));
    // A node that joins without its data may give up unless the others are there.
    double othersLength = run.cluster().rejoinsEmpty() ? 1 : 6;
    Step change =
        batch(
            List.of(
                inject(crash(run, leaving, (int) draw.any(12, 24, 48)), draw.exactly(6)),
                inject(
                    crash(run, Target.of(nodes.subList(1, draw.chance(50) ? 2 : nodes.size())), 8),
                    draw.exactly(othersLength)),
                inject(REMOVE.on(leaving), draw.exactly(4))));
    double start = run.cluster().profile().warmUp + 0.5;
    return withFailover(run, List.of(change.at(draw.nanos(start))), start + 9);
  }

  /// Ends with a failover, so that the cluster depends on the nodes that have recovered.
  private static Experiment withFailover(ScenarioRunBuilder run, List<Step> steps, double end) {
    List<Step> all = new ArrayList<>(steps);
    // The search for a leader would wait until a stalled disk has completed its sync.
    Target target = run.cluster().nodes() == 1 ? ALL : LEADER;
    run
        .cluster()
        .possible(List.of(ISOLATE.on(LEADER), POWER_LOSS.on(target), KILL.on(target)))
        .stream()
        .findFirst()
        .map(fault ->
            run.steps().outage(fault, run.draw().exactly(fault.kind() == ISOLATE ? 2 : 0.2)))
        .ifPresent(step -> all.add(step.at(run.draw().nanos(end))));
    return run.healed(all, end + 2);
  }

  private static List<Step> activities(ScenarioRunBuilder run) {
    RandomDraw draw = run.draw();
    DrawnCluster cluster = run.cluster();
    List<Step> snapshot =
        cluster.possible(List.of(SNAPSHOT.on(ALL))).stream()
            .map(fault -> run.steps().after(1.5, ScenarioSteps.begin(fault)))
            .toList();
    // Servers also compact by themselves, and a node that has been away then needs a snapshot.
    List<Step> activities =
        new ArrayList<>(
            List.of(
                batch(
                    Stream.concat(
                            Stream.of(ScenarioSteps.delay(draw.exactly(1))), snapshot.stream())
                        .toList())));
    for (Fault absence : cluster.possible(List.of(KILL.on(ONE), ISOLATE.on(ONE)))) {
      activities.add(inject(absence, draw.exactly(2.5), snapshot.toArray(Step[]::new)));
    }
    cluster.commands().stream()
        .filter(CommandsScenario::mayOverlap)
        .forEach(family ->
            activities.add(
                family.effects().contains(FaultEffect.INSTANTANEOUS)
                    ? ScenarioSteps.begin(CommandsScenario.fault(family, draw))
                    : inject(CommandsScenario.fault(family, draw), draw.exactly(1))));
    return activities;
  }

  private static Fault crash(ScenarioRunBuilder run, Target target, int points) {
    Fault kill =
        CRASH_POINT.on(target).with(FaultOption.NUMBER, 1 + run.draw().random().nextInt(points));
    return run.draw()
        .anyOf(
            run.cluster()
                .possible(
                    List.of(kill, kill.with(FaultOption.LOSS, CrashTrigger.Loss.POWER_LOSS))));
  }
}
