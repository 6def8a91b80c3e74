package dev.labrys.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cli.Labrys;
import dev.labrys.cli.terminal.ExitCode;
import dev.labrys.cli.terminal.Terminal;
import dev.labrys.cli.terminal.Typed;
import dev.labrys.cluster.host.Await;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(1_800)
final class SleepStallCommandTest {
  private static final long TIMEOUT_SECONDS = 120;

  @TempDir private Path folder;

  @Test
  void theBugAppearsEachTime() throws IOException {
    Typed typed = Typed.in(folder, "repro", "sleep-stall", "--runs", "6", "--json");

    assertThat(typed.exitCode()).as(typed.err()).isZero();
    assertThat(typed.out())
        .startsWith("{\"labrys-sleep-stall\":1,\"rounds\":6,\"reproduced\":6,")
        .containsPattern("\"cure\":\"none\",[^}]*\"never-committed\":true")
        .containsPattern("\"cure\":\"no-op\",[^}]*\"never-committed\":false")
        .containsPattern("\"cure\":\"long-timeout\",[^}]*\"never-committed\":false")
        .containsPattern("\"cure\":\"next-command\",[^}]*\"never-committed\":false");
    Path kept = kept().getFirst();
    assertThat(kept.resolve("results.json")).hasContent(typed.out());
    assertThat(kept.resolve("reproduce.txt"))
        .hasContent("labrys repro sleep-stall --deploy processes --runs 6\n");
    assertThat(Files.readString(kept.resolve("report.html")))
        .contains("never committed in 3 of 3 rounds", "<b>leads term ")
        .endsWith("</html>\n");
    Path nodes = kept.resolve("nodes/cluster-1/nodes");
    assertThat(nodes).isDirectoryNotContaining(Files::isDirectory);
    assertThat(nodes.resolve("n1.log")).isNotEmptyFile();
  }

  @ParameterizedTest
  @CsvSource({"no-op=true, committed", "no-op=false, next-command"})
  void aCommandWaitsForTheNextOneIfLeadersBeginWithoutAnEntry(String option, String fate)
      throws IOException {
    Typed typed =
        Typed.in(
            folder,
            ("repro sleep-stall --system labrys-raft --set reads=local --runs 1 --json --set "
                    + option)
                .split(" ", -1));

    assertThat(typed.exitCode()).as(typed.out() + typed.err()).isZero();
    assertThat(typed.out())
        .startsWith("{\"labrys-system-stall\":1,\"verdict\":\"valid\",")
        .contains("\"fate\":\"%s\"".formatted(fate));
    assertThat(kept().getFirst().resolve("results.json")).hasContent(typed.out());
  }

  private List<Path> kept() throws IOException {
    try (Stream<Path> all = Files.list(folder.resolve("runs"))) {
      return all.toList();
    }
  }

  @Test
  void anInterruptLeavesNothing() throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal = Typed.terminal(folder, "", out, err);
    FutureTask<Integer> play = new FutureTask<>(() -> Labrys.run(terminal, "repro", "sleep-stall"));
    Thread.ofPlatform().name("sleep-stall").start(play);
    await(() -> !nodes().isEmpty() || play.isDone());
    assertThat(play.isDone()).as(err.toString(StandardCharsets.UTF_8)).isFalse();

    terminal.interrupt();

    play.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    assertThat(nodes()).isEmpty();
    assertThat(kept()).isEmpty();
    assertThat(out.toString(StandardCharsets.UTF_8)).contains("interrupted after 0 of 20 rounds");
  }

  /// The nodes that run here.
  private List<ProcessHandle> nodes() {
    return ProcessHandle.current().descendants().filter(this::isOurs).toList();
  }

  /// By its command line, of which the JDK knows only the first page, and a class path is long.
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
        "repro sleep-stall --runs 0              | --runs must be at least 1, not 0",
        "repro sleep-stall --runs 1001           | --runs must be at most 1,000",
        "repro sleep-stall --deploy simulation   | is not one of processes, containers",
        "repro sleep-stall --stall 2s            | --system=NAME",
        "repro sleep-stall --system a            | unknown system 'a'",
        "doctor --stalls 721h                    | --stalls must be at most 720h",
      })
  void whatDoesNotFitIsRefused(String line, String message) {
    Typed typed = Typed.in(folder, line.split(" ", -1));

    assertThat(typed.exitCode()).isEqualTo(ExitCode.USAGE.code());
    assertThat(typed.err()).contains(message);
    assertThat(folder.resolve("runs")).doesNotExist();
  }

  @Test
  void whoHasEnoughGetsWhatWasMeasured() throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Terminal terminal = Typed.terminal(folder, "", out, new ByteArrayOutputStream());
    FutureTask<Integer> measuring =
        new FutureTask<>(() -> Labrys.run(terminal, "doctor", "--stalls", "10m"));
    Thread.ofPlatform().name("measure-stalls").start(measuring);

    await(() -> {
      terminal.interrupt();
      return measuring.isDone();
    });

    assertThat(measuring.get(0, TimeUnit.SECONDS)).isZero();
    assertThat(out.toString(StandardCharsets.UTF_8)).contains("sleeps of 1 ms in", "p99 < ");
  }

  @Test
  void oneHasToSayWhichBug() {
    Typed typed = Typed.in(folder, "repro");

    assertThat(typed.exitCode()).isEqualTo(ExitCode.USAGE.code());
    assertThat(typed.err()).contains("missing scenario; expected: sleep-stall");
  }

  @Test
  void lateSleepsAreMeasured() {
    Typed typed = Typed.in(folder, "doctor", "--stalls", "200ms");

    assertThat(typed.exitCode()).isZero();
    assertThat(typed.out()).contains("sleeps of 1 ms in 0.", "p99 < ", "the host ");
  }
}
