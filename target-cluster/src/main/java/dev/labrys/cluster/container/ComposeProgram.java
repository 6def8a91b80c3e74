package dev.labrys.cluster.container;

import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.host.ExternalCommand;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The command line of Docker Compose.
record ComposeProgram(List<String> command, Engine engine) {
  static final Duration QUERY_TIMEOUT = Duration.ofMinutes(1);
  private static final int MAX_ERROR_LINES = 3;

  /// Finds Docker's plugin, or the standalone program.
  static ComposeProgram find(Engine engine) throws IOException {
    for (List<String> command : List.of(List.of("docker", "compose"), List.of("docker-compose"))) {
      ComposeProgram program = new ComposeProgram(command, engine);
      try {
        if (!program.run(List.of("version", "--short"), "", QUERY_TIMEOUT).startsWith("1.")) {
          return program;
        }
      } catch (InterruptedIOException e) {
        throw e;
      } catch (IOException _) {
        // It is not installed in this form.
      }
    }
    throw new SystemMissingException(
        "a Compose file needs Docker Compose 2 or newer, as 'docker compose' or 'docker-compose'");
  }

  /// Runs Compose, and returns its standard output.
  ///
  /// @throws IOException if it fails or times out; the message has its last lines
  String run(List<String> arguments, String input, Duration timeout) throws IOException {
    ProcessBuilder builder =
        ExternalCommand.builder(Stream.concat(command.stream(), arguments.stream()).toList());
    builder.environment().remove("DOCKER_CONTEXT");
    builder.environment().put("DOCKER_HOST", engine.toString());
    try {
      return new ExternalCommand(builder).input(input).timeout(timeout).interruptible().output();
    } catch (ExternalCommand.FailedException e) {
      List<String> lines = e.lastOutput().lines().toList();
      List<String> last = lines.subList(Math.max(0, lines.size() - MAX_ERROR_LINES), lines.size());
      throw new IOException("Compose %s:%n%s".formatted(e.reason(), String.join("\n", last)));
    }
  }
}
