package dev.labrys.tools.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.labrys.cluster.container.ContainersUnavailable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.NoSuchFileException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The command line of the benchmarks.
@Command(
    name = "bench",
    header = "Run the Labrys benchmarks.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      CheckerRun.class,
      CorpusRun.class,
      MutantsRun.class,
      BugsRun.class,
      LibraryMutantsRun.class
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0: all verdicts were correct",
      "1: a verdict was incorrect",
      "64: usage error or malformed input",
      "69: Docker is not available",
      "70: internal error"
    })
public final class Bench implements Runnable {
  static final int SUCCESS = 0;
  static final int FAILURE = 1;
  static final int USAGE = 64;
  private static final int UNAVAILABLE = 69;
  private static final int INTERNAL = 70;

  @Spec private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  public static void main(String... arguments) {
    System.exit(
        run(
            new PrintWriter(System.out, true, UTF_8),
            new PrintWriter(System.err, true, UTF_8),
            arguments));
  }

  /// Runs one command and returns its exit code.
  static int run(PrintWriter out, PrintWriter err, String... arguments) {
    return new CommandLine(new Bench())
        .setOut(out)
        .setErr(err)
        .setParameterExceptionHandler((error, _) -> printError(err, error, USAGE))
        .setExecutionExceptionHandler((error, _, _) -> handleFailure(err, error))
        .execute(arguments);
  }

  private static int handleFailure(PrintWriter err, Exception error) {
    if (error instanceof ContainersUnavailable) {
      return printError(err, error, UNAVAILABLE);
    }
    // Problems that the user can fix: missing or malformed files.
    if (error instanceof IOException || error instanceof IllegalArgumentException) {
      return printError(err, error, USAGE);
    }
    error.printStackTrace(err);
    return INTERNAL;
  }

  private static int printError(PrintWriter err, Exception error, int exitCode) {
    err.println(
        error instanceof NoSuchFileException missing
            ? "bench: no such file: " + missing.getFile()
            : "bench: " + error.getMessage());
    return exitCode;
  }

  /// @throws IllegalArgumentException if the value of an option is less than 1
  static void requirePositive(String option, int number) {
    if (number < 1) {
      throw new IllegalArgumentException("%s must be at least 1, not %d".formatted(option, number));
    }
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "missing command; expected one of: " + String.join(", ", spec.subcommands().keySet()));
  }
}
