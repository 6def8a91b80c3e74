package dev.labrys.raft.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.process.ProcessCluster;
import dev.labrys.cluster.process.ProcessOptions;
import dev.labrys.history.Seed;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Setup;
import dev.labrys.nemesis.Nemesis;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.proxy.EmbeddedProxies;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.raft.sim.SimulatedRaft;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.SimTimeline;
import dev.labrys.simulator.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests conditional plans, and schedules from simulation, on three labrys-raft processes.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(1200)
@Tag("night-clusters")
final class PlansOnProcessesTest {
  private static final Seed SEED = new Seed(20_262);

  @TempDir private static Path folder;
  private EmbeddedProxies proxies;
  private ProcessCluster cluster;
  private RaftNodes raft;

  @BeforeAll
  void start() throws IOException {
    proxies = NemesisDriver.proxies();

    cluster =
        ProcessCluster.start(
            ProcessOptions.of(folder.resolve("run"), 3).withLinks(proxies),
            // An isolated leader does not step down, so that it can be observed,
            // and a busy machine causes no election.
            RaftNodes.program("check-quorum=false", "election-min=2s", "election-max=3s"));
    raft = new RaftNodes(node -> cluster.directAddress(node, RaftProgram.CLIENT_PORT));
  }

  @AfterAll
  void end() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
    proxies.close();
  }

  @Test
  void conditionsOfAPlanAreDetected() throws IOException {
    List<NodeId> nodes = cluster.nodes();
    raft.write(nodes, 1);
    NodeId old = raft.leader(nodes);
    AtomicLong completed = new AtomicLong();
    Plan plan =
        Plan.parse(
            """
            plan:
              - together:
                  - {when: election, fault: "stop:target=one", for: 1s}
                  - when: operations=3
                    fault: pause:target=followers
                    during:
                      - {when: uncommitted=2, fault: "kill:target=%s", for: 1s}
            end:
              permanent: isolate:target=minority,direction=both
            """
                .formatted(old));
    try (NemesisDriver driver = new NemesisDriver(cluster, nodes, SEED)) {
      driver.play(plan, completed::get);
      while (driver.begun().isEmpty()) {
        raft.writeBriefly(old, "early");
        completed.incrementAndGet();
      }
      assertThat(completed.get()).isGreaterThanOrEqualTo(3);
      driver.await(FaultPhase.IN_FORCE, 1);

      while (driver.begun().size() < 2) {
        raft.writeBriefly(old, "late");
      }
      assertThat(driver.begun().getLast()).isEqualTo("kill:target=" + old);
      RaftNodes.until("the plan is over", driver::isPlanOver);
      driver.await(FaultPhase.IN_FORCE, 4);
      assertThat(driver.begun())
          .extracting(fault -> fault.substring(0, fault.indexOf(':')))
          .containsExactly("pause", "kill", "stop", "isolate");
      raft.write(nodes, 6);
      driver.heal();
    }
    for (NodeId node : nodes) {
      assertThat(raft.read(node)).isEqualTo(RaftNodes.found(6));
    }
  }

  @Test
  void simulatedScheduleIsReplayed() throws IOException {
    List<String> simulated = new ArrayList<>();
    Simulation simulation =
        new Simulation(new SimulatedRaft(RaftSetup.parse(List.of())), 3, 3, SEED);
    simulation.start();
    SimCluster simulatedCluster = new SimCluster(simulation);
    Setup setup =
        new Setup(
            List.of("n1"),
            List.of(new Setup.ModelCheck("register", "linearizable")),
            List.of(Guarantee.values()),
            1,
            1,
            Setup.FaultSource.NEMESIS,
            Map.of(),
            true,
            List.of(),
            false);
    RunRecorder recorder = RunRecorder.inMemory(setup, simulation::nowNanos);
    Nemesis nemesis =
        new Nemesis(
            simulatedCluster,
            simulatedCluster.nodes(),
            new SimTimeline(simulation),
            SEED.stream("nemesis"),
            recorder::record,
            incident -> {
              if (incident.phase() == FaultPhase.BEGINS) {
                simulated.add(incident.fault().toString());
              }
            });
    Plan plan =
        Plan.parse(
            """
            plan:
              - when: election
                fault: isolate:target=leader,direction=both
                for: 700ms..900ms
                during:
                  - {wait: 200ms, at: 600ms}
                  - {fault: "kill:target=one", for: 300ms}
              - {fault: "split:layout=halves", for: 500ms}
              - {fault: "pause:target=minority", for: 300ms, repeat: 2, quiet: 200ms}
            """);
    nemesis.play(plan, SEED, () -> 0, () -> {});
    simulation.run(20_000_000_000L);
    assertThat(simulated).hasSize(5);

    Plan schedule = Plan.replay(recorder.events().faults(), 0);
    List<NodeId> nodes = cluster.nodes();
    try (NemesisDriver driver = new NemesisDriver(cluster, nodes, SEED)) {
      driver.play(schedule);
      driver.await(FaultPhase.HEALED, 5);

      assertThat(driver.begun()).isEqualTo(simulated);
      driver.heal();
      raft.write(nodes, 7);
    }
  }
}
