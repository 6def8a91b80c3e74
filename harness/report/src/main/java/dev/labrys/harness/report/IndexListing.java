package dev.labrys.harness.report;

import dev.labrys.checker.Status;
import java.util.List;
import java.util.Optional;

/// One row of the [IndexPage]: a run, a hunt or a night.
///
/// @param updatedMillis when its command last wrote it, which a running one does every few seconds
/// @param verdict empty while it runs, and if it has ended without one
/// @param lines its progress, or its result
/// @param findings its saved runs that show a violation, the most important first
public record IndexListing(
    Kind kind,
    String title,
    long startedMillis,
    long updatedMillis,
    boolean isRunning,
    Optional<Status> verdict,
    List<String> lines,
    List<SavedRun> findings) {
  /// The kind of test.
  public enum Kind {
    RUN,
    HUNT,
    NIGHT,
    TEST,
    REPRO;

    /// Returns the name of the page in its directory.
    public String page() {
      return this == RUN ? "report.html" : "index.html";
    }
  }

  /// A run that shows a finding.
  ///
  /// @param path its directory, from that of the index
  public record SavedRun(String title, String path) {
    public SavedRun {
      if (!path.matches("\\w[\\w.-]*(/\\w[\\w.-]*){0,3}")) {
        throw new IllegalArgumentException("not the path of a run: " + path);
      }
    }
  }
}
