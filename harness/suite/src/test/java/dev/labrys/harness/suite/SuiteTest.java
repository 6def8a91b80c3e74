package dev.labrys.harness.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Deployment;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.search.campaign.CampaignGoal;
import dev.labrys.harness.search.campaign.Shard;
import dev.labrys.harness.suite.results.CampaignOrigin;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.plan.RandomFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SuiteTest {
  private static final String TEXT =
      """
      suite: sample
      time: 2s
      deploy: simulation
      systems:
        - labrys-raft
        - {system: labrys-raft, set: {reads: local}, expect: violation}
      workloads: [register]
      faults: [kill, partition]
      availability: no
      """;

  private static Suite suite(String text) {
    return Suite.parse(Path.of("/etc/sample.yaml"), text);
  }

  @Test
  void expandsMatrixWithCanariesFirst() {
    Suite suite = suite(TEXT);

    assertThat(suite.cells())
        .extracting(cell -> cell.label().toString())
        .containsExactly(
            "labrys-raft reads=local, 3 nodes, register, canary",
            "labrys-raft, 3 nodes, register, kill",
            "labrys-raft, 3 nodes, register, partition",
            "labrys-raft reads=local, 3 nodes, any, expected violation");
  }

  @Test
  void doesNotDuplicateCanarySettingOfSystem() {
    Suite suite = suite(TEXT.replace(", expect: violation", ""));

    assertThat(suite.cells())
        .filteredOn(cell -> cell.goal().kind() == CampaignGoal.Kind.CANARY)
        .extracting(cell -> cell.label().system())
        .containsExactly("labrys-raft reads=local");
  }

  @Test
  void shardsCoverEachCombinationOnce() {
    Suite suite = suite(TEXT);

    assertThat(suite.cells(new Shard(1, 2))).hasSize(2);
    assertThat(suite.cells(new Shard(2, 2)))
        .hasSize(2)
        .doesNotContainAnyElementsOf(suite.cells(new Shard(1, 2)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "- labrys-raft           | - labrys-rafd         | line 5: unknown system"
            + " 'labrys-rafd'",
        "- labrys-raft           | - gone.yaml           | line 5: can't read",
        "[register]              | [registre]            | line 7: unknown workload 'registre'",
        "[kill                   | [kil                  | line 8: \"kil\" is not a fault",
        "expect: violation       | expect: bug           | line 6: expected 'valid' or 'violation'",
        "time: 2s                | time: 2 s             | line 2: expected a duration",
        "suite: sample           | suite: a/b            | line 1: expected a name",
        "faults: [kill, partition] | canaries: maybe     | line 8: expected 'yes' or 'no'",
        "faults: [kill, partition] | canaries: no        | there is nothing to run"
      })
  void errorNamesLineAndFix(String right, String wrong, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> suite(TEXT.replace(right, wrong)))
        .withMessageStartingWith("/etc/sample.yaml: line ")
        .withMessageContaining(message);
  }

  @Test
  void timesOfFaultsMayBeMultiplesOfTheElectionTimeout() {
    Suite suite = suite(TEXT.replace("[kill, partition]", "['kill:duration=1.5elections']"));

    MatrixCell cell = suite.cells().getLast();
    Duration election = cell.cluster().electionTimeout();
    long expected = election.toNanos() * 3 / 2;
    assertThat(RandomFaults.parse(cell.mixes().getFirst().faults(), election))
        .extracting(RandomFaults::duration)
        .containsExactly(new TimeRange(expected, expected));
  }

  @Test
  void suiteOfKnownBugsHuntsForEachOnItsOwnClusterSize() throws IOException {
    Suite suite = Suite.read(Path.of("../../systems/known-bugs.yaml"), Optional.empty());

    assertThat(suite.cells())
        .allMatch(cell -> cell.mixes().equals(List.of(MatrixCell.Mix.HUNT)))
        .allMatch(cell -> cell.goal().kind() == CampaignGoal.Kind.VIOLATION)
        .extracting(cell -> cell.label().system() + "/" + cell.cluster().nodes())
        .containsExactly(
            "etcd version=3.5.21/3",
            "etcd version=3.5.0/1",
            "etcd version=3.5.15/3",
            "nats sync-interval=2m damaged-files=false/3",
            "ratis library=3.3.0/3",
            "zookeeper version=3.9.3 trust-empty-snapshot=true/5");
  }

  @Test
  void huntMayBeLimitedToOneScenario() {
    assertThat(suite(TEXT.replace("kill,", "'hunt:slow-catch-up',")).cells())
        .flatMap(cell -> cell.mixes().getFirst().scenario().stream().map(Object::toString).toList())
        .containsOnly("slow-catch-up");
    assertThatThrownBy(() -> suite(TEXT.replace("kill,", "'hunt:slow',")))
        .hasMessageContaining("unknown scenario 'slow'");
  }

  @Test
  void shardsWithDifferentCanariesHaveDifferentOrigins(@TempDir Path directory) throws IOException {
    Path system = directory.resolve("mine.yaml");
    Path file =
        Files.writeString(
            directory.resolve("suite.yaml"),
            "{suite: mine, systems: [./mine.yaml], faults: [kill]}");
    Files.writeString(system, "{extends: etcd}");
    CampaignOrigin withCanaries = Suite.read(file, Optional.empty()).origin();
    assertThat(Suite.read(file, Optional.empty()).origin()).isEqualTo(withCanaries);

    Files.writeString(system, "{extends: etcd, verify: [{expect: valid}]}");

    assertThat(Suite.read(file, Optional.empty()).origin()).isNotEqualTo(withCanaries);
  }

  @Test
  void entryCanNameAnImageOrADockerfile() {
    Suite suite =
        Suite.parse(
            Path.of("/ci/nightly.yaml"),
            """
            suite: images
            systems:
              - {system: etcd, image: "vendor/etcd:3.6"}
              - {system: nats, image: ./nats/Dockerfile}
            faults: [pause]
            """);

    assertThat(suite.cells())
        .extracting(cell -> cell.cluster().deployment())
        .containsOnly(Deployment.CONTAINERS);
    assertThat(suite.cells())
        .extracting(cell -> cell.cluster().image())
        .containsOnly("vendor/etcd:3.6", "/ci/nats/Dockerfile");
  }

  @Test
  void shippedSuiteRunsInContainersUnlessOverridden() throws IOException {
    Path file = Path.of("../../nightly.yaml");

    assertThat(Suite.read(file, Optional.empty()).cells())
        .extracting(cell -> cell.cluster().deployment())
        .containsOnly(Deployment.CONTAINERS);
    assertThat(Suite.read(file, Optional.of(Deployment.PROCESSES)).cells())
        .extracting(cell -> cell.cluster().deployment())
        .containsOnly(Deployment.PROCESSES);
  }

  @Test
  void systemMayHaveItsOwnWorkloadsAndFaults() {
    String text =
        """
        suite: s
        canaries: no
        availability: no
        systems: [etcd, {system: etcd, workloads: [lease], faults: [kill]}]
        workloads: [register]
        """;

    assertThat(suite(text + "faults: [pause]").cells())
        .flatExtracting(MatrixCell::mixes)
        .containsExactly(
            new MatrixCell.Mix("register", "pause"), new MatrixCell.Mix("lease", "kill"));
    assertThatThrownBy(() -> suite(text)).hasMessageContaining("specify 'faults'");
  }

  @Test
  void saysWhichWorkloadsASystemLacks() {
    String text =
        "suite: s\n"
            + "canaries: no\n"
            + "availability: no\n"
            + "faults: [kill]\n"
            + "systems: [%s]\n"
            + "workloads: [%s]\n";

    List<MatrixCell> cells = suite(text.formatted("labrys-raft, etcd", "register, queue")).cells();

    assertThat(cells).hasSize(3);
    assertThat(cells.getLast().caveats()).singleElement().asString().contains("etcd", "queue");
    assertThatThrownBy(() -> suite(text.formatted("labrys-raft, etcd", "queue")))
        .hasMessageContaining("etcd supports none");
    assertThatThrownBy(() -> suite(text.formatted("etcd", "register, queue")))
        .hasMessageContaining("none of the systems");
  }

  @Test
  void oneSystemCanBeListedWithSeveralDeployments() {
    Suite suite =
        suite(
            "suite: s\n"
                + "canaries: no\navailability: no\n"
                + "faults: [kill]\n"
                + "systems: [etcd, {system: etcd, links: kernel}]");

    assertThat(suite.cells())
        .map(cell -> cell.label().cluster())
        .containsExactly("3 nodes", "3 nodes, kernel");
  }

  @Test
  void eachSystemWithoutARealHuntGetsATestOfItsAvailability() {
    String text = TEXT.replace("availability: no", "");

    assertThat(suite(text).cells())
        .extracting(cell -> cell.label().faults())
        .containsOnlyOnce("availability");
    assertThat(suite(text.replace("kill,", "hunt,").replace("simulation", "processes")).cells())
        .extracting(cell -> cell.label().faults())
        .doesNotContain("availability");
    assertThat(suite(text.replace("kill,", "hunt,")).cells().getLast().mixes())
        .containsExactly(new MatrixCell.Mix("mixed", "availability"));
  }

  @Test
  void aSystemsEntryOverridesTheBoundAndLoadOfTheSuite() {
    MatrixCell cell =
        suite(TEXT.replace("expect: violation", "recovery: 9s") + "recovery: 7s\nrate: 40\n")
            .cells()
            .getLast();
    Experiment run = cell.mixes().getFirst().on(cell.cluster(), cell.testSettings()).build();

    assertThat(run.nemesis().recovery()).hasSeconds(9);
    assertThat(run.load().rate()).isEqualTo(40);
  }
}
