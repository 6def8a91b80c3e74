package dev.labrys.harness.cli.terminal;

import dev.labrys.harness.cli.Labrys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// The result of a labrys command.
///
/// @param exitCode the exit code
/// @param out standard output
/// @param err standard error
public record CommandLineResult(int exitCode, String out, String err) {
  /// Runs `labrys arguments...` in `directory`.
  public static CommandLineResult in(Path directory, String... arguments) {
    return withInput(directory, "", arguments);
  }

  /// Runs `labrys arguments...` in `directory`, with `input` as its standard input.
  public static CommandLineResult withInput(Path directory, String input, String... arguments) {
    // Most tests look for the result of one check, or for a sentence, which must not be wrapped.
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.putAll(Map.of("LABRYS_VERBOSE", "1", "COLUMNS", "", "LABRYS_WEBHOOK", ""));
    return run(directory, input, environment, arguments);
  }

  /// Runs `labrys arguments...` in `directory`, with only these environment variables.
  public static CommandLineResult withEnvironment(
      Path directory, Map<String, String> environment, String... arguments) {
    return run(directory, "", environment, arguments);
  }

  private static CommandLineResult run(
      Path directory, String input, Map<String, String> environment, String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int exitCode =
        Labrys.run(terminal(directory, input, out, err).withEnvironment(environment), arguments);
    return new CommandLineResult(
        exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  /// Returns a non-interactive terminal.
  public static Terminal terminal(
      Path directory, String input, ByteArrayOutputStream out, ByteArrayOutputStream err) {
    return new Terminal(streams(input, out, err), Set.of(), directory);
  }

  static Terminal.Streams streams(
      String input, ByteArrayOutputStream out, ByteArrayOutputStream err) {
    return new Terminal.Streams(
        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
        new PrintStream(out, true, StandardCharsets.UTF_8),
        new PrintStream(err, true, StandardCharsets.UTF_8));
  }
}
