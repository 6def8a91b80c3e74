package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.store.RunStore;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunFiles;
import dev.labrys.history.record.RunRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs unmodified programs on the simulated Linux.
@Tag("night-systems")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
@Timeout(900)
final class SimulatedBinariesTest {
  private static final String RUN = "run store.yaml --nodes 1 --time 6s --rate 20 --faults ./plan";

  @TempDir private Path folder;

  @BeforeEach
  void describeStore() throws IOException {
    Files.copy(
        Path.of("src/test/resources/dev/labrys/harness/cli/file-store.py"),
        folder.resolve("store.py"));
    Files.writeString(folder.resolve("plan"), "1s..1100ms power-loss:target=n1\n");
    Files.writeString(
        folder.resolve("store.yaml"),
        """
        name: store
        start: [sh, -c, "cd {data} && exec /usr/bin/python3 {here}/store.py {client-port} {behavior}"]
        setup: [{run: "test -s {data}/id"}]
        member-format: "{dial}"
        election-timeout: 500ms
        workload: register
        cluster-sizes: [1]
        settings: {behavior: correct}
        """);
  }

  private CommandLineResult simulate(String command) {
    return CommandLineResult.in(folder, (command + " --deploy simulation --seed 1").split(" ", -1));
  }

  private Path firstRun() throws IOException {
    return RunStore.list(folder.resolve("runs")).getFirst().path();
  }

  @Test
  void correctServerSurvivesItsCrashPoints() {
    CommandLineResult hunt = simulate("hunt store.yaml --runs 8 --scenario sole-first-start");

    assertThat(hunt.exitCode()).as(hunt.toString()).isZero();
    assertThat(hunt.out()).containsPattern("[1-9]\\d* of the \\d+ crash points seen were tried");
  }

  @Test
  void storyNamesTheFileOperationOfACrashPoint() throws IOException {
    Files.writeString(folder.resolve("plan"), "0s..1s crash-point:target=n1,number=1\n");

    CommandLineResult run = simulate(RUN + " --set behavior=in-place");

    assertThat(run.exitCode()).as(run.toString()).isOne();
    assertThat(run.out())
        .contains(
            "n1 is killed right after the creation of id",
            "n1 is seen to have exited",
            "the ID is empty");
    assertThat(
            CommandLineResult.in(folder, "replay", firstRun().toString(), "--trust", "--trace")
                .out())
        .contains("n1 file operation=the creation of id");
  }

  @ParameterizedTest
  @CsvSource({"msync, 0", "msync-of-id, 1"})
  void msyncCoversOnlyItsOwnFile(String behavior, int exitCode) throws IOException {
    Files.writeString(
        folder.resolve("plan"),
        """
        1s..1100ms power-loss:target=n1
        2s..2100ms power-loss:target=n1
        2500ms..2600ms power-loss:target=n1
        """);

    CommandLineResult run = simulate(RUN + " --set file-system=posix --set behavior=" + behavior);

    assertThat(run.exitCode()).as(run.toString()).isEqualTo(exitCode);
  }

  @Test
  void killDoesNotWaitUntilARestartedServerIsReady() throws IOException {
    Files.writeString(
        folder.resolve("plan"), "500ms..600ms kill:target=n1\n1s..1100ms kill:target=n1\n");

    simulate(RUN + " --set behavior=slow-restart");

    RecordedFault second = RunRecord.read(RunFiles.in(firstRun())).events().faults().getLast();
    assertThat(Duration.ofNanos(second.activeNanos())).hasSeconds(1);
    assertThat(Duration.ofNanos(second.healedNanos())).isGreaterThan(Duration.ofSeconds(4));
  }

  @Test
  void oneThreadOversleepsWhileTheOthersServe() throws IOException {
    Files.writeString(folder.resolve("plan"), "1s..2400ms stall-sleep:target=n1\n");

    CommandLineResult run = simulate(RUN);

    assertThat(run.out()).contains("0 failed, 0 unknown", "no outage");
    assertThat(
            CommandLineResult.in(folder, "replay", firstRun().toString(), "--trust", "--trace")
                .out())
        .containsPattern("overslept: 1.[45] s");
  }

  @ParameterizedTest
  @CsvSource({
    "unknown-call, inotify_init1",
    "refused-call, a call of memfd_create",
    "spin, loop without a system call",
    "system-file, reading /sys/block/sda/size"
  })
  void gapInTheModelIsNamedAndIsNoFinding(String behavior, String gap) {
    CommandLineResult run = simulate(RUN + " --set behavior=" + behavior);

    assertThat(run.out()).as(run.toString()).startsWith("INCONCLUSIVE").contains(gap);
  }

  @Test
  void systemFileCanLetAnUnknownCallFail() throws IOException {
    Files.writeString(
        folder.resolve("store.yaml"),
        "refused-calls: [inotify_init1]\n",
        StandardOpenOption.APPEND);

    assertThat(simulate(RUN + " --set behavior=unknown-call").out()).startsWith("VALID");
  }

  @Test
  void callThatMayFailDoesNotExcuseAnExit() throws IOException {
    Files.writeString(
        folder.resolve("store.yaml"), "refused-calls: [memfd_create]\n", StandardOpenOption.APPEND);

    assertThat(simulate(RUN + " --set behavior=refused-call").out()).contains("\nINVALID  ");
  }

  @ParameterizedTest
  @CsvSource({"error-at-shutdown, 0", "abort-at-shutdown, 1"})
  void shutdownExcusesAnErrorCodeButNotACrash(String behavior, int exitCode) throws IOException {
    Files.writeString(folder.resolve("plan"), "1s..2s stop:target=n1\n");

    CommandLineResult result = simulate(RUN + " --set behavior=" + behavior);

    assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
  }

  @Test
  void gapDoesNotExcuseACrashThatPrecedesIt() {
    assertThat(simulate(RUN + " --set behavior=crash-handler").out()).contains("\nINVALID  ");
  }

  @Test
  void debuggingIsRefusedWithAnAlternative() throws IOException {
    simulate(RUN);

    CommandLineResult replay =
        CommandLineResult.in(folder, "replay", firstRun().toString(), "--trust", "--debug=n1@1s");

    assertThat(replay.exitCode()).as(replay.toString()).isEqualTo(69);
    assertThat(replay.err()).contains("use --trace");
  }

  @Test
  void systemFileCanSupplyWhatIsMissing() throws IOException {
    Files.writeString(
        folder.resolve("store.yaml"),
        "simulated-files: {/sys/block/sda/size: '1'}\n",
        StandardOpenOption.APPEND);

    assertThat(simulate(RUN + " --set behavior=system-file").out()).startsWith("VALID");
  }

  @Test
  void etcdIsAdministeredAndAuditedThroughItsGatewayAndReplaysExactly() throws IOException {
    Files.writeString(
        folder.resolve("plan"),
        """
        500ms..1s stop:target=leader
        2s..3s remove:target=n3
        6s..6100ms power-loss:target=all
        """);

    CommandLineResult run =
        simulate("run etcd --nodes 3 --time 14s --rate 20 --workload watch --faults ./plan");

    assertThat(run.out()).as(run.toString()).startsWith("VALID").contains("compared by hash");
    assertThat(CommandLineResult.in(folder, "replay", firstRun().toString()).err())
        .contains("etcd sha256:", "the same events");
  }

  @Test
  void catchesTheStaleReadsOfEtcdsCanary() throws IOException {
    Files.writeString(folder.resolve("plan"), "500ms..5s isolate:target=leader\n");

    assertThat(
            simulate(
                    "run etcd --nodes 3 --rate 50 --workload register --faults ./plan"
                        + " --set reads=local")
                .out())
        .contains("\nINVALID  ");
  }

  @Test
  void scenarioDoesNotWaitForTheFirstElectionWhichPrecedesTheRun() {
    assertThat(simulate("hunt etcd --runs 1 --scenario lost-quorum").out()).contains("1 valid");
  }

  /// Uses Debian's etcd, which needs no build.
  @Test
  @Tag("gate")
  void findsAndReplaysARealBugOfEtcd() throws IOException {
    CommandLineResult hunt =
        simulate(
            "hunt etcd --set version=installed --set file-system=ext4 --scenario sole-first-start"
                + " --runs 40 --fail-fast --no-shrink");
    assertThat(hunt.out()).as("%s", hunt).contains("docs/findings/etcd/torn-database.md");

    CommandLineResult replay =
        CommandLineResult.in(folder, "replay", firstRun().toString(), "--trust");

    assertThat(replay.exitCode()).as("%s", replay).isOne();
  }
}
