package dev.labrys.harness.engine;

import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.plan.Plan;
import java.time.Duration;

/// Experiments for tests.
public final class Samples {
  /// Shared by all tests, so that each system is built once.
  public static final Drivers DRIVERS = new Drivers();

  private Samples() {}

  public static Experiment simulated(
      String workload, String faults, long seed, String... settings) {
    Plan selected = Plan.select(faults, cluster(settings).electionTimeout());
    return simulated(
        workload, new Experiment.NemesisPlan(selected, Duration.ofSeconds(5)), seed, settings);
  }

  private static ClusterPlan cluster(String... settings) {
    return new ClusterPlan("labrys-raft", Deployment.SIMULATION, 5, Settings.of(settings));
  }

  public static Experiment simulated(
      String workload, Experiment.NemesisPlan nemesis, long seed, String... settings) {
    return new Experiment(
        workload,
        seed,
        cluster(settings),
        new Experiment.Load(
            workload,
            10,
            100,
            Duration.ofSeconds(20),
            Duration.ofSeconds(2),
            Client.Routing.OWN_NODE),
        nemesis);
  }

  /// Like [#simulated], with three nodes and fewer operations.
  public static Experiment small(String workload, String faults, long seed, String... settings) {
    Experiment sample = simulated(workload, faults, seed, settings);
    return new Experiment(
        workload,
        seed,
        sample.cluster().with(3, Settings.of(settings)),
        sample.toBuilder().rate(40).build().load(),
        sample.nemesis());
  }

  /// Returns a short run in which all nodes restart shortly before the planned end of the load.
  public static Experiment recoveringLate(Deployment deployment, int nodes, String... settings) {
    return new Experiment(
        "late",
        5,
        new ClusterPlan("labrys-raft", deployment, nodes, Settings.of(settings)),
        new Experiment.Load(
            "register",
            3,
            100,
            Duration.ofSeconds(3),
            Duration.ofSeconds(1),
            Client.Routing.OWN_NODE),
        new Experiment.NemesisPlan(
            Plan.parse("300ms..600ms kill:target=all\n"), Duration.ofSeconds(20)));
  }
}
