package dev.labrys.harness.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.RunsToClean;
import dev.labrys.cluster.machine.KernelLinks;
import dev.labrys.cluster.machine.NodeConditionInjector;
import dev.labrys.cluster.process.ProcessLeftovers;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Processes;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.ExperimentFile;
import dev.labrys.harness.engine.spec.LinkPlan;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.RunReport;
import dev.labrys.history.record.Entry;
import dev.labrys.nemesis.links.ProxyLeftovers;
import dev.labrys.nemesis.links.ShopifyToxiproxy;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests complete runs on real processes.
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
final class ProcessRunTest {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);

  @TempDir private Path folder;

  private static Experiment experiment(String workload, Duration time, String... settings) {
    return experiment(workload, time, new LinkPlan.Automatic(), settings);
  }

  private static Experiment experiment(
      String workload, Duration time, LinkPlan links, String... settings) {
    return new Experiment(
        workload,
        7,
        new ClusterPlan("labrys-raft", Deployment.PROCESSES, 3, Settings.of(settings)).with(links),
        new Experiment.Load(workload, 6, 100, time, Duration.ofSeconds(2), Client.Routing.OWN_NODE),
        new Experiment.NemesisPlan(
            Plan.parse(
                """
                500ms..2s isolate:target=leader,direction=both
                1s..3s    pause:target=n2
                3s..4s    kill:target=leader
                """),
            Duration.ofSeconds(20)));
  }

  private RunFolder make(Experiment experiment) throws IOException {
    return RunFolder.create(folder.resolve("runs"), experiment.name(), Instant.now());
  }

  /// The only run on a real cluster in the first tier.
  @Test
  void correctRaftIsValidAndLeavesNothingBehind() throws IOException {
    // No fault depends on finding the leader, and killing all nodes forces an election.
    String plan =
        """
        plan:
          - {when: operations=100, fault: "isolate:target=n1,direction=both", for: 2s}
          - {when: operations=50, fault: "pause:target=n2", for: 1s}
          - {when: operations=50, fault: "kill:target=all", for: 1s}
        end: {quiet: until-recovered}
        """;
    Experiment experiment =
        experiment("register", Duration.ofMinutes(3)).toBuilder()
            .nemesis(new Experiment.NemesisPlan(Plan.parse(plan), Duration.ofSeconds(20)))
            .build();
    RunFolder made = make(experiment);

    RunReport report = Reports.perform(Run.of(experiment, made, new Drivers()));

    assertThat(report.conclusion().status()).as("%s", report.conclusion()).isEqualTo(Status.VALID);
    assertThat(report.faults()).hasSize(3);
    assertThat(report.faults())
        .extracting(RunReport.Fault::outcome)
        .containsOnly(RunReport.FaultOutcome.HEALED);
    assertThat(report.nodes()).hasSize(3).allSatisfy(node -> assertThat(node.log()).isNotEmpty());
    assertThat(report.leaderTerms()).isNotEmpty();
    assertThat(made.report()).isNotEmptyFile();
    assertThat(made.reproduce()).content().contains("labrys replay " + made.path());
    assertThat(made.nodes()).isDirectoryContaining("glob:**/n1.log");
    assertThat(made.nodes()).isDirectoryNotContaining("glob:**/n1");
    nothingIsLeft();
  }

  @Test
  @Tag("night-clusters")
  void externallyKilledNodeDoesNotPass() throws IOException {
    Experiment defaults = experiment("register", Duration.ofSeconds(4));
    Experiment experiment =
        new Experiment(
            defaults.name(),
            defaults.seed(),
            defaults.cluster(),
            defaults.load(),
            new Experiment.NemesisPlan(Plan.NONE, Duration.ofSeconds(20)));
    RunFolder made = make(experiment);
    Thread killer = Thread.ofVirtual().start(() -> killDuringLoad(made));

    RunReport report;
    try {
      report = Reports.perform(Run.of(experiment, made, new Drivers()));
    } finally {
      killer.interrupt();
    }

    assertThat(report.conclusion().status())
        .as("%s", report.conclusion())
        .isEqualTo(Status.INCONCLUSIVE);
    assertThat(report.conclusion().reasons().getFirst())
        .contains("n1 exited with SIGKILL; its last output: ");
    nothingIsLeft();
  }

  private static void killDuringLoad(RunFolder run) {
    try {
      while (!Files.exists(run.history()) || !Files.readString(run.history()).contains("invoke")) {
        if (!Await.sleep(Duration.ofMillis(20))) {
          return;
        }
      }
      Matcher pid =
          Pattern.compile("\"pid\":(\\d+)")
              .matcher(Files.readString(run.nodes().resolve("n1.log")));
      assertThat(pid.find()).isTrue();
      ProcessHandle.of(Long.parseLong(pid.group(1))).orElseThrow().destroyForcibly();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /// Skipped where disks that can lose power are unavailable.
  @Test
  @Tag("night-clusters")
  void replaysViolationBetweenSimulationAndProcesses() throws IOException {
    Assumptions.assumeTrue(NodeConditionInjector.probe().has(Capability.LOSE_UNSYNCED_WRITES));
    String schedule =
        """
        1s..2s timer-drift:target=n2,rate=-20%
        3s..4s power-loss:target=all
        """;

    String simulated = loseAcknowledgedWrites(Deployment.SIMULATION, schedule);
    String actual = loseAcknowledgedWrites(Deployment.PROCESSES, simulated);
    String again = loseAcknowledgedWrites(Deployment.SIMULATION, actual);

    assertThat(List.of(simulated, actual, again))
        .allMatch(done -> done.contains("timer-drift:target=n2,rate=-20%"))
        .allMatch(done -> done.contains("power-loss:target=n1+n2+n3"));
    nothingIsLeft();
  }

  /// Makes a Raft without fsync lose acknowledged writes. A loss is visible if a read precedes the
  /// next write, which is likely for one of many objects.
  ///
  /// @return the faults that were actually injected
  private String loseAcknowledgedWrites(Deployment deployment, String schedule) throws IOException {
    Experiment other = experiment("register:keys=50", Duration.ofSeconds(12));
    Experiment experiment =
        new Experiment(
            other.name(),
            7,
            new ClusterPlan("labrys-raft", deployment, 3, Settings.of("fsync=never")),
            other.load(),
            new Experiment.NemesisPlan(Plan.parse(schedule), Duration.ofSeconds(20)));
    RunFolder made = make(experiment);

    RunReport report = Reports.perform(Run.of(experiment, made, new Drivers()));

    assertThat(report.conclusion().status())
        .as("%s", report.conclusion())
        .isEqualTo(Status.INVALID);
    return made.injectedFaults().text();
  }

  /// No leader can be elected before the planned end of the load, but recovery is within its bound.
  @Test
  @Tag("night-clusters")
  void extendsLoadUntilRecoveryIsDecided() throws IOException {
    Experiment experiment =
        Samples.recoveringLate(Deployment.PROCESSES, 1, "election-min=3s", "election-max=4s");
    RunFolder made = make(experiment);

    RunReport report = Reports.perform(Run.of(experiment, made, new Drivers()));

    assertThat(report.checkResults())
        .filteredOn(each -> each.checker().equals("liveness"))
        .extracting(CheckResult::status)
        .as("%s", report.checkResults())
        .containsExactly(Status.VALID);
    nothingIsLeft();
  }

  @Test
  @Tag("night-clusters")
  void healsAndCleansUpExternalToxiproxy() throws IOException {
    try (ShopifyToxiproxy server = ShopifyToxiproxy.start()) {
      LinkPlan.Server links = LinkPlan.Server.of(server.url());
      Experiment experiment = experiment("register", Duration.ofSeconds(15), links);
      RunFolder made = make(experiment);

      RunReport report = Reports.perform(Run.of(experiment, made, new Drivers()));

      requireHealed(report);
      assertThat(made.readExperiment().cluster().links().text()).isEqualTo(server.url().toString());
      assertThat(new ProxyLeftovers(links.api()).find(RunsToClean.ALL)).isEmpty();
    }
    nothingIsLeft();
  }

  @Test
  @Tag("night-clusters")
  void healsAndCleansUpKernelLinks() throws IOException {
    KernelLinks.probe().unsupportedReason(Capability.CUT_LINKS).ifPresent(Assumptions::abort);
    LinkPlan links = LinkPlan.parse("kernel");
    Experiment defaults = experiment("register", Duration.ofSeconds(15), links);
    Experiment experiment =
        new Experiment(
            defaults.name(),
            defaults.seed(),
            defaults.cluster(),
            defaults.load(),
            new Experiment.NemesisPlan(
                Plan.parse(
                    defaults.nemesis().plan().text() + "4s..7s lose-packets:target=all,drop=20%\n"),
                defaults.nemesis().recovery()));
    RunFolder made = make(experiment);

    RunReport report = Reports.perform(Run.of(experiment, made, new Drivers()));

    requireHealed(report);
    assertThat(report.faults())
        .filteredOn(fault -> fault.text().startsWith("lose-packets"))
        .extracting(RunReport.Fault::outcome)
        .containsExactly(RunReport.FaultOutcome.HEALED);
    assertThat(made.readExperiment().cluster().links()).isEqualTo(new LinkPlan.Kernel());
    nothingIsLeft();
  }

  @Test
  @Tag("night-clusters")
  void stopsAtViolationOnRequest() throws IOException {
    Experiment experiment = experiment("register", Duration.ofMinutes(4), "reads=local");
    RunFolder made = make(experiment);

    RunReport report =
        Reports.perform(Run.of(experiment, made, new Drivers()).endingAtViolation(true));

    assertThat(report.conclusion().status()).isEqualTo(Status.INVALID);
    assertThat(report.run().durationNanos()).isLessThan(TimeUnit.MINUTES.toNanos(4));
    nothingIsLeft();
  }

  @Test
  @Tag("night-clusters")
  void runOfKilledRunnerIsCheckedAndLeavesNothingBehind() throws IOException, InterruptedException {
    try (ShopifyToxiproxy server = ShopifyToxiproxy.start()) {
      LinkPlan.Server links = LinkPlan.Server.of(server.url());
      judgeKilled(links);
      ProxyLeftovers proxies = new ProxyLeftovers(links.api());
      // Two links for each pair of the three nodes, and one to each node for clients.
      assertThat(proxies.remove(RunsToClean.ORPHANS)).hasSize(9);
      assertThat(proxies.find(RunsToClean.ALL)).isEmpty();
    }
  }

  private void judgeKilled(LinkPlan links) throws IOException, InterruptedException {
    Experiment experiment = experiment("register", Duration.ofMinutes(10), links);
    RunFolder made = make(experiment);
    ExperimentFile.of(experiment, false).write(made.experiment());
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(KillableRun.class.getName());
    command.add(made.path().toString());
    Path said = folder.resolve("said");
    Process runner =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile()).start();
    try {
      awaitHeartbeat(made.history(), runner);
    } finally {
      runner.destroyForcibly().waitFor();
    }

    RunReport report = Reports.of(made);

    assertThat(report.conclusion().status())
        .as("%s", report.conclusion())
        .isEqualTo(Status.INCONCLUSIVE);
    assertThat(report.history().size()).isPositive();
    assertThat(report.checkResults())
        .filteredOn(each -> each.checker().equals("host"))
        .extracting(CheckResult::status)
        .containsExactly(Status.VALID);
    new ProcessLeftovers().remove(RunsToClean.ORPHANS);
    nothingIsLeft();
  }

  /// The coverage of a short run depends on the timing of elections.
  private static void requireHealed(RunReport report) {
    assertThat(report.conclusion().status())
        .as("%s", report.conclusion())
        .isNotEqualTo(Status.INVALID);
    assertThat(report.faults())
        .extracting(RunReport.Fault::outcome)
        .contains(RunReport.FaultOutcome.HEALED)
        .doesNotContain(RunReport.FaultOutcome.FAILED, RunReport.FaultOutcome.LASTED);
  }

  private void nothingIsLeft() throws IOException {
    Processes.awaitNoneBelow(folder);
  }

  /// Waits until clients have run, and the host monitor has written a heartbeat.
  private static void awaitHeartbeat(Path file, Process runner) throws IOException {
    boolean inTime =
        Await.until(
            Duration.ofNanos(TIMEOUT_NANOS),
            () -> {
              assertThat(runner.isAlive()).as("the runner is alive").isTrue();
              return Files.exists(file)
                  && Files.readString(file).lines().count() >= 100
                  && Files.readString(file).contains(Entry.HostMonitored.class.getSimpleName());
            });
    assertThat(inTime).as("heartbeat written in time").isTrue();
  }
}
