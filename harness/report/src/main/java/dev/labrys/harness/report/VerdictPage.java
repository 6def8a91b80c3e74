package dev.labrys.harness.report;

import dev.labrys.checker.Verdict;
import dev.labrys.checker.result.CheckedHistory;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Writes a check result as a self-contained [HtmlFile].
public final class VerdictPage {
  /// The maximum number of operations on a page. A longer history is cut down to the part around
  /// its culprit.
  public static final int MAX_OPERATIONS = 200_000;

  /// The resources of the timeline.
  static final List<String> TIMELINE =
      List.of(
          "element.js",
          "timeline-model.js",
          "order.js",
          "scene.js",
          "camera.js",
          "palette.js",
          "measures.js",
          "route.js",
          "painter.js",
          "overview.js",
          "details.js",
          "steps.js",
          "search.js",
          "gestures.js",
          "page.js",
          "controls.js",
          "theme.js");

  private static final HtmlFile FILE =
      new HtmlFile(
          "history.jte",
          List.of("page.css"),
          Stream.concat(TIMELINE.stream(), Stream.of("check.js")).toList());

  private VerdictPage() {}

  /// Writes the page as UTF-8, without closing `out`.
  public static void write(CheckedHistory checkedHistory, OutputStream out) throws IOException {
    write(checkedHistory, MAX_OPERATIONS, out);
  }

  static void write(CheckedHistory checkedHistory, int maxOperations, OutputStream out)
      throws IOException {
    FILE.write(
        Map.of("checked", checkedHistory, "excerpt", Excerpt.of(checkedHistory, maxOperations)),
        out);
  }

  /// Returns why a history is not known to be valid.
  static Optional<String> reason(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Valid _ -> Optional.empty();
      case Verdict.Invalid invalid -> Optional.of(invalid.counterexample().reason());
      case Verdict.Undecided undecided -> Optional.of(undecided.reason());
    };
  }

  /// Returns the procedures that have decided a verdict.
  static List<String> procedures(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Valid valid ->
          valid.certificates().stream().map(Verdict.Certificate::procedure).distinct().toList();
      case Verdict.Invalid invalid -> List.of(invalid.counterexample().procedure());
      case Verdict.Undecided _ -> List.of();
    };
  }
}
