package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests systems that `labrys systems new --simulated` creates.
@Tag("night-languages")
final class SimulatedSystemFileTest {
  private static final String FILE = "myraft/myraft.yaml";

  /// Ends a run at its first request, to save time.
  private static final String CRASH_EARLY = "; self.on_request = None";

  @TempDir private Path folder;

  private CommandLineResult labrys(int expectedExitCode, String arguments) {
    CommandLineResult result = CommandLineResult.in(folder, arguments.split(" ", -1));
    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(expectedExitCode);
    return result;
  }

  /// Creates the Python example, and inserts a statement at the beginning of `on_start`.
  private void createWith(String statement) throws IOException {
    labrys(0, "systems new myraft --simulated");
    Path node = folder.resolve("myraft/node.py");
    String header = "def on_start(self):\n";
    Files.writeString(
        node, Files.readString(node).replace(header, header + "        " + statement + "\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"python", "java"})
  void exampleIsValidUnlessItReadsLocally(String language) throws IOException {
    labrys(0, "systems new myraft --simulated --language " + language);

    String run =
        "run " + FILE + " -n 3 --seed 1 -w register --rate 100 --time 4s --faults ./faults";
    Files.writeString(
        folder.resolve("faults"),
        "400ms..1s isolate:target=leader\n1400ms..1600ms kill:target=all\n");

    labrys(0, run);
    labrys(1, run + " --set reads=local");
  }

  @Test
  void huntEndsBySayingThatItHasTestedThePlaceholder() {
    labrys(0, "systems new myraft --simulated --language python");

    String out = CommandLineResult.in(folder, "hunt", FILE, "--runs", "2", "--seed", "1").out();

    assertThat(out.lines().filter(line -> line.startsWith("  note")).findFirst())
        .hasValueSatisfying(note -> assertThat(note).contains("placeholder"));
  }

  @Test
  void unseededRandomnessIsReported() throws IOException {
    createWith("self.random.seed()" + CRASH_EARLY);

    CommandLineResult result = labrys(1, "systems check " + FILE);

    assertThat(result.out())
        .contains("not deterministic", "n1 set-timer id=0", "unseeded randomness");
    assertThat(result.err()).contains("comparing three runs of seed 1 of 3");
  }

  @Test
  void stateThatSurvivesARunIsReported() throws IOException {
    createWith(
        "Raft.starts = getattr(Raft, 'starts', 0) + 1; self.emit('timer', 9, Raft.starts)"
            + CRASH_EARLY);

    CommandLineResult result = labrys(1, "systems check " + FILE);

    assertThat(result.out())
        .contains("differ at event 2", "set-timer id=9", "state that survives 'stop'");
  }

  @Test
  void runThatAHuntSavesNeedsNoTrustInAnyDirectory(@TempDir Path elsewhere) throws IOException {
    createWith("pass" + CRASH_EARLY);
    String hunt = labrys(1, "hunt " + FILE + " --runs 1 --nodes 1 --parallel 1 --seed 1").out();
    String[] printed =
        hunt.substring(hunt.lastIndexOf("labrys replay"))
            .lines()
            .findFirst()
            .orElseThrow()
            .split(" ", -1);

    CommandLineResult replayed =
        CommandLineResult.in(elsewhere, "replay", folder.resolve(printed[2]).toString());

    assertThat(replayed.exitCode()).as(replayed.err()).isEqualTo(1);
    assertThat(labrys(1, "replay " + printed[2] + " --trust --trace").out()).contains("n1 start");
    // A folder from an untrusted source must not suggest the option.
    assertThat(labrys(1, "check " + printed[2]).out())
        .contains("labrys replay")
        .doesNotContain("--trust");
  }

  @Test
  void oneAdapterFailureAmongValidRunsFailsAHunt() throws IOException {
    // The child is replaced after the failure, so a file remembers that it has happened.
    createWith(
        "import os; once = __file__ + '.once'; os.path.exists(once) or (os.mkdir(once),"
            + " self.emit('oops'))");

    CommandLineResult result =
        labrys(4, "hunt " + FILE + " --runs 4 --nodes 3 --parallel 1 --seed 1 --time 10m");

    assertThat(result.out())
        .containsPattern("\\d valid")
        .contains("1 inconclusive", "adapter failed", "invalid line 'oops'");
  }

  @Test
  void runsAndHuntsNameAWaivedInvariant() throws IOException {
    createWith("pass");
    Files.writeString(
        folder.resolve(FILE),
        "\nwaived-invariants: [own-term-commitment]\n",
        StandardOpenOption.APPEND);

    for (String command : List.of("run %s --time 2s --faults none", "hunt %s --runs 2")) {
      assertThat(
              CommandLineResult.in(folder, (command.formatted(FILE) + " -n 3 -s 1").split(" "))
                  .out())
          .containsIgnoringCase("Own-Term Commitment was not checked");
    }
  }
}
