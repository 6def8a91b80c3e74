package dev.labrys.harness.report;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The results of many runs, worded for people. [SummaryPage] and [SummaryText] render it. Any of
/// its text may come from nodes, and is untrusted.
///
/// @param title what was tested
/// @param verdict the status in a word or two
/// @param headline the number of runs with each outcome
/// @param problems what prevents a pass, besides the findings; may have several lines each
/// @param notes what limits the verdict, the most important first
/// @param findings the new and severe ones first
public record Summary(
    String title,
    Status status,
    String verdict,
    String headline,
    List<String> problems,
    List<String> notes,
    List<Item> findings,
    List<Table> tables) {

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
    NOT_REPRODUCED("not reproduced");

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
      List<Step> steps,
      Optional<String> repeat,
      Optional<Source> source) {
    String heading() {
      return runs == 0 ? title : title + " in " + CheckResult.count(runs, "run");
    }
  }

  /// A suggested command, and its purpose in one word.
  public record Step(String purpose, String command) {}

  /// A line of a file in the user's checkout.
  public record Source(String file, int line) {}

  /// A table of the page. The first cell of each row is its header.
  public record Table(
      String id, String title, String hint, List<String> columns, List<List<Cell>> rows) {}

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

  /// A verdict.
  public record Badge(Status status, String label, String details) implements Cell {}

  /// The results of several nights, the oldest first.
  public record Marks(List<Mark> marks) implements Cell {}

  /// The result in one night; without a status if there is none.
  public record Mark(Optional<Status> status, String description) {}
}
