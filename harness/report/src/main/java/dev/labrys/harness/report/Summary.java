package dev.labrys.harness.report;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The results of many runs, worded for people. [SummaryPage] and [SummaryText] render it. Any of
/// its text may come from nodes, and is untrusted.
///
/// @param title what was tested
/// @param headline what was found, and in how many runs
/// @param changes how a night differs from the one before; empty for a hunt
/// @param problems what prevents a pass, besides the findings; may have several lines each
/// @param notes what limits the verdict, the most important first
/// @param findings the new and severe ones first
/// @param matrix the combinations of a suite, in one table for each cluster
/// @param tables further details
public record Summary(
    String title,
    Status status,
    String headline,
    List<String> changes,
    List<String> problems,
    List<String> notes,
    List<Item> findings,
    List<Table> matrix,
    List<Table> tables) {

  /// Returns the verdict and the headline as one line.
  public String line() {
    return status.word().toUpperCase(Locale.ROOT) + ", " + headline;
  }

  /// Returns the findings that cause the failure.
  public List<Item> failures() {
    return findings.stream().filter(finding -> finding.novelty().fails()).toList();
  }

  /// How a finding compares with what was known before, the most urgent first.
  public enum Novelty {
    NEW("new"),
    /// Seen before, but not in the previous night.
    RETURNED("returned"),
    /// Also seen in the previous night.
    AGAIN("still there"),
    /// Has the symptoms of a bug report, which does not prove the same cause.
    SIMILAR("similar to a report"),
    /// Proven to be caused by a bug on record, but not accepted.
    REPORTED("with a known cause"),
    /// Accepted by an entry of a `known` list.
    KNOWN("known"),
    /// Seen in the previous night only. That does not prove that it is fixed.
    NOT_REPRODUCED("possibly fixed");

    private final String label;

    Novelty(String label) {
      this.label = label;
    }

    public boolean fails() {
      return this != KNOWN && this != NOT_REPRODUCED;
    }

    @Override
    public String toString() {
      return label;
    }
  }

  /// A finding.
  ///
  /// @param runs the number of runs that showed it
  /// @param details further sentences about it
  /// @param directories its saved runs: the original, and then the shrunk one
  /// @param steps the commands that make sense next
  /// @param repeat the command that repeats its first run on any machine
  /// @param source the line of code to which its story points
  public record Item(
      String id,
      Novelty novelty,
      String title,
      long runs,
      Story story,
      List<String> details,
      List<Path> directories,
      List<Suggestion> steps,
      Optional<String> repeat,
      Optional<Source> source) {
    String heading() {
      return runs == 0 ? title : title + " in " + CheckResult.count(runs, "run");
    }
  }

  /// A suggested command, and its purpose in one word.
  public record Suggestion(String purpose, String command) {}

  /// A line of a file in the user's checkout.
  public record Source(String file, int line) {}

  /// A table of the page. The first cell of each row is its header.
  ///
  /// @param isOpen whether it is shown at first, or only its title
  public record Table(
      String id,
      String title,
      String hint,
      List<String> columns,
      List<List<Cell>> rows,
      boolean isOpen) {
    public Table(
        String id, String title, String hint, List<String> columns, List<List<Cell>> rows) {
      this(id, title, hint, columns, rows, true);
    }

    public Table folded() {
      return new Table(id, title, hint, columns, rows, false);
    }
  }

  /// A cell of a table.
  public sealed interface Cell {}

  /// Text, and a remark on what is missing, which may be empty.
  public record Text(String text, String gap) implements Cell {
    public Text(String text) {
      this(text, "");
    }
  }

  /// A number.
  public record Count(long value) implements Cell {}

  /// A verdict, and the page that explains it.
  public record Badge(Status status, String label, String details, Optional<Path> page)
      implements Cell {}

  /// A measurement in several nights, the oldest first.
  ///
  /// @param latest the last value, with its unit
  public record Sparkline(List<Double> values, String latest, boolean isRegression)
      implements Cell {}

  /// The results of several nights, the oldest first.
  public record Marks(List<Mark> marks) implements Cell {}

  /// The result in one night; without a status if there is none.
  public record Mark(Optional<Status> status, String description, Path page) {}
}
