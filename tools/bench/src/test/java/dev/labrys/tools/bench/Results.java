package dev.labrys.tools.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Prints the results of a command, and appends them to a file as JSON lines with the date, commit
/// and machine.
final class Results {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--results",
      paramLabel = "FILE",
      defaultValue = "tools/bench/results.jsonl",
      description = "File to append the results to. Default: ${DEFAULT-VALUE}.")
  private Path file = Path.of("tools/bench/results.jsonl");

  private String commit = "";

  /// Adds a result.
  ///
  /// @param subject the name of the measurement, which must not change between commits
  void add(String subject, double value, String unit) throws IOException {
    if (commit.isEmpty()) {
      commit = commit();
    }
    double rounded = Double.parseDouble(String.format(Locale.ROOT, "%.4g", value));
    out().printf(Locale.ROOT, "%-60s %,14.3f %s%n", subject, rounded, unit);
    out().flush();
    StringWriter line = new StringWriter();
    try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), line)) {
      json.writeStartObject();
      json.writeStringProperty("date", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
      json.writeStringProperty("commit", commit);
      json.writeStringProperty("machine", machine());
      json.writeStringProperty("benchmark", command.name());
      json.writeStringProperty("subject", subject);
      json.writeNumberProperty("value", rounded);
      json.writeStringProperty("unit", unit);
      json.writeEndObject();
    }
    Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /// Prints a line that is not a result.
  void print(String text) {
    out().println(text);
    out().flush();
  }

  private PrintWriter out() {
    return command.commandLine().getOut();
  }

  private static String machine() {
    Runtime runtime = Runtime.getRuntime();
    return "%d processors, heap %d MiB, %s %s, Java %s"
        .formatted(
            runtime.availableProcessors(),
            runtime.maxMemory() >> 20,
            System.getProperty("os.name", "unknown"),
            System.getProperty("os.arch", "unknown"),
            Runtime.version());
  }

  /// Returns the commit that is checked out, with `-dirty` if files have changed since.
  private static String commit() throws IOException {
    Process git =
        new ProcessBuilder("git", "describe", "--always", "--exclude=*", "--abbrev=12", "--dirty")
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    return output.isEmpty() ? "unknown" : output;
  }
}
