package dev.labrys.system.file;

import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.TemporaryFolders;
import dev.labrys.cluster.watch.LogTail;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Runs short-lived commands.
final class Commands {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

  private Commands() {}

  /// Runs a command to completion and returns the tail of its output.
  ///
  /// @param purpose names the command in error messages, such as "the build"
  /// @param folder the working directory
  /// @throws SystemMissingException if it fails; the message includes its last output
  static String run(String purpose, List<String> command, Path folder) throws IOException {
    return run(purpose, command, folder, Map.of());
  }

  /// @param variables those to add to its environment
  static String run(
      String purpose, List<String> command, Path folder, Map<String, String> variables)
      throws IOException {
    Path logs = new TemporaryFolders().create("log");
    try {
      Path log = logs.resolve("output.log");
      ProcessBuilder builder = new ProcessBuilder(command);
      builder.environment().putAll(variables);
      Process process =
          builder
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      process.getOutputStream().close();
      boolean hasExited;
      try {
        hasExited = await(purpose, process, log);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException(purpose + " was interrupted", e);
      } finally {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
      }
      if (!hasExited || process.exitValue() != 0) {
        throw new SystemMissingException(
            "%s %s: %s%n%s"
                .formatted(
                    purpose,
                    hasExited
                        ? "failed"
                        : "timed out after %d minutes".formatted(TIMEOUT.toMinutes()),
                    String.join(" ", command),
                    LogTail.brief(log, 0)));
      }
      return LogTail.brief(log, 0);
    } finally {
      FileTrees.delete(logs);
    }
  }

  /// Waits for a process, and regularly prints its last line. Returns false if it times out.
  private static boolean await(String purpose, Process process, Path log)
      throws InterruptedException {
    for (long interval = 1; interval <= TIMEOUT.dividedBy(PROGRESS_INTERVAL); interval++) {
      if (process.waitFor(PROGRESS_INTERVAL)) {
        return true;
      }
      String tail = LogTail.brief(log, 0);
      String line = tail.substring(tail.lastIndexOf('\n') + 1).replaceAll("\\p{Cntrl}", "").strip();
      System.err.printf(
          "labrys: %s has run for %d s%s%n",
          purpose,
          interval * PROGRESS_INTERVAL.toSeconds(),
          line.isEmpty() ? "" : ": " + LogTail.truncateLine(line));
    }
    return false;
  }
}
