package dev.labrys.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.running.ClusterFile;
import dev.labrys.experiment.Run;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.Faults;
import dev.labrys.experiment.store.Replay;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.nemesis.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Hunts draw only what a system tolerates, and what can fire.
final class SwarmTest {
  private static Swarm swarm(String system) {
    return new Swarm(
        new Experiment.ClusterPlan(system, Deployment.PROCESSES, 3, List.of()),
        OptionalInt.empty(),
        Capabilities.all().without(Capability.CHANGE_MEMBERS, "not supported"));
  }

  private static String plans(Swarm swarm) {
    return LongStream.range(0, 100)
        .mapToObj(seed -> swarm.draw(seed).nemesis().faults().fileText().orElse(""))
        .collect(Collectors.joining());
  }

  @Test
  void maelstromNodesGetNoKillPowerLossOrDuplicateAndNoWaitForAnElection() {
    Swarm swarm = swarm("maelstrom");

    assertThat(plans(swarm))
        .contains("isolate:", "pause:", "unreliable:")
        .doesNotContain("kill:", "power-loss:", "when: election")
        .doesNotContainPattern("duplicate=[1-9]");
    assertThat(swarm.exclusions()).hasSize(2);
    assertThat(swarm.exclusions().getFirst()).endsWith("kill, power-loss, duplicates");
  }

  @Test
  void aHuntOnARealClusterBeginsWithTheClassicScenarios() {
    List<Experiment> runs =
        LongStream.rangeClosed(1, 5).mapToObj(number -> swarm("ratis").draw(7, number)).toList();

    assertThat(runs).extracting(run -> run.cluster().nodes()).containsExactly(5, 3, 3, 3, 3);
    assertThat(runs)
        .extracting(run -> run.nemesis().faults().fileText().orElseThrow())
        .allMatch(plan -> plan.contains("quiet: until-recovered"))
        .satisfiesExactly(
            plan -> assertThat(plan).contains("target=minority-with-leader", "when: election"),
            plan -> assertThat(plan).contains("isolate:target=leader", "when: election"),
            plan -> assertThat(plan).contains("pause:target=leader", "when: election"),
            plan -> assertThat(plan).contains("kill:target=minority", "snapshot:"),
            plan -> assertThat(plan).containsPattern("(?s)kill:target=leader.*kill:target=leader"));
  }

  @Test
  void anUnsupportedClassicScenarioIsReplacedWithARandomRun() {
    assertThat(swarm("maelstrom").draw(7, 5)).isEqualTo(swarm("maelstrom").draw(7));
  }

  @Test
  void filesAreDamagedOnOneNodeAndOnlyIfThatIsTolerated(@TempDir Path folder) throws IOException {
    assertThat(plans(swarm(folder, ""))).doesNotContain("damage:");
    assertThat(runs(swarm(folder, "tolerates: [damaged-files]\n")))
        .extracting(run -> run.nemesis().faults().fileText().orElseThrow())
        .anyMatch(plan -> plan.contains("damage:target=one"))
        .noneMatch(plan -> plan.indexOf("damage:") != plan.lastIndexOf("damage:"));
  }

  private static Swarm running(String fields) {
    String text =
        """
        name: staging
        system: labrys-raft
        max-clients: 4
        max-rate: 60
        nodes: {a: {client: "a:1"}, b: {client: "b:1"}, c: {client: "c:1"}}
        """;
    ClusterFile file = ClusterFile.parse(Path.of("staging.yaml"), text + fields);
    return new Swarm(
        Experiment.ClusterPlan.of(file, List.of()),
        OptionalInt.empty(),
        file.allowFaults() ? Capabilities.all() : Capabilities.none());
  }

  @Test
  void runsOnARunningClusterStayWithinTheLimitsOfItsFile() {
    Swarm swarm = running("allow-faults: staging");

    assertThat(LongStream.range(0, 40).mapToObj(swarm::draw))
        .allMatch(run -> run.cluster().equals(swarm.cluster()))
        .allMatch(run -> run.load().clients() <= 4 && run.load().rate() <= 60);
    assertThat(plans(swarm))
        .contains("kill:")
        .doesNotContainPattern("(?<!snapshot):target=(all|majority)");
    assertThat(plans(running("allow-faults: staging\nallow-majority-loss: yes")))
        .contains("kill:target=all");
    assertThatThrownBy(running("")::check).hasMessageContaining("a hunt needs faults");
    assertThatThrownBy(() -> Hunt.parallel(swarm.cluster(), 2))
        .hasMessageContaining("one run at a time");
    assertThat(Replay.hunt(swarm.cluster(), 7)).endsWith("hunt --cluster staging.yaml --seed 7");
  }

  @Test
  void drawnPlansSurviveARoundTripThroughText() {
    Swarm swarm = swarm("labrys-raft");

    for (long seed = 0; seed < 100; seed++) {
      Faults drawn = swarm.draw(seed).nemesis().faults();
      assertThat(Faults.parse(drawn.fileText().orElseThrow(), Duration.ZERO)).isEqualTo(drawn);
    }
  }

  @Test
  void aSystemWithStatusThatExcludesNothingGetsEverything() {
    Swarm swarm = swarm("ratis");

    assertThat(plans(swarm))
        .contains("kill:", "power-loss:", "when: election")
        .containsPattern("duplicate=[1-9]");
    assertThat(swarm.exclusions()).isEmpty();
  }

  @Test
  void simulatedRunsOftenHaveAnAdminOperationDuringTheFailover() throws IOException {
    Experiment.ClusterPlan cluster =
        new Experiment.ClusterPlan("labrys-raft", Deployment.SIMULATION, 3, List.of());
    Swarm swarm = new Swarm(cluster, OptionalInt.of(3), Run.capabilities(cluster));

    assertThat(runs(swarm))
        .filteredOn(SwarmTest::hasAdminOperationDuringFailover)
        .hasSizeGreaterThan(30);
  }

  private static boolean hasAdminOperationDuringFailover(Experiment run) {
    Plan plan = ((Faults.Planned) run.nemesis().faults()).plan();
    List<Plan.Step> steps = ((Plan.Task.Batch) plan.steps().getFirst().task()).steps();
    Plan.Step last = steps.getLast();
    return last.task() instanceof Plan.Task.Inject(Fault fault, _, _)
        && Set.of(FaultKind.SNAPSHOT, FaultKind.TRANSFER).contains(fault.kind())
        && Math.abs(last.atNanos() - steps.get(steps.size() - 2).atNanos())
            < run.cluster().electionTimeout().toNanos();
  }

  private static Swarm swarm(Path folder, String fields, String... settings) throws IOException {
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
    return new Swarm(
        new Experiment.ClusterPlan(file.toString(), Deployment.PROCESSES, 3, List.of(settings)),
        OptionalInt.empty(),
        Capabilities.all());
  }

  private static List<Experiment> runs(Swarm swarm) {
    return LongStream.range(0, 100).mapToObj(swarm::draw).toList();
  }

  @Test
  void declaredSettingsAreVariedUnlessTheUserSetsThem(@TempDir Path folder) throws IOException {
    Swarm swarm = swarm(folder, "vary: {pre-vote: [true, false], batch: [1, 9]}\n", "batch=5");

    assertThat(runs(swarm).stream().map(run -> run.cluster().settings()).distinct())
        .containsExactlyInAnyOrder(
            List.of("pre-vote=true", "batch=5"), List.of("pre-vote=false", "batch=5"));
  }

  @Test
  void membersChangeOnlyWithTheSettingsThatTolerateIt(@TempDir Path folder) throws IOException {
    Swarm swarm =
        swarm(
            folder,
            """
            vary: {pre-vote: [true, false]}
            tolerates:
              - idle-periods
              - membership-changes: {pre-vote: true}
            """);

    assertThat(runs(swarm))
        .filteredOn(run -> run.nemesis().faults().fileText().orElseThrow().contains("remove:"))
        .isNotEmpty()
        .allMatch(run -> run.cluster().settings().contains("pre-vote=true"));
    assertThat(swarm.exclusions()).isEmpty();
  }

  @Test
  void everySystemMustRecoverFromALeaderThatStaysDown(@TempDir Path folder) throws IOException {
    assertThat(runs(swarm(folder, "")))
        .filteredOn(run -> run.nemesis().faults().fileText().orElseThrow().contains("stays:"))
        .isNotEmpty()
        .allMatch(
            run -> run.load().routing() == Client.Routing.LEADER && run.cluster().nodes() > 2);
  }

  @Test
  void noPermanentFaultFollowsAMembershipChange(@TempDir Path folder) throws IOException {
    List<String> plans =
        runs(swarm(folder, "tolerates: [membership-changes, partial-partitions]\n")).stream()
            .map(run -> run.nemesis().faults().fileText().orElseThrow())
            .toList();

    assertThat(plans)
        .anyMatch(plan -> plan.contains("remove:"))
        .anyMatch(plan -> plan.contains("stays:"))
        .noneMatch(plan -> plan.contains("remove:") && plan.contains("stays:"));
  }

  @Test
  void aSlowNetworkDuplicatesMessagesOnlyIfTheProxiesKnowTheirFraming() {
    Swarm framed = swarm("ratis");
    Swarm unframed =
        new Swarm(
            framed.cluster(),
            framed.nodes(),
            framed.capabilities().without(Capability.DROP_MESSAGES, "no framing"));

    assertThat(plans(framed)).contains("duplicate=60%");
    assertThat(plans(unframed))
        .doesNotContain("unreliable:")
        .containsPattern("latency:target=all,delay=(\\w+),jitter=\\1");
  }

  @Test
  void aPermanentFaultMustBeTolerated(@TempDir Path folder) throws IOException {
    Swarm swarm = swarm(folder, "tolerates: [partial-partitions]\ndoes-not-tolerate: [kill]\n");

    assertThat(plans(swarm)).contains("stays:").doesNotContain("kill:");
  }

  @Test
  void nothingOptionalIsToleratedByDefault(@TempDir Path folder) throws IOException {
    Swarm swarm = swarm(folder, "");

    assertThat(plans(swarm)).doesNotContain("remove:", "cut-clients:target=all");
    assertThat(swarm.exclusions()).singleElement().asString().contains("membership-changes");
  }

  @Test
  void onlyDeclaredSettingsCanVary(@TempDir Path folder) {
    assertThatThrownBy(() -> swarm(folder, "vary: {prevote: [true]}\n").draw(1))
        .hasMessageContaining("line 6: unknown setting 'prevote'");
  }
}
