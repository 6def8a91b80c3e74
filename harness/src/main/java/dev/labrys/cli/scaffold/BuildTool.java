package dev.labrys.cli.scaffold;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.labrys.cli.terminal.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/// Asks a project's own build tool about it.
final class BuildTool {
  private BuildTool() {}

  /// Runs a command that prints JSON. Its errors go to standard error.
  static JsonNode query(Path directory, String... command)
      throws IOException, InterruptedException {
    Process process;
    try {
      process =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
    } catch (IOException _) {
      throw CommandFailure.unavailable(
          "cannot read the project in %s: put '%s' on the PATH".formatted(directory, command[0]));
    }
    try (InputStream output = process.getInputStream()) {
      byte[] json = output.readAllBytes();
      if (process.waitFor() != 0) {
        throw CommandFailure.unavailable(
            "cannot read the project in %s: '%s' failed"
                .formatted(directory, String.join(" ", command)));
      }
      return new ObjectMapper().readTree(json);
    }
  }
}
