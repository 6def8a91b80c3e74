package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.engine.store.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that a file of the wrong kind causes a one-line error that names the file and the problem,
/// not an internal error.
@Timeout(300)
final class RunFilesTest {
  private static final byte[] BINARY = {(byte) 0xff, (byte) 0xfe, 0, 1, 2, 3};

  @TempDir private Path folder;

  @BeforeEach
  void makeFiles() throws IOException {
    Files.createDirectory(folder.resolve("dir"));
    Files.writeString(folder.resolve("file"), "x\n");
    Files.write(folder.resolve("binary"), BINARY);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          run --out file                    | 64 | file is a file; expected a directory
          run --out file/below              | 69 | can't create a directory for runs at
          run --faults ./file               | 64 | line 1: expected
          run --faults ./binary             | 64 | binary is not UTF-8 text
          run --faults /dev/zero          | 64 | /dev/zero is not a file
          run --faults ./dir           | 64 | dir is not a run directory
          run --seed 99999999999999999999   | 64 | is not a long
          run --nodes 1.5                   | 64 | expected a number of nodes, not 1.5
          run --rate -1                     | 64 | rate: expected a number from 0
          run --time 1000h                  | 64 | time: expected at most 168h
          """)
  void reportsFileOfWrongKind(String command, int exitCode, String message) {
    String[] words = command.split(" ", -1);
    boolean isRun = words[0].equals("run");

    CommandLineResult result =
        CommandLineResult.in(
            folder,
            isRun
                ? Stream.concat(Arrays.stream(words), Stream.of("--deploy", "simulation"))
                    .toArray(String[]::new)
                : words);

    assertThat(result.err()).startsWith("labrys: ").contains(message).doesNotContain("Exception");
    assertThat(result.exitCode()).isEqualTo(exitCode);
    assertThat(folder.resolve("runs"))
        .satisfiesAnyOf(
            runs -> assertThat(runs).doesNotExist(), runs -> assertThat(runs).isEmptyDirectory());
  }

  private Path run() throws IOException {
    CommandLineResult made =
        CommandLineResult.in(
            folder, "run --deploy simulation -w register -f none -t 1s --seed 1".split(" ", -1));
    assertThat(made.exitCode()).as(made.err()).isZero();
    try (Stream<Path> runs = Files.list(folder.resolve("runs")).filter(RunFolder::isRunFolder)) {
      return runs.findFirst().orElseThrow();
    }
  }

  @Test
  void reportsDamagedRun() throws IOException {
    Path run = run();
    String name = "runs/" + run.getFileName();
    Path experiment = run.resolve("experiment.json");
    String good = Files.readString(experiment);

    Files.writeString(experiment, good.replace("\"seed\" : 1", "\"seed\" : 1e99"));
    assertRefused("field seed is missing or has the wrong type", name);
    Files.writeString(experiment, good.replace("\"seed\" : 1", "\"seed\" : NaN"));
    assertRefused("experiment.json:4:", name);
    Files.writeString(experiment, "{");
    assertRefused("experiment.json:", name);
    Files.write(experiment, BINARY);
    assertRefused("experiment.json is not UTF-8 text", name);
    Files.writeString(experiment, good);
    Files.writeString(run.resolve("history.jsonl"), "nonsense\n");
    assertRefused("history.jsonl:1:1", name);
    Files.delete(run.resolve("history.jsonl"));
    assertRefused("the runner was killed before the clients started", name);
  }

  private void assertRefused(String message, String run) {
    CommandLineResult result = CommandLineResult.in(folder, "check", run);

    assertThat(result.exitCode()).as(result.err()).isEqualTo(64);
    assertThat(result.err()).startsWith("labrys: ").contains(message).doesNotContain("REDACTED");
    assertThat(result.err().lines()).hasSize(1);
  }
}
