package dev.labrys.harness.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.harness.engine.Drivers;
import dev.labrys.harness.engine.Run;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.SupportedWorkloads;
import dev.labrys.harness.engine.spec.ViolationCircumstances;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.report.RunReport;
import dev.labrys.history.Operation;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.node.Observer;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests complete simulated runs: they are deterministic, valid for a correct Raft, and invalid for
/// one that serves local reads.
final class SimulatedRunTest {
  private static final String FAULTS = "partition,kill,pause,latency,stall-timers";

  @TempDir private Path folder;

  private RunFolder make(Experiment experiment) throws IOException {
    return RunFolder.create(folder, experiment.name(), Instant.EPOCH);
  }

  private RunReport run(Experiment experiment) throws IOException {
    return Reports.perform(Run.of(experiment, make(experiment), Samples.DRIVERS));
  }

  @Test
  void isDeterministicByteForByte() throws IOException {
    Experiment experiment = Samples.small("mixed", FAULTS, 11);
    RunFolder one = make(experiment);
    RunFolder other = make(experiment);

    Reports.perform(Run.of(experiment, one, new Drivers()));
    Reports.perform(Run.of(experiment, other, new Drivers()));

    assertThat(Files.mismatch(one.history(), other.history())).isEqualTo(-1);
    assertThat(one.history()).isNotEmptyFile();
  }

  private static Stream<String> workloads() {
    return SupportedWorkloads.of(Samples.small("register", FAULTS, 1).cluster()).names().stream();
  }

  @ParameterizedTest
  @MethodSource("workloads")
  @Tag("night-random")
  void correctRaftIsValidWithEveryWorkload(String workload) throws IOException {
    Experiment experiment = Samples.small(workload, FAULTS, 81);
    Run run = Run.of(experiment, make(experiment), new Drivers()).endingAtViolation(true);

    RunReport report = Reports.perform(run);

    assertThat(run.progress().snapshot().anomaly()).isEmpty();

    assertThat(report.conclusion().status())
        .as(report.conclusion().toString())
        .isEqualTo(Status.VALID);
  }

  @ParameterizedTest
  @ValueSource(longs = {71, 72})
  @Tag("night-random")
  void toleratesMessageLoss(long seed) throws IOException {
    RunReport report =
        run(Samples.small("mixed", "unreliable,kill,unreliable:target=all,drop=40%", seed));

    assertThat(report.conclusion().status())
        .as("seed %d: %s", seed, report.conclusion())
        .isEqualTo(Status.VALID);
    assertThat(report.faults()).anyMatch(fault -> fault.text().startsWith("unreliable"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"register", "kv", "list-append", "set", "counter", "append", "mixed"})
  void stopsEarlyAtLocalReads(String workload) throws IOException {
    Experiment experiment = Samples.small(workload, FAULTS, 31, "reads=local");

    RunReport report =
        Reports.perform(
            Run.of(experiment, make(experiment), new Drivers()).endingAtViolation(true));

    assertThat(report.conclusion().status()).isEqualTo(Status.INVALID);
    assertThat(report.run().durationNanos()).isLessThan(experiment.load().time().toNanos());
  }

  @Test
  void rechecksRunFromItsFolder() throws IOException {
    Experiment experiment = Samples.small("register", FAULTS, 41);
    RunFolder made = make(experiment);
    RunReport first = Reports.perform(Run.of(experiment, made, new Drivers()));
    byte[] results = Files.readAllBytes(made.results());
    Files.delete(made.results());
    Files.delete(made.report());

    RunReport second = Reports.of(made);

    assertThat(second.conclusion()).isEqualTo(first.conclusion());
    assertThat(made.report()).isNotEmptyFile();
    // The checkers' running times vary.
    assertThat(Files.size(made.results())).isBetween(results.length - 200L, results.length + 200L);
  }

  private static Experiment scripted(String faults, String... settings) {
    return Samples.simulated(
        "register",
        new Experiment.NemesisPlan(Plan.parse(faults), Duration.ofSeconds(5)),
        1,
        settings);
  }

  @Test
  @Tag("night-random")
  void nodesThatAreRemovedAtTimeZeroJoinLater() throws IOException {
    Experiment experiment = scripted("0s..2s remove:target=n1+n2+n4+n5");
    RunFolder made = make(experiment);
    Reports.perform(Run.of(experiment, made, new Drivers()));

    assertThat(initialVoters(experiment)).containsExactly(3);
    assertThat(initialVoters(scripted("1ms..2s remove:target=n1"))).hasSize(5);
    assertThat(Reports.of(made).conclusion().status()).isEqualTo(Status.VALID);
  }

  @Test
  void planOmitsOnlyTheVotersThatItRemovesAtOnce() throws IOException {
    String plan =
        """
        plan:
          - together:
              - {fault: "remove:target=n2", for: 2s}
              - {fault: "remove:target=n3", for: 2s, at: 1s}
          - {fault: "remove:target=n4", for: 2s}
        """;

    assertThat(initialVoters(scripted(plan))).containsExactly(1, 3, 4, 5);
  }

  private static List<Integer> initialVoters(Experiment experiment) throws IOException {
    List<Integer> voters = new ArrayList<>();
    SimulatedRun.observed(
        experiment, Samples.DRIVERS, simulation -> voters.addAll(simulation.members()));
    return voters;
  }

  @Test
  @Tag("night-random")
  void storyNamesNodesThatAreNotInitialVoters() throws IOException {
    RunReport report =
        run(scripted("0s..2s remove:target=n4+n5\n4s..8s isolate:target=leader", "reads=local"));

    assertThat(report.stories().getFirst().notes()).contains("The cluster starts without n4, n5.");
  }

  @Test
  void checksPartialRunOfKilledRunner() throws IOException {
    Experiment experiment = Samples.small("register", FAULTS, 51);
    RunFolder made = make(experiment);
    Reports.perform(Run.of(experiment, made, new Drivers()));
    byte[] history = Files.readAllBytes(made.history());
    byte[] half = Arrays.copyOf(history, history.length / 2);
    Files.write(made.history(), half);

    RunReport report = Reports.of(made);

    assertThat(report.conclusion().status()).isEqualTo(Status.INCONCLUSIVE);
    assertThat(report.conclusion().reasons()).anyMatch(reason -> reason.contains("cut short"));
  }

  @Test
  void extendsLoadUntilRecoveryIsDecided() throws IOException {
    RunReport slow =
        run(Samples.recoveringLate(Deployment.SIMULATION, 3, "election-min=4s", "election-max=5s"));
    RunReport tooSlow =
        run(
            Samples.recoveringLate(
                Deployment.SIMULATION, 3, "election-min=50s", "election-max=60s"));

    assertThat(recovery(slow)).isEqualTo(Status.VALID);
    assertThat(recovery(tooSlow)).isEqualTo(Status.INVALID);
  }

  /// The clients have more final reads than they can wait for.
  @Test
  void permanentlyStuckRaftIsInvalid() throws IOException {
    Experiment defaults =
        Samples.recoveringLate(Deployment.SIMULATION, 3, "election-min=60m", "election-max=60m");
    Experiment experiment =
        new Experiment(
            "stuck",
            5,
            defaults.cluster(),
            new Experiment.Load(
                "log",
                3,
                100,
                Duration.ofSeconds(3),
                Duration.ofSeconds(60),
                Client.Routing.LEADER),
            defaults.nemesis());

    assertThat(run(experiment).conclusion().status()).isEqualTo(Status.INVALID);
  }

  private static Status recovery(RunReport report) {
    return report.checkResults().stream()
        .filter(each -> each.checker().equals("liveness"))
        .findFirst()
        .orElseThrow()
        .status();
  }

  @Test
  void runWithoutFaultsIsValidIfNoneWereRequested() throws IOException {
    assertThat(SimulatedRun.inMemory(Samples.small("register", "", 61)).conclusion().status())
        .isEqualTo(Status.VALID);
  }

  @Test
  void everyLeaderIsRecordedHoweverShortItsTerm() throws IOException {
    Set<String> elected = new TreeSet<>();
    Observer oracle =
        new Observer() {
          @Override
          public void output(long nanos, int node, Output output) {
            if (output instanceof Event.State state && state.role() == Event.Role.LEADER) {
              elected.add("n%d in %d".formatted(node, state.term()));
            }
          }
        };
    // The first leader crashes as soon as it sends its first entries.
    Plan faults = Plan.parse("0s..3s crash:target=all,after=append-request,chance=100%\n");
    Experiment experiment =
        Samples.simulated("register", new Experiment.NemesisPlan(faults, Duration.ofSeconds(5)), 1);

    RunResult result =
        SimulatedRun.observed(
            experiment, Samples.DRIVERS, simulation -> simulation.observe(oracle));

    assertThat(result.record().events().leaderships())
        .extracting(term -> "%s in %d".formatted(term.node(), term.term()))
        .hasSizeGreaterThan(1)
        .hasSameElementsAs(elected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "queue"})
  void auditReadsEveryElement(String workload) throws IOException {
    RunRecord record =
        SimulatedRun.inMemory(Samples.small(workload, "none", 1), Samples.DRIVERS).record();
    long fromNanos =
        workload.equals("log") ? record.events().start(Entry.Phase.FINAL_READS).orElseThrow() : 0;
    Map<Boolean, List<Operation>> byIsAddition =
        record.operations().stream()
            .filter(Operation::isOk)
            .collect(
                Collectors.partitioningBy(
                    each -> Set.of("append", "enqueue").contains(each.function())));

    assertThat(byIsAddition.getOrDefault(false, List.of()))
        .filteredOn(read -> read.callTime() >= fromNanos)
        .extracting(Operation::output)
        .containsAll(
            byIsAddition.getOrDefault(true, List.of()).stream().map(Operation::input).toList());
  }

  @Test
  void circumstancesOmitSituationsAfterTheViolation() throws IOException {
    Experiment experiment = scripted("4s..8s isolate:target=leader");
    RunEvents events = SimulatedRun.inMemory(experiment, Samples.DRIVERS).record().events();
    long electedNanos = events.leaderships().getFirst().interval().fromNanos();
    LongFunction<Set<String>> before =
        nanos ->
            ViolationCircumstances.of(
                    new Violation("p", Violation.Kind.CRASH, List.of(), nanos, ""), events)
                .faults();

    assertThat(before.apply(electedNanos - 1)).doesNotContain("new-leader");
    assertThat(before.apply(events.endNanos() - 1)).contains("new-leader");
  }
}
