package dev.labrys.harness.systemfile.artifacts;

import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.ProcessGuard;
import dev.labrys.cluster.watch.LogTail;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Runs the commands that build and install a system, and reports their progress.
public final class BuildCommands {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  private BuildCommands() {}

  /// Runs a command to completion and returns the tail of its output.
  ///
  /// @param purpose names the command in error messages, such as "the build"
  /// @param folder the working directory
  /// @throws SystemMissingException if it fails; the message includes its last output
  public static String run(String purpose, List<String> command, Path folder) throws IOException {
    return run(purpose, command, folder, Map.of());
  }

  /// Like [#run(String, List, Path)], but adds `variables` to the environment of the command.
  public static String run(
      String purpose, List<String> command, Path folder, Map<String, String> variables)
      throws IOException {
    ProcessBuilder builder =
        ProcessGuard.builder(command).directory(folder.toFile()).redirectErrorStream(true);
    // A daemon that leaves the group, such as Gradle's, also serves the user's other builds.
    builder.environment().remove(OwnerTag.VARIABLE);
    builder.environment().putAll(variables);
    ExternalCommand external =
        new ExternalCommand(builder)
            .keepInputOpen()
            .timeout(TIMEOUT)
            .interruptible()
            .onProgress((elapsed, line) -> printProgress(purpose, elapsed, line));
    try {
      external.writeTo(OutputStream.nullOutputStream());
      return external.lastOutput();
    } catch (ExternalCommand.FailedException e) {
      throw new SystemMissingException(
          "%s %s: %s%n%s"
              .formatted(
                  purpose,
                  e.isTimeout() ? e.reason() : "failed",
                  String.join(" ", command),
                  e.lastOutput()));
    }
  }

  private static void printProgress(String purpose, Duration elapsed, String lastLine) {
    String line =
        LogTail.truncateLine(lastLine.replaceAll("\\e\\[[\\d;]*m|\\p{Cntrl}", "").strip());
    System.err.printf(
        "labrys: %s has run for %d s%s%n",
        purpose, elapsed.toSeconds(), line.isEmpty() ? "" : ": " + line);
  }
}
