package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.systemfile.Systems;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A run of a ready-made system without faults, which is just long enough to be valid.
final class ShortRun {
  /// The exit codes for a run that has tested too little, and for an overloaded machine.
  private static final Set<Integer> INCONCLUSIVE = Set.of(3, 4);

  private static final List<String> TIMES = List.of("3s", "10s", "30s");
  private static final Map<String, String> SETTINGS =
      Map.of("maelstrom", "bin=python3 {here}/single_copy.py");

  private ShortRun() {}

  @FunctionalInterface
  interface Runner {
    CommandLineResult run(String[] arguments) throws IOException;
  }

  /// Repeats an inconclusive run with more time, which a busy machine may need.
  static void assertPasses(String system, Runner runner, String... options) throws IOException {
    CommandLineResult run;
    int attempt = 0;
    do {
      run = runner.run(arguments(system, TIMES.get(attempt), options));
    } while (INCONCLUSIVE.contains(run.exitCode()) && ++attempt < TIMES.size());

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.out()).containsPattern("\\b[1-9][\\d,]* ok\\b");
  }

  private static String[] arguments(String system, String time, String... options) {
    String command =
        "run %s --nodes %d --faults none --time %s --clients 3 --rate 50 --seed 1"
            .formatted(system, Systems.named(system).sizeNearestTo(3), time);
    List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
    if (Systems.named(system).defaultWorkload().equals("mixed")) {
      // Three seconds are too short to cover all of its models.
      arguments.addAll(List.of("--workload", "cas-register"));
    }
    if (SETTINGS.containsKey(system)) {
      arguments.addAll(List.of("--set", SETTINGS.get(system)));
    }
    arguments.addAll(List.of(options));
    return arguments.toArray(String[]::new);
  }
}
