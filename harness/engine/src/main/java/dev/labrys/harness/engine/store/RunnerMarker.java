package dev.labrys.harness.engine.store;

import dev.labrys.cluster.host.ProcessIdentity;
import dev.labrys.harness.engine.spec.JsonFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;

/// A marker file that identifies the process performing a run.
public final class RunnerMarker {

  private RunnerMarker() {}

  /// Creates the file, and returns the action that deletes it.
  public static Closeable create(RunFolder folder) throws IOException {
    JsonFiles.write(folder.mark(), ProcessIdentity.self());
    return () -> Files.deleteIfExists(folder.mark());
  }

  /// Returns whether the run appears to be in progress.
  static boolean isInProgress(RunFolder folder) {
    if (!Files.isRegularFile(folder.mark())) {
      return false;
    }
    try {
      ProcessIdentity runner = JsonFiles.read(folder.mark(), ProcessIdentity.class);
      return !runner.equals(ProcessIdentity.self())
          && (runner.find().isPresent() || (!runner.isGone() && isBeingWritten(folder)));
    } catch (IOException e) {
      return false;
    }
  }

  /// Returns whether the history was written recently. A runner in a container or on another
  /// machine is not visible here, but it writes every second.
  private static boolean isBeingWritten(RunFolder folder) throws IOException {
    return Files.exists(folder.history())
        && Files.getLastModifiedTime(folder.history())
            .toInstant()
            .isAfter(Instant.now().minusSeconds(60));
  }
}
