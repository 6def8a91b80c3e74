package dev.labrys.checker.result;

import dev.labrys.checker.Status;
import dev.labrys.checker.Verdict;
import dev.labrys.history.History;
import java.util.Locale;

/// A verdict and the history it applies to. This is the input of a report.
///
/// @param source a display name for the history, such as a file name or run name
/// @param checker the name of the checker, such as `linearizable register`
public record CheckedHistory(String source, String checker, History history, Verdict verdict) {

  /// Returns the status of the verdict.
  public Status status() {
    return switch (verdict) {
      case Verdict.Valid valid -> Status.VALID;
      case Verdict.Invalid invalid -> Status.INVALID;
      case Verdict.Undecided undecided -> Status.UNKNOWN;
    };
  }

  /// Returns the name of the verdict, as used in text, JSON and HTML output.
  public String word() {
    return status().name().toLowerCase(Locale.ROOT);
  }
}
