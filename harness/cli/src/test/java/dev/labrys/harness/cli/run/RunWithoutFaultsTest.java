package dev.labrys.harness.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A real hunt tells whether its finding also occurs without faults.
@Tag("night-clusters")
@Timeout(600)
final class RunWithoutFaultsTest {
  @ParameterizedTest
  @CsvSource({
    "leader-omits-self-from-quorum, 'without faults, was valid'",
    "applies-twice, preceded by no fault"
  })
  void huntSaysWhetherAFaultWasNeeded(String mutant, String text, @TempDir Path folder) {
    String command = "hunt --deploy processes --nodes 3 --fail-fast --time 8m --set mutant=";

    CommandLineResult result = CommandLineResult.in(folder, (command + mutant).split(" ", -1));

    assertThat(result.exitCode()).as("%s", result).isOne();
    assertThat(result.out() + result.err()).contains(text);
  }
}
