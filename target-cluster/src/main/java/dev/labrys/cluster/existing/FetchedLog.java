package dev.labrys.cluster.existing;

import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.watch.NodeLog;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;

/// The log of a node as a command prints it, without what it had printed before the run.
final class FetchedLog {
  /// The length of the text by which the end of the earlier output is recognized.
  private static final int MARKER_CHARS = 1_000;

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final NodeLog log;
  private final long startSeconds = Instant.now().getEpochSecond();
  private String marker = "";

  FetchedLog(NodeLog log) {
    this.log = log;
  }

  NodeLog log() {
    return log;
  }

  /// Returns the start of the run, in Unix seconds.
  long startSeconds() {
    return startSeconds;
  }

  /// Leaves what `command` prints now out of the log.
  synchronized void skip(ExternalCommand command) throws IOException {
    String earlier = output(command);
    marker = earlier.substring(Math.max(0, earlier.length() - MARKER_CHARS));
  }

  /// Replaces the log with the output of `command`.
  synchronized void fetch(ExternalCommand command) throws IOException {
    String all = output(command);
    int earlier = all.indexOf(marker);
    Files.writeString(
        log.file(), (earlier < 0 ? all : all.substring(earlier + marker.length())).strip() + "\n");
  }

  private static String output(ExternalCommand command) throws IOException {
    try {
      return command.mergingErrors().timeout(TIMEOUT).output();
    } catch (IOException e) {
      throw new IOException("the 'log' command failed: " + ExternalCommand.cause(e), e);
    }
  }
}
