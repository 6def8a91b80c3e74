package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.ProcessIdentity;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.harness.engine.store.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests `labrys run`, and the commands for stored runs, on simulated clusters.
@Timeout(300)
@Tag("gate")
final class RunCommandTest {
  @TempDir private Path folder;

  private CommandLineResult run(String... more) {
    String[] defaults = {
      "run",
      "--deploy",
      "simulation",
      "--seed",
      "1",
      "-w",
      "register",
      "-t",
      "20s",
      "-c",
      "5",
      "-r",
      "40"
    };
    return CommandLineResult.in(
        folder, Stream.concat(Stream.of(defaults), Stream.of(more)).toArray(String[]::new));
  }

  private Path kept() throws IOException {
    try (Stream<Path> runs = Files.list(folder.resolve("runs")).filter(RunFolder::isRunFolder)) {
      return runs.findFirst().orElseThrow();
    }
  }

  @Test
  void correctRaftIsValid() throws IOException {
    CommandLineResult result = run();

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.out())
        .startsWith("VALID  register on 5 nodes of labrys-raft in simulation")
        .contains("linearizable register", "liveness", "recovery", "report.html", "labrys replay");
    assertThat(result.err()).contains("seed 1");
    assertThat(kept())
        .isDirectoryContaining("glob:**/report.html")
        .isDirectoryContaining("glob:**/results.json")
        .isDirectoryContaining("glob:**/reproduce.txt");
  }

  @Test
  void staleReadsAreInvalid() {
    CommandLineResult result = run("--set", "reads=local", "--fail-fast");

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(1);
    assertThat(result.out()).contains("\nINVALID  ").contains("linearizable register");
  }

  @Test
  void replaysStoredRun() throws IOException {
    run();
    String first = kept().getFileName().toString();

    CommandLineResult again =
        CommandLineResult.in(
            folder,
            "run --deploy simulation -w register -r 40 -o again --faults runs/%s"
                .formatted(first)
                .split(" "));

    assertThat(again.exitCode()).as(again.out() + again.err()).isZero();
    Path other;
    try (Stream<Path> runs = Files.list(folder.resolve("again")).filter(RunFolder::isRunFolder)) {
      other = runs.findFirst().orElseThrow();
    }
    assertThat(hits(other)).isEqualTo(hits(kept()));
    assertThat(kept().resolve("report.html"))
        .content()
        .contains("labrys replay " + kept().toAbsolutePath() + " --exact-faults");
  }

  /// Returns the faults with their start times.
  private static List<String> hits(Path run) throws IOException {
    return new RunFolder(run)
        .injectedFaults().timedFaults().stream()
            .map(each -> each.startNanos() + " " + each.fault())
            .toList();
  }

  @Test
  void checksSavedRun() throws IOException {
    run();
    String name = kept().getFileName().toString();

    CommandLineResult judged = CommandLineResult.in(folder, "check", "runs/" + name);
    assertThat(judged.exitCode()).isZero();
    assertThat(judged.out()).startsWith("VALID  register");
    assertThat(CommandLineResult.in(folder, "check", "runs/" + name, "--json").out())
        .contains("\"verdict\" : \"valid\"");
  }

  @Test
  void checksEveryRunInFolder() throws IOException {
    run();
    run("--set", "reads=local");

    CommandLineResult result = CommandLineResult.in(folder, "check", "runs/");

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(1);
    assertThat(result.out().lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("VALID  "),
            line -> assertThat(line).startsWith("INVALID  "));
  }

  @Test
  void checkRespectsTimeLimit() throws IOException {
    run();

    CommandLineResult result =
        CommandLineResult.in(folder, "check", "runs/" + kept().getFileName(), "--time", "1us");

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(2);
    assertThat(result.out()).startsWith("INCONCLUSIVE");
  }

  @Test
  void neitherChecksNorPrunesActiveRun() throws IOException {
    run();
    Process maker = new ProcessBuilder("/bin/sh", "-c", "read nothing").start();
    try {
      ProcessIdentity known = ProcessIdentity.of(maker.toHandle());
      Files.writeString(
          kept().resolve("running.json"),
          "{\"place\":\"%s\",\"pid\":%d,\"started\":\"%s\"}"
              .formatted(known.place(), known.pid(), known.started()));

      CommandLineResult judged =
          CommandLineResult.in(folder, "check", "runs/" + kept().getFileName());
      assertThat(judged.exitCode()).isEqualTo(69);
      assertThat(judged.err()).contains("is still in progress");
      RunStore.prune(RunStore.list(folder.resolve("runs")), 0);
    } finally {
      maker.destroyForcibly().onExit().join();
    }
    assertThat(kept()).exists();
  }

  @Test
  void warnsAboutClusterThatToleratesNoFailure() {
    CommandLineResult result = run("--nodes", "2", "--faults", "none");

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    assertThat(result.out()).contains("note        two nodes have no minority");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --workload nonsense        | unknown workload 'nonsense'
          --faults earthquake        | is not a fault; faults are
          --faults kill:speed=3      | kill has no option speed
          --nodes 0                  | the number of nodes must be between 1 and 15, not 0
          --clients 0                | clients: expected a number from 1 to 10000, not '0'
          --time 0s                  | a positive duration
          --deploy cloud             | 'cloud' is not one of processes, containers, simulation
          --deploy processes --image mine | --image requires containers, not processes
          --deploy containers --image -x | invalid image name: -x
          etcd-raft --deploy containers | not as containers
          etcd3             | unknown system 'etcd3'
          --set reads=loud   | reads
          --links 8474           | or a URL, not 8474
          --links http://u@h:1   | expected the URL of a Toxiproxy server
          --deploy simulation --links http://127.0.0.1:9 | not supported in simulation
          --links wires              | expected auto, proxies, kernel
          --deploy simulation --links kernel | not supported in simulation
          --faults missing.txt     | no such file
          """)
  void rejectsInvalidOptionsOnOneLine(String option, String message) {
    String[] words = ("run " + option).split(" ", -1);

    CommandLineResult result = CommandLineResult.in(folder, words);

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).startsWith("labrys: ").contains(message);
    assertThat(folder.resolve("runs")).doesNotExist();
  }

  @Test
  void rejectsUnreadableSchedule() throws IOException {
    Files.writeString(
        folder.resolve("bad.txt"), "1s..2s kill:target=one\n3s..2s kill:target=one\n");

    CommandLineResult result = run("--faults", "bad.txt");

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains("line 2");
  }

  @Test
  void rejectsScheduleThatDoesNotFitRun() throws IOException {
    Files.writeString(
        folder.resolve("late.txt"), "1s..2s kill:target=one\n15s..16s kill:target=n1\n");
    Files.writeString(folder.resolve("nobody.txt"), "1s..2s kill:target=n9\n");
    Files.writeString(folder.resolve("empty.txt"), "# nothing\n");

    assertThat(run("--faults", "late.txt").err()).contains("16.00 s", "increase --time to 23s");
    assertThat(run("--faults", "nobody.txt").err()).contains("n9");
    assertThat(run("--faults", "kill:target=lead").err()).contains("n1", "one, minority");
    assertThat(run("--faults", "empty.txt").exitCode()).isEqualTo(64);
    assertThat(run("--faults", "").exitCode()).isEqualTo(64);
    assertThat(folder.resolve("runs")).doesNotExist();
  }

  @Test
  void fitsThePlanOrNamesTheTimeThatItNeeds() throws IOException {
    Files.writeString(
        folder.resolve("plan.yaml"),
        "{plan: [{at: 3s, fault: 'kill:target=all', for: 1s}], end: {at: 42s}}");
    String line = "run --deploy simulation -n 3 -s 1 -w register -c 3 -r 10 -f plan.yaml";

    assertThat(run("--faults", "plan.yaml").err()).contains("increase --time to 53s");
    assertThat(folder.resolve("runs")).doesNotExist();
    CommandLineResult fitted = CommandLineResult.in(folder, line.split(" ", -1));
    assertThat(fitted.err()).contains("using --time 53s");
    assertThat(fitted.exitCode()).as(fitted.out()).isZero();
  }

  @Test
  void refusesToCutAScheduleShort() throws IOException {
    Files.writeString(folder.resolve("faults"), "1s..3s isolate:target=n1\n");
    String line = "run --deploy simulation -n 3 -s 1 -w register -c 3 -r 10 -f ./faults -t 4s";

    assertThat(CommandLineResult.in(folder, line.split(" ", -1)).err())
        .contains("the plan takes 3.00 s", "increase --time to 7s");
  }

  @Test
  void extendsTheRunForALongRandomFault() throws IOException {
    String line =
        "run --deploy simulation -n 3 -s 1 -w register -c 3 -r 10 -t 50s -f"
            + " pause:target=leader,duration=40s";

    assertThat(CommandLineResult.in(folder, line.split(" ", -1)).exitCode()).isZero();
    assertThat(new RunFolder(kept()).injectedFaults().timedFaults())
        .isNotEmpty()
        .allSatisfy(fault ->
            assertThat(fault.endNanos() - fault.startNanos())
                .isGreaterThanOrEqualTo(40_000_000_000L));
  }

  @Test
  void unfinishedPlanDoesNotPass() throws IOException {
    Files.writeString(
        folder.resolve("plan.yaml"),
        """
        plan:
          - fault: pause:target=leader
            for: 1s
          - {when: operations=100000, wait: 1s}
          - fault: kill:target=one
            for: 1s
        """);

    CommandLineResult result = run("--faults", "plan.yaml");

    assertThat(result.exitCode()).isEqualTo(4);
    assertThat(result.out()).contains("the fault plan did not finish");
  }

  @Test
  void saysWhyAStepWasSkipped() throws IOException {
    Files.writeString(
        folder.resolve("plan.yaml"),
        """
        plan:
          - {fault: "pause:target=n1", for: 500ms}
          - {when: operations=100000, within: 1s, fault: "kill:target=n2", for: 1s}
        """);

    assertThat(run("--faults", "plan.yaml").out())
        .containsPattern("skipped +kill.*operations=100000 was not observed");
  }

  @Test
  void rejectsOrSkipsUnsupportedFaults() {
    CommandLineResult refused = run("--faults", "lose-packets");
    assertThat(refused.exitCode()).isEqualTo(69);
    assertThat(refused.err()).contains("lose-packets", "--faults auto");

    CommandLineResult leftOut = run("--faults", "auto", "-o", "auto");
    assertThat(leftOut.out()).contains("left out: lose-packets");
    assertThat(leftOut.err()).contains("labrys: left out: lose-packets").doesNotContain("bug");
  }

  /// Dropping packets in one direction stalls TCP in both, on any deployment.
  @Test
  void rejectsUnsupportedFaultsBeforeStarting() {
    CommandLineResult refused =
        CommandLineResult.in(
            folder, "run", "--links", "kernel", "--faults", "isolate:direction=inbound");

    assertThat(refused.exitCode()).isEqualTo(69);
    assertThat(refused.err())
        .contains("can't cut links between nodes in one direction only", "--faults auto");
    assertThat(refused.err()).doesNotContain("starting");
    assertThat(folder.resolve("runs")).doesNotExist();
  }

  @Test
  void listsWorkloadsAndFaults() {
    CommandLineResult result = CommandLineResult.in(folder, "run", "--list");

    assertThat(result.exitCode()).isZero();
    assertThat(result.out()).contains("  mixed ", "  list-append ", "  partition ", "isolate");
  }

  @Test
  void listsTheNodesOfEachRole() {
    assertThat(CommandLineResult.in(folder, "run", "kafka", "--list").out())
        .containsPattern("broker +broker1, broker2, broker3");
  }

  @Test
  void doctorRunsAllChecks() {
    CommandLineResult result = CommandLineResult.in(folder, "doctor");

    assertThat(result.exitCode()).isZero();
    assertThat(result.out().lines().map(line -> line.split(" ", 2)[0]))
        .contains("java", "ports", "disk", "clock", "engine", "tracing", "disks", "packets", "ssh");
  }

  @Test
  void traceListsMessagesAndDoesNotChangeTheRun() throws IOException {
    CommandLineResult.in(
        folder, "run --deploy simulation -w register -f kill -t 10s -r 20 --seed 1".split(" ", -1));
    Path original = Files.move(kept(), folder.resolve("original"));

    CommandLineResult text = CommandLineResult.in(folder, "replay", "original", "--trace");
    assertThat(kept().resolve("history.jsonl"))
        .hasSameBinaryContentAs(original.resolve("history.jsonl"));
    CommandLineResult json = CommandLineResult.in(folder, "replay", "original", "--json");

    assertThat(text.out()).contains("n1 start", "kind=append-request", "apply index=1", "-- fault");
    assertThat(text.err()).contains("report");
    assertThat(json.out().lines())
        .hasSameSizeAs(text.out().lines().toList())
        .allMatch(line -> line.startsWith("{\"nanos\":"))
        .anyMatch(line -> line.contains("\"type\":\"apply\",\"index\":1,"));
  }

  @Test
  void listsSettingsOfLabrysRaft() {
    assertThat(CommandLineResult.in(folder, "run", "--list").out()).contains("election-min=400ms");
  }

  @Test
  void summaryOfAnEmptyRunOnOneNodeIsWellFormed(@TempDir Path directory) throws IOException {
    String command =
        "run --deploy simulation -n 1 -w register -f none -t 1s --recovery 1s"
            + " --set election-min=1000s --set election-max=2000s";
    CommandLineResult result = CommandLineResult.in(directory, command.split(" ", -1));
    Path report = directory.resolve(result.out().replaceFirst("(?s).*  report +(\\S+).*", "$1"));

    assertThat(result.out()).contains("on 1 node of", " 0 ok").doesNotContain("latency");
    assertThat(Files.readString(report)).doesNotContain(">0 ns<");
  }
}
