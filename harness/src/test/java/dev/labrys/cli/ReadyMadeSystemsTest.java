package dev.labrys.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cli.terminal.CommandLineResult;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.system.file.SystemFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Builds every system that `labrys systems` lists, and runs it briefly. There are no faults,
/// because these would expose the known bugs of some systems.
@Tag("full")
final class ReadyMadeSystemsTest {
  private static final int INCONCLUSIVE = 4;
  private static final int MAX_ATTEMPTS = 3;
  private static final Map<String, String> SETTINGS =
      Map.of(
          "maelstrom", "bin=python3 {here}/single_copy.py",
          // Compaction triggers a known bug: see docs/findings/etcd-lost-deletions.md.
          "etcd-watch", "compact=false");

  @TempDir private Path folder;

  /// `-Dsystems=REGEX` selects some of them.
  static List<String> systems() {
    String only = System.getProperty("systems", ".*");
    return SystemUnderTest.all().stream()
        .filter(system -> !(system instanceof SystemFiles))
        .map(SystemUnderTest::name)
        .filter(name -> name.matches(only))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("systems")
  @Timeout(600)
  void passesAShortRun(String system) {
    CommandLineResult run = run(system);
    // An inconclusive run blames the machine, not the system.
    for (int attempt = 1; attempt < MAX_ATTEMPTS && run.exitCode() == INCONCLUSIVE; attempt++) {
      run = run(system);
    }

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.out()).containsPattern("\\b[1-9][\\d,]* ok\\b");
  }

  private CommandLineResult run(String system) {
    String options =
        "run --nodes 3 --faults none --time 3s --clients 3 --rate 50 --seed 1 --system";
    List<String> arguments = new ArrayList<>(List.of(options.split(" ", -1)));
    arguments.add(system);
    if (SystemUnderTest.named(system).defaultWorkload().equals("mixed")) {
      // Three seconds are too short to cover all of its models.
      arguments.addAll(List.of("--workload", "cas-register"));
    }
    if (SETTINGS.containsKey(system)) {
      arguments.addAll(List.of("--set", SETTINGS.get(system)));
    }
    return CommandLineResult.in(folder, arguments.toArray(String[]::new));
  }
}
