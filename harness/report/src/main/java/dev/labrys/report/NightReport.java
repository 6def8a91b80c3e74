package dev.labrys.report;

import dev.labrys.checker.Status;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The results of one nightly run of a suite, prepared for display.
///
/// @param name the name of the suite
/// @param headline a one-sentence summary
/// @param coverage sentences that describe the coverage achieved
/// @param problems sentences that describe gaps in the intended coverage
/// @param findings the violations, with those that need attention first
/// @param columns the faults
/// @param rows the results by system and workload
/// @param histories the results of each finding and combination over the nights
/// @param nights this and earlier nightly runs, newest first
public record NightReport(
    String name,
    Instant started,
    Status status,
    String headline,
    List<String> coverage,
    List<String> problems,
    List<Finding> findings,
    List<String> columns,
    List<Row> rows,
    List<History> histories,
    List<Night> nights) {

  public NightReport {
    coverage = List.copyOf(coverage);
    problems = List.copyOf(problems);
    findings = List.copyOf(findings);
    columns = List.copyOf(columns);
    rows = List.copyOf(rows);
    histories = List.copyOf(histories);
    nights = List.copyOf(nights);
  }

  /// How a violation compares with earlier nightly runs.
  public enum Novelty {
    /// Never seen before.
    NEW("new"),
    /// Seen before, but not in the previous nightly run.
    RETURNED("returned"),
    /// Also seen in the previous nightly run.
    AGAIN("still there"),
    /// Accepted as a known issue, until an expiry date.
    KNOWN("known"),
    /// Seen before, but not in this nightly run. That does not prove that it is fixed.
    NOT_REPRODUCED("not reproduced");

    private final String word;

    Novelty(String word) {
      this.word = word;
    }

    @Override
    public String toString() {
      return word;
    }
  }

  /// A distinct violation, possibly seen in several runs.
  ///
  /// @param id the identifier to use in commands
  /// @param system the system and its settings
  /// @param story the events that led to it; without steps if it was not seen in this night
  /// @param details how often and since when it has been seen, and whether it is known
  /// @param run the folder of a run that shows it, relative to the page; empty if there is none
  /// @param commands suggested next commands
  public record Finding(
      String id,
      Novelty novelty,
      String system,
      Story story,
      String details,
      String run,
      List<String> commands) {
    public Finding {
      commands = List.copyOf(commands);
    }

    /// Returns a short name for the violated guarantee.
    public String property() {
      return story.violation().title();
    }

    /// Returns a description of what happened.
    public String sentence() {
      return story.violation().describe();
    }
  }

  /// The results of one system and workload, in the order of the columns.
  public record Row(String system, String workload, List<Cell> cells) {
    public Row {
      cells = List.copyOf(cells);
    }
  }

  /// The results of one combination of system, workload and fault.
  ///
  /// @param word a short label for the result
  /// @param isGood whether the result is the expected one
  /// @param details the number of runs and operations
  public record Cell(String word, boolean isGood, String details) {}

  /// The results of one finding or combination, the oldest night first.
  public record History(String label, List<Mark> marks) {
    public History {
      marks = List.copyOf(marks);
    }
  }

  /// The result in one night.
  ///
  /// @param status empty if there is no result
  public record Mark(Optional<Status> status, String description) {}

  /// The statistics of one nightly run.
  ///
  /// @param versions the versions that were tested
  /// @param slowestRecovery the longest recovery after a fault, formatted for display
  public record Night(
      String date,
      Status status,
      String versions,
      long runs,
      long operations,
      long leaderChanges,
      long findings,
      String slowestRecovery) {}
}
