package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.HuntContext;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.engine.spec.ViolationCircumstances;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests hunts that look past known findings. Both planted bugs have the symptom `crash`.
final class KnownFindingsTest {
  private static final String COMPACTED = "looks-up-compacted-entry";
  private static final String TRUNCATED = "truncates-without-conflict";

  @TempDir private Path folder;

  private CommandLineResult hunt(String mutant, int runs, String known) throws IOException {
    Files.writeString(folder.resolve("known.yaml"), "known: [%s]".formatted(known));
    return CommandLineResult.in(
        folder,
        "hunt --set mutant=%s --set pre-vote=true --runs %d --nodes 3 --seed 1 --time 10m --no-shrink --ignore known.yaml"
            .formatted(mutant, runs)
            .split(" "));
  }

  @Test
  @Tag("night-random")
  void knownCrashDoesNotHideAnother() throws IOException {
    String entry = hunt(COMPACTED, 30, "").out().split("--ignore '", -1)[1].split("'", -1)[0];

    CommandLineResult same = hunt(COMPACTED, 30, entry);
    CommandLineResult other = hunt(TRUNCATED, 30, entry);

    assertThat(same.exitCode()).as("%s", same).isZero();
    assertThat(same.out()).contains("VALID  no new findings", "known: crash (");
    assertThat(other.exitCode()).isEqualTo(1);
    assertThat(other.out()).contains(". crash (");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "set: {pre-vote: true} | false",
        "set: {pre-vote: false} | true",
        "faults: [remove] | true",
        "version: 9.9 | true",
        "at: apply | true",
        "until: 2020-01-01 | true"
      })
  void sameSymptomFailsOutsideTheConditions(String condition, boolean fails) throws IOException {
    CommandLineResult result =
        hunt("log-not-persisted", 1, "{finding: log-durability, %s}".formatted(condition));

    // A hunt whose only run ends at a known finding has tested nothing.
    assertThat(result.exitCode()).as("%s", result).isEqualTo(fails ? 1 : 3);
  }

  @Test
  void runContinuesPastKnownStaleReadAndSaysWhatWasSuspended() throws IOException {
    ClusterPlan cluster =
        new ClusterPlan(
            "labrys-raft", Deployment.SIMULATION, 3, Settings.of("mutant=reads-skip-read-index"));
    Experiment plain =
        Experiment.builder(cluster)
            .seed(1)
            .workload("register")
            .rate(100)
            .faults("partition")
            .build();
    HuntContext huntContext =
        new HuntContext(
            List.of(),
            false,
            new KnownFindings(
                "", List.of(KnownFinding.of("linearizable-reads", "", LocalDate.MAX))));

    RunResult continued =
        SimulatedRun.inMemory(plain.toBuilder().huntContext(huntContext).build(), Samples.DRIVERS);

    assertThat(continued.history().size())
        .isGreaterThan(SimulatedRun.inMemory(plain, Samples.DRIVERS).history().size());
    assertThat(continued.violations())
        .extracting(Violation::property)
        .containsExactly("Linearizable Reads");
    assertThat(continued.checkResults())
        .anyMatch(finding -> finding.reason().endsWith("linearizability was not checked"));
  }

  @ParameterizedTest
  @CsvSource({
    "etcd Version: 3.4.2, true",
    "v3.4.2, true",
    "3.4.23, false",
    "13.4.2, false",
    "3.4.2-rc1, false"
  })
  void matchesWholeVersions(String reported, boolean matches) {
    KnownFinding entry =
        KnownFinding.parse(YamlReader.read("{finding: crash, version: 3.4.2, faults: [split]}"));
    Violation crash = new Violation(Violation.NO_CRASH, Violation.Kind.CRASH, List.of(), 0, "");

    assertThat(
            new KnownFindings("", List.of(entry))
                .match(
                    crash,
                    new ViolationCircumstances(
                        reported, new TreeMap<>(), new TreeSet<>(Set.of("cut", "kill"))))
                .isPresent())
        .isEqualTo(matches);
  }

  @Test
  void idAcceptsNoOtherKindPlaceOrSystem() {
    Violation crash = new Violation("p", Violation.Kind.CRASH, List.of(), 0, "", "commit");
    List<KnownFinding> entries =
        List.of(
            KnownFinding.of(new KnownFindings("etcd", List.of()).id(crash), "#1", LocalDate.MAX));
    KnownFindings known = new KnownFindings("etcd", entries);

    assertThat(known.match(crash, ViolationCircumstances.UNKNOWN)).isPresent();
    assertThat(known.without(crash).entries()).isEmpty();
    assertThat(new KnownFindings("nats", entries).match(crash, ViolationCircumstances.UNKNOWN))
        .isEmpty();
    assertThat(
            List.of(
                new Violation("p", Violation.Kind.CRASH, List.of(), 0, "", "restore"),
                new Violation("p", Violation.Kind.LOST_WRITE, List.of(), 0, "", "commit")))
        .noneMatch(other -> known.match(other, ViolationCircumstances.UNKNOWN).isPresent());
  }
}
