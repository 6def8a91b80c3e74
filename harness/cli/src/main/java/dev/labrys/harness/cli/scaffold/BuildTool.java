package dev.labrys.harness.cli.scaffold;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.harness.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Asks a project's own build tool about it.
final class BuildTool {
  /// The tool may first download a toolchain.
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private BuildTool() {}

  /// Runs a command that prints JSON.
  static JsonNode query(Path directory, String... command) throws IOException {
    ProcessBuilder builder =
        ExternalCommand.builder(List.of(command)).directory(directory.toFile());
    String json;
    try {
      json = new ExternalCommand(builder).timeout(TIMEOUT).output();
    } catch (ExternalCommand.FailedException e) {
      throw CommandFailure.unavailable(
          "cannot read the project in %s: %s".formatted(directory, e.getMessage()));
    } catch (IOException _) {
      throw CommandFailure.unavailable(
          "cannot read the project in %s: put '%s' on the PATH".formatted(directory, command[0]));
    }
    try {
      return JsonMapper.shared().readTree(json);
    } catch (JacksonException e) {
      throw new IOException(command[0] + " did not print JSON: " + e.getOriginalMessage(), e);
    }
  }
}
