package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.Await;
import dev.labrys.harness.cli.Labrys;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(1_800)
final class SleepStallCommandTest {
  private static final long TIMEOUT_SECONDS = 120;

  @TempDir private Path folder;

  @Test
  void reproducesTheStallAndComparesTheFixes() {
    CommandLineResult result =
        CommandLineResult.in(folder, "repro", "sleep-stall", "--deploy", "simulation");

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.out().replaceAll(" +", " "))
        .containsSubsequence(
            "its timers don't fire",
            " stall-timers:target=n",
            "\nstalled: 7.5 s after the stall, all nodes are healthy",
            "its process is frozen",
            " pause:target=n",
            "\nstalled: ",
            "none 1.4 s not committed",
            "follow-up command 1.4 s committed",
            "no-op entry 1.4 s committed within",
            "PreVote + CheckQuorum 1.4 s not committed",
            "election timeout 2..4 s 1.4 s committed, same leader",
            "election timeout 2..4 s 5.0 s not committed");
  }

  @Test
  @Tag("gate")
  void reproducesTheStallOnProcesses() {
    assertStalls("processes");
  }

  @Test
  @Tag("night-clusters")
  @ResourceLock("container engine")
  void reproducesTheStallInContainers() {
    assertStalls("containers");
  }

  private void assertStalls(String deployment) {
    String line = "repro sleep-stall --set no-op=false --set reads=log --deploy " + deployment;
    CommandLineResult result = CommandLineResult.in(folder, line.split(" ", -1));

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.out()).contains("\nstalled: ", "\nAFFECTED");
  }

  @Test
  void reportsThatASystemWithNoOpEntriesIsNotAffected() {
    CommandLineResult result =
        CommandLineResult.in(
            folder, "repro", "sleep-stall", "labrys-raft", "--deploy", "simulation");

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.out())
        .contains("\ncommitted: ", "\nNOT AFFECTED")
        .containsPattern("A timer that is 0.\\d\\d s late deposes the leader");
    assertThat(CommandLineResult.in(folder, "check").err())
        .contains("sleep-stall, from the latest test");
  }

  @Test
  void endsWithAnotherViolationAndShowsItOnItsPage() throws IOException {
    String line = "repro sleep-stall --deploy simulation --set mutant=applies-twice";
    CommandLineResult result = CommandLineResult.in(folder, line.split(" ", -1));

    assertThat(result.exitCode()).as(result.out()).isEqualTo(ExitCode.VIOLATION.code());
    assertThat(result.out()).containsSubsequence("\nINCONCLUSIVE", "\nINVALID  Apply Order");
    String page = result.out().substring(result.out().lastIndexOf("runs/")).strip();
    assertThat(Files.readString(folder.resolve(page))).contains("Apply Order is violated");
  }

  @Test
  void isVacuousIfTheStallCausesNoElection() {
    String line = "repro sleep-stall labrys-raft --deploy simulation --stall 10ms";
    CommandLineResult result = CommandLineResult.in(folder, line.split(" ", -1));

    assertThat(result.exitCode()).as(result.out()).isEqualTo(ExitCode.VACUOUS.code());
  }

  @Test
  @Tag("night-clusters")
  void stopsTheNodesWhenInterrupted() throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal = CommandLineResult.terminal(folder, "", out, err);
    FutureTask<Integer> play = new FutureTask<>(() -> Labrys.run(terminal, "repro", "sleep-stall"));
    Thread.ofPlatform().name("sleep-stall").start(play);
    await(() -> !nodes().isEmpty() || play.isDone());
    assertThat(play.isDone()).as(err.toString(StandardCharsets.UTF_8)).isFalse();

    terminal.interrupt();

    play.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    assertThat(nodes()).isEmpty();
    assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("interrupted\n");
  }

  /// Returns the node processes of this test.
  private List<ProcessHandle> nodes() {
    return ProcessHandle.current().descendants().filter(this::isOurs).toList();
  }

  /// Matches by command line. The JDK only reads its first page, which a class path can exceed.
  private boolean isOurs(ProcessHandle process) {
    Path whole = Path.of("/proc", Long.toString(process.pid()), "cmdline");
    try {
      String line =
          Files.isReadable(whole)
              ? Files.readString(whole, StandardCharsets.ISO_8859_1)
              : process.info().commandLine().orElse("");
      return line.contains(folder.toString());
    } catch (IOException gone) {
      return false;
    }
  }

  private static void await(BooleanSupplier condition) {
    Await.untilUninterruptibly(Duration.ofSeconds(TIMEOUT_SECONDS), condition::getAsBoolean);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "repro sleep-stall --stall 2s            | --stall requires a system",
        "repro sleep-stall a            | unknown system 'a'",
        "doctor --stalls 721h                    | --stalls must be at most 720h",
      })
  void rejectsIncompatibleOptions(String line, String message) {
    CommandLineResult result = CommandLineResult.in(folder, line.split(" ", -1));

    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE.code());
    assertThat(result.err()).contains(message);
    assertThat(folder.resolve("runs")).doesNotExist();
  }

  @Test
  void printsMeasurementsOnInterrupt() throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Terminal terminal = CommandLineResult.terminal(folder, "", out, new ByteArrayOutputStream());
    FutureTask<Integer> measuring =
        new FutureTask<>(() -> Labrys.run(terminal, "doctor", "--stalls", "10m"));
    Thread.ofPlatform().name("measure-stalls").start(measuring);

    await(() -> {
      terminal.interrupt();
      return measuring.isDone();
    });

    assertThat(measuring.get(0, TimeUnit.SECONDS)).isZero();
    assertThat(out.toString(StandardCharsets.UTF_8)).contains("measured for ", "the host ");
  }

  @Test
  void requiresBugName() {
    CommandLineResult result = CommandLineResult.in(folder, "repro");

    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE.code());
    assertThat(result.err()).contains("missing scenario; expected: sleep-stall");
  }

  @Test
  void lateSleepsAreMeasured() {
    CommandLineResult result = CommandLineResult.in(folder, "doctor", "--stalls", "200ms");

    assertThat(result.exitCode()).isZero();
    assertThat(result.out()).contains("measured for ", "the host ");
  }
}
