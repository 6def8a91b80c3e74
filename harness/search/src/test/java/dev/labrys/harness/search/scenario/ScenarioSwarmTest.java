package dev.labrys.harness.search.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.search.campaign.RunExecutor;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Hunts draw only what a system tolerates, and what can fire.
@Tag("gate")
final class ScenarioSwarmTest {
  private static ScenarioSwarm swarm(String system) {
    return new ScenarioSwarm(
        new ClusterPlan(system, Deployment.PROCESSES, 3, Settings.NONE),
        OptionalInt.empty(),
        Capabilities.all().without(Capability.CHANGE_MEMBERS, "not supported"));
  }

  private static Stream<Experiment> runs(ScenarioSwarm swarm, int count) {
    return swarm
        .slots(new Seed(7))
        .limit(count)
        .map(slot -> swarm.draw(slot.scenario(), slot.seed()));
  }

  private static List<Experiment> runs(ScenarioSwarm swarm) {
    return runs(swarm, 100).toList();
  }

  private static String plans(ScenarioSwarm swarm) {
    return runs(swarm, 500).map(run -> run.nemesis().plan().text()).collect(Collectors.joining());
  }

  private static ScenarioSwarm simulated(List<Scenario> table) throws IOException {
    ClusterPlan cluster = new ClusterPlan("labrys-raft", Deployment.SIMULATION, 3, Settings.NONE);
    return new ScenarioSwarm(
        cluster,
        OptionalInt.empty(),
        Samples.DRIVERS.of(cluster).capabilities(),
        table,
        ScenarioSwarm.Choices.NONE);
  }

  private static Scenario scenario(String name, int weight) {
    return new Scenario(
        name, "", new Scenario.Weight(weight, 1, 1), List.of(), Mixed.SCENARIO.draw());
  }

  @Test
  void addingAScenarioDoesNotChangeTheRunsOfTheOthers() throws IOException {
    List<Scenario> table = new ArrayList<>(Scenarios.ALL);
    table.add(2, scenario("added", 50));

    List<Experiment> others =
        runs(simulated(table), 300).filter(run -> !run.name().equals("hunt-added")).toList();

    assertThat(others)
        .hasSizeBetween(150, 299)
        .isEqualTo(runs(simulated(Scenarios.ALL), others.size()).toList());
  }

  @Test
  void selectingAScenarioDoesNotChangeItsRuns() throws IOException {
    ScenarioSwarm all = simulated(Scenarios.ALL);

    assertThat(runs(all.only(List.of(IdleClientsScenario.SCENARIO)), 5).toList())
        .doesNotHaveDuplicates()
        .isEqualTo(runs(all, 300).filter(run -> run.name().equals("hunt-idle")).limit(5).toList());
  }

  @Test
  void interleavesScenariosByWeight() throws IOException {
    ScenarioSwarm swarm = simulated(List.of(scenario("a", 3), scenario("b", 1)));

    assertThat(
            swarm.slots(new Seed(1)).limit(10).map(slot -> slot.scenario().name() + slot.number()))
        .containsExactly("a1", "b2", "a3", "a4", "a5", "b6", "a7", "a8", "a9", "b10");
  }

  @Test
  void firstStartsDoNotCrowdOutTheOtherScenariosOfASingleServer() {
    ClusterPlan etcd = new ClusterPlan("etcd", Deployment.SIMULATION, 1, Settings.NONE);

    assertThat(
            new ScenarioSwarm(etcd, OptionalInt.of(1), Capabilities.all())
                .slots(new Seed(1))
                .limit(100))
        .filteredOn(slot -> slot.scenario().equals(CrashPointScenarios.SOLE_FIRST_START))
        .hasSizeBetween(10, 50);
  }

  @Test
  void weighsAScenarioByTheDrawnElectionTimeout() {
    Scenario slow =
        new Scenario("slow", "", new Scenario.Weight(1, 1, 9), List.of(), Mixed.SCENARIO.draw());

    // A quarter of the settings that etcd varies have a long timeout, so three quarters of the runs
    // do.
    assertThat(runs(swarm("etcd").only(List.of(slow)), 200))
        .filteredOn(run -> ClusterProfile.of(run.cluster()) == ClusterProfile.SLOW)
        .hasSizeBetween(125, 175);
  }

  @Test
  void everyScenarioDrawsValidRuns() throws IOException {
    ScenarioSwarm swarm = simulated(Scenarios.ALL);

    for (Scenario scenario : swarm.scenarios()) {
      for (int seed = 0; seed < 20; seed++) {
        assertThat(Run.check(swarm.draw(scenario, seed), Samples.DRIVERS)).isEmpty();
      }
    }
  }

  @Test
  void secondVersionMakesHuntsUpgradeAndRollBack() {
    ClusterPlan etcd =
        new ClusterPlan(
            "etcd", Deployment.PROCESSES, 3, Settings.of("version=3.6.18", "upgrade-to=3.7.5"));
    List<Plan> plans =
        runs(new ScenarioSwarm(etcd, OptionalInt.empty(), Capabilities.all()), 40)
            .map(run -> run.nemesis().plan())
            .toList();

    assertThat(plans.get(1).faultsByName()).containsKey("upgrade");
    assertThat(plans)
        .flatMap(plan -> plan.faultsByName().keySet())
        .contains("downgrade")
        .anyMatch(name -> name.startsWith("command"));
    assertThat(plans).allSatisfy(plan -> assertThat(Plan.parse(plan.text())).isEqualTo(plan));
    assertThat(swarm("etcd").inapplicable()).containsKeys(Upgrade.ROLLING, Upgrade.MIXED_VERSIONS);
  }

  @Test
  void scenarioNamesAreUnique() {
    assertThat(Scenarios.ALL).extracting(Scenario::name).doesNotHaveDuplicates();
  }

  @Test
  void maelstromNodesGetNoKillPowerLossOrDuplicateAndNoWaitForAnElection() {
    ScenarioSwarm swarm = swarm("maelstrom");

    assertThat(plans(swarm))
        .contains("isolate:", "pause:", "unreliable:")
        .doesNotContain("kill:", "power-loss:", "when: election")
        .doesNotContainPattern("duplicate=[1-9]");
    assertThat(swarm.exclusions()).hasSize(2);
    assertThat(swarm.exclusions().getFirst()).endsWith("kill, power-loss, duplicates");
  }

  @Test
  void huntOnARealClusterBeginsWithTheClassicScenarios() {
    List<Experiment> runs = runs(swarm("ratis"), 6).skip(1).toList();

    assertThat(runs(swarm("ratis"), 1).map(Experiment::name)).containsExactly("hunt-availability");

    assertThat(runs.getFirst().cluster().nodes()).isEqualTo(5);
    assertThat(runs).allMatch(run -> run.load().routing() == Client.Routing.OWN_NODE);
    assertThat(runs)
        .extracting(run -> run.nemesis().plan().text())
        .noneMatch(plan -> plan.contains("quiet: until-recovered"))
        .satisfiesExactly(
            plan -> assertThat(plan).contains("target=minority-with-leader", "when: election"),
            plan -> assertThat(plan).contains("disconnect:target=leader", "when: election"),
            plan -> assertThat(plan).contains("pause:target=leader", "when: election"),
            plan -> assertThat(plan).contains("kill:target=minority", "snapshot:"),
            plan -> assertThat(plan).containsPattern("(?s)kill:target=leader.*kill:target=leader"));
  }

  @Test
  void skipsScenariosWhoseFaultsAreNotTolerated() {
    ScenarioSwarm swarm = swarm("maelstrom");

    assertThat(swarm.scenarios()).doesNotContain(LeaderLoss.KILLED_SUCCESSOR);
    assertThat(swarm.inapplicable())
        .containsEntry(LeaderLoss.KILLED_SUCCESSOR, "the system does not tolerate 'kill'");
  }

  @Test
  void filesAreDamagedOnOneMinorityAndOnlyAsTolerated(@TempDir Path folder) throws IOException {
    assertThat(plans(swarm(folder, ""))).doesNotContain("corrupt:");
    assertThat(plans(swarm(folder, "tolerates: [corrupt-files]\n")))
        .contains("file=log,how=bit-flip", "file=snapshot,how=bit-flip")
        .doesNotContain("truncate");
    ScenarioSwarm swarm = swarm(folder, "tolerates: [corrupt-files, truncated-files]\n");
    assertThat(plans(swarm)).contains("file=log,how=truncate", "file=snapshot,how=truncate");
    for (Experiment run : runs(swarm.only(List.of(DamagedFile.SCENARIO)))) {
      assertThat(
              run.nemesis().plan().faults().stream()
                  .filter(fault -> fault.kind() == FaultKind.CORRUPT)
                  .flatMap(fault -> fault.nodes().stream())
                  .distinct())
          .hasSize((run.cluster().nodes() - 1) / 2);
    }
  }

  @Test
  void theSoleWitnessIsInNeitherMinority(@TempDir Path folder) throws IOException {
    for (Experiment run : runs(swarm(folder, "").only(List.of(SoleWitnessScenario.SCENARIO)))) {
      Set<Fault> faults = run.nemesis().plan().faults();
      int minority = run.cluster().nodes() / 2;
      assertThat(faults)
          .extracting(fault -> fault.nodes().size())
          .containsExactlyInAnyOrder(minority, minority, 1);
      assertThat(faults)
          .flatExtracting(Fault::nodes)
          .containsExactlyInAnyOrderElementsOf(run.cluster().nodeNames());
    }
  }

  @Test
  void blackoutsLosePowerOnlyIfThatIsTolerated(@TempDir Path folder) throws IOException {
    List<Scenario> blackout = List.of(Blackout.SCENARIO);
    assertThat(plans(swarm(folder, "").only(blackout)))
        .contains("kill:target=all", "power-loss:target=all");
    assertThat(plans(swarm(folder, "does-not-tolerate: [power-loss]\n").only(blackout)))
        .doesNotContain("power-loss");
  }

  private static ScenarioSwarm running(String fields) {
    String text =
        """
        name: staging
        system: labrys-raft
        max-clients: 4
        max-rate: 60
        nodes: {a: {client: "a:1"}, b: {client: "b:1"}, c: {client: "c:1"}}
        """;
    ClusterFile file = ClusterFile.parse(Path.of("staging.yaml"), text + fields);
    return new ScenarioSwarm(
        ClusterPlan.of(file, Settings.NONE),
        OptionalInt.empty(),
        file.allows(ClusterFile.Consent.FAULTS) ? Capabilities.all() : Capabilities.none());
  }

  @Test
  void runsOnARunningClusterStayWithinTheLimitsOfItsFile() {
    ScenarioSwarm swarm = running("allow-faults: staging");

    assertThat(runs(swarm))
        .allMatch(run -> run.cluster().equals(swarm.cluster()))
        .allMatch(run -> run.load().clients() <= 4 && run.load().rate() <= 60);
    assertThat(plans(swarm))
        .contains("kill:")
        .doesNotContainPattern("(?<!snapshot):target=(all|majority)");
    assertThat(plans(running("allow-faults: staging\nallow-majority-loss: yes")))
        .contains("kill:target=all");
    assertThatThrownBy(() -> running("")).hasMessageContaining("a hunt needs faults");
    assertThatThrownBy(() -> new RunExecutor(Path.of("runs"), Samples.DRIVERS, swarm.cluster(), 2))
        .hasMessageContaining("one run at a time");
  }

  @Test
  void drawnPlansSurviveARoundTripThroughText() {
    ScenarioSwarm simulated =
        new ScenarioSwarm(
            new ClusterPlan("etcd-raft", Deployment.SIMULATION, 3, Settings.NONE),
            OptionalInt.empty(),
            Capabilities.all());

    for (Experiment run :
        Stream.concat(runs(swarm("labrys-raft")).stream(), runs(simulated, 300)).toList()) {
      Plan drawn = run.nemesis().plan();
      assertThat(Plan.parse(drawn.text())).isEqualTo(drawn);
    }
  }

  @Test
  void systemWithStatusThatExcludesNothingGetsEverything() {
    ScenarioSwarm swarm = swarm("ratis");

    assertThat(plans(swarm))
        .contains("kill:", "power-loss:", "when: election")
        .containsPattern("duplicate=[1-9]");
    assertThat(swarm.exclusions()).isEmpty();
  }

  @Test
  void simulatedRunsOftenHaveAnAdminOperationDuringTheFailover() throws IOException {
    ClusterPlan cluster = new ClusterPlan("labrys-raft", Deployment.SIMULATION, 3, Settings.NONE);
    ScenarioSwarm swarm =
        new ScenarioSwarm(cluster, OptionalInt.of(3), Samples.DRIVERS.of(cluster).capabilities());

    assertThat(runs(swarm.only(List.of(Mixed.SCENARIO))))
        .filteredOn(ScenarioSwarmTest::hasAdminOperationDuringFailover)
        .hasSizeGreaterThan(30);
  }

  private static boolean hasAdminOperationDuringFailover(Experiment run) {
    Plan plan = run.nemesis().plan();
    List<Plan.Step> steps = ((Plan.Task.Batch) plan.steps().getFirst().task()).steps();
    Plan.Step last = steps.getLast();
    return last.task() instanceof Plan.Task.Inject(Fault fault, _, _)
        && Set.of(FaultKind.SNAPSHOT, FaultKind.TRANSFER).contains(fault.kind())
        && Math.abs(last.atNanos() - steps.get(steps.size() - 2).atNanos())
            < run.cluster().electionTimeout().toNanos();
  }

  private static ScenarioSwarm swarm(Path folder, String fields, String... settings)
      throws IOException {
    Path file = folder.resolve("myraft.yaml");
    Files.writeString(
        file,
        """
        name: myraft
        start: node
        status: true
        election-timeout: 500ms
        settings: {pre-vote: "false", batch: "1"}
        """
            + fields);
    return new ScenarioSwarm(
        new ClusterPlan(file.toString(), Deployment.PROCESSES, 3, Settings.of(settings)),
        OptionalInt.empty(),
        Capabilities.all());
  }

  @Test
  void consecutiveRealRunsCoverEveryWorkloadOfTheSystem() {
    ScenarioSwarm swarm = swarm("etcd").only(List.of(LeaderLoss.ISOLATED));

    for (int seed = 0; seed < 10; seed++) {
      assertThat(swarm.slots(new Seed(seed)).limit(6).map(swarm::draw))
          .extracting(run -> Workloads.nameIn(run.load().workload()))
          .containsExactlyInAnyOrder(
              "list-append", "revision", "watch", "lease", "register", "cas-register");
    }
  }

  @Test
  void someRealRunsCloseConnectionsAndOthersHoldTheirData() {
    assertThat(runs(swarm("etcd").only(List.of(LeaderLoss.ISOLATED))))
        .extracting(run -> run.nemesis().plan().faultsByName().keySet())
        .containsOnly(Set.of("isolate"), Set.of("disconnect"));
  }

  @Test
  void declaredSettingsAreVariedUnlessTheUserSetsThem(@TempDir Path folder) throws IOException {
    ScenarioSwarm swarm =
        swarm(folder, "vary: {pre-vote: [true, false], batch: [1, 9]}\n", "batch=5");

    assertThat(runs(swarm))
        .filteredOn(run -> run.load().preload() == 0)
        .extracting(run -> run.cluster().settings().assignments())
        .containsOnly(List.of("pre-vote=true", "batch=5"), List.of("pre-vote=false", "batch=5"));
    assertThat(swarm.draw(SlowCatchUp.SCENARIO, 1).cluster().settings().assignments())
        .containsExactly("batch=5");
  }

  @Test
  void membersChangeOnlyWithTheSettingsThatTolerateIt(@TempDir Path folder) throws IOException {
    ScenarioSwarm swarm =
        swarm(
            folder,
            """
            vary: {pre-vote: [true, false]}
            tolerates:
              - idle-periods
              - membership-changes: {pre-vote: true}
            """);

    assertThat(runs(swarm))
        .filteredOn(run -> run.nemesis().plan().text().contains("remove:"))
        .isNotEmpty()
        .allMatch(run -> run.cluster().settings().isTrue("pre-vote"));
    assertThat(swarm.scenarios()).contains(Membership.SCENARIO);
  }

  @Test
  void everySystemMustRecoverFromALeaderThatStaysDown(@TempDir Path folder) throws IOException {
    assertThat(runs(swarm(folder, "")))
        .filteredOn(run -> run.nemesis().plan().text().contains("permanent:"))
        .isNotEmpty()
        .allMatch(
            run -> run.load().routing() == Client.Routing.LEADER && run.cluster().nodes() > 2);
  }

  @Test
  void noPermanentFaultFollowsAMembershipChange(@TempDir Path folder) throws IOException {
    List<String> plans =
        runs(swarm(folder, "tolerates: [membership-changes, partial-partitions]\n")).stream()
            .map(run -> run.nemesis().plan().text())
            .toList();

    assertThat(plans)
        .anyMatch(plan -> plan.contains("remove:"))
        .anyMatch(plan -> plan.contains("permanent:"))
        .noneMatch(plan -> plan.contains("remove:") && plan.contains("permanent:"));
  }

  @Test
  void slowNetworkDuplicatesMessagesOnlyIfTheProxiesKnowTheirFraming() {
    ScenarioSwarm framed = swarm("ratis");
    ScenarioSwarm unframed =
        new ScenarioSwarm(
            framed.cluster(),
            OptionalInt.empty(),
            Capabilities.all().without(Capability.DROP_MESSAGES, "no framing"));

    assertThat(plans(framed)).contains("duplicate=60%");
    assertThat(plans(unframed))
        .doesNotContain("unreliable:")
        .containsPattern("latency:target=all,delay=(\\w+),jitter=\\1");
  }

  @Test
  void permanentFaultMustBeTolerated(@TempDir Path folder) throws IOException {
    ScenarioSwarm swarm =
        swarm(folder, "tolerates: [partial-partitions]\ndoes-not-tolerate: [kill]\n");

    assertThat(plans(swarm)).contains("permanent:").doesNotContain("kill:");
  }

  @Test
  void nothingOptionalIsToleratedByDefault(@TempDir Path folder) throws IOException {
    ScenarioSwarm swarm = swarm(folder, "");

    assertThat(plans(swarm)).doesNotContain("remove:", "cut-clients:target=all");
    assertThat(swarm.inapplicable().get(Membership.SCENARIO)).contains("membership-changes");
  }

  @Test
  void onlyDeclaredSettingsCanVary(@TempDir Path folder) {
    assertThatThrownBy(() -> swarm(folder, "vary: {prevote: [true]}\n"))
        .hasMessageContaining("line 6: myraft has no setting 'prevote'");
  }

  @Test
  void restrictsAVariedSettingToTheGivenValues() throws IOException {
    ScenarioSwarm swarm =
        ScenarioSwarm.of(
            new ClusterPlan(
                "labrys-raft", Deployment.SIMULATION, 3, Settings.of("batch-entries=2,3")),
            OptionalInt.empty(),
            KnownFindings.NONE,
            Samples.DRIVERS);

    assertThat(
            swarm
                .slots(new Seed(1))
                .limit(20)
                .map(slot -> swarm.draw(slot.scenario(), slot.seed())))
        .noneMatch(run -> run.huntContext().drawnSettings().contains("batch-entries"))
        .extracting(run -> run.cluster().settings().text("batch-entries"))
        .containsOnly("2", "3");
  }
}
