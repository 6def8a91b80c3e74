package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.store.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests `--java` with the example of the guide, and with broken copies of it.
@Tag("gate")
@Timeout(300)
final class JavaFileTest {
  private static final String RUN =
      "run --java Seats.java --deploy simulation -n 3 -r 50 -t 3s -f none";

  @TempDir private Path folder;

  @Test
  void findsShrinksAndReplaysABug() throws IOException {
    write("", "");
    assertThat(labrys(RUN).out()).startsWith("VALID  seats on 3 nodes");

    assertThat(
            labrys("hunt --java Seats.java --set reads=local --runs 5 --seed 1 --fail-fast").out())
        .contains("Lost seat: ", "Rule: A customer keeps", "--ignore lost-seat", "-shrunk");
    assertThat(labrys("replay").out()).contains("Lost seat: ");
  }

  @Test
  void runFromSomeoneElseNeedsTrust() throws IOException {
    write("", "");
    labrys(RUN);
    Path run = RunStore.list(folder.resolve("runs")).getFirst().path();
    assertThat(labrys("check " + run).exitCode()).isZero();
    Files.delete(run.resolve("signature"));

    for (String command : List.of("check", "replay", "shrink", "keep")) {
      assertThat(labrys(command + " " + run).err()).as(command).contains("add --trust");
    }
    assertThat(labrys("check --trust " + run).exitCode()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          booking.output().asBoolean() | 1 / (seat.size() * 0) > 0 | 4 | the test is at fault, not the system: the check of seats threw java.lang.ArithmeticException: / by zero, at Seats.java:
          booking.isOk() && | booking == null && | 3 | the test may have checked nothing
          store.get(action.key()) | List.<Value>of().getFirst() | 4 | the test is at fault: the emulation of seats threw
          random.nextBoolean() | random.nextInt(0) > 0 | 64 | the test is at fault, not the system: Seats.java:
          Rule.of("lost seat", | ((java.util.function.BiFunction<String, String, Rule>) (a, b) -> { System.exit(0); return null; }).apply("", | 64 | must not end the JVM
          random.nextBoolean() | undefined | 64 | the test does not compile
          "seats" | "register" | 64 | Seats can't be named 'register'
          emulation() | unused() | 64 | list it under 'operations'
          """)
  void brokenTestIsBlamed(String original, String replacement, int exitCode, String message)
      throws IOException {
    write(original, replacement);

    CommandLineResult result = labrys(RUN);

    assertThat(result.out() + result.err()).contains(message);
    assertThat(result.exitCode()).isEqualTo(exitCode);
  }

  private void write(String original, String replacement) throws IOException {
    String source = Files.readString(Path.of("../../examples/java/Seats.java"));
    assertThat(source).contains(original);
    Files.writeString(folder.resolve("Seats.java"), source.replace(original, replacement));
  }

  private CommandLineResult labrys(String command) {
    return CommandLineResult.in(folder, command.split(" ", -1));
  }
}
