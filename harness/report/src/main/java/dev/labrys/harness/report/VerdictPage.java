package dev.labrys.harness.report;

import dev.labrys.checker.result.CheckedHistory;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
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
          "page.html",
          List.of("page.css"),
          Stream.concat(TIMELINE.stream(), Stream.of("check.js")).toList());

  private VerdictPage() {}

  /// Writes the page as UTF-8, without closing `out`.
  public static void write(CheckedHistory checkedHistory, OutputStream out) throws IOException {
    write(checkedHistory, MAX_OPERATIONS, out);
  }

  static void write(CheckedHistory checkedHistory, int maxOperations, OutputStream out)
      throws IOException {
    Excerpt excerpt = Excerpt.of(checkedHistory, maxOperations);
    PageSummary summary = new PageSummary(checkedHistory, excerpt);
    Map<String, String> slots =
        Map.of(
            "title",
                Html.escape(
                    checkedHistory.status().word()
                        + ": "
                        + DisplayText.text(checkedHistory.source(), 200)),
            "kind", checkedHistory.status().word(),
            "header", summary.header(),
            "stage", stage("<h2 id=\"stagetitle\" class=\"unseen\">Timeline</h2>"),
            "table", summary.table(),
            "data",
                HtmlFile.data(
                    "data", json -> PageData.write(json, checkedHistory, excerpt, Map.of())));
    FILE.write(slots, out);
  }

  /// Returns the markup of the timeline.
  ///
  /// @param title HTML that contains an element with the id `stagetitle`
  static String stage(String title) throws IOException {
    return HtmlFile.fill(HtmlFile.resource("stage.html"), Map.of("title", title));
  }
}
