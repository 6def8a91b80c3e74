package dev.labrys.harness.report;

import dev.labrys.checker.Status;
import dev.labrys.harness.report.RunReport.Point;
import dev.labrys.history.Interval;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The page of `labrys repro sleep-stall`, with a chart of the nodes' indexes for each run.
///
/// @param status determines the color of the verdict
/// @param conclusion a headline, and further lines that explain it
public record StallPage(
    Status status, String verdict, String conclusion, List<Case> stalls, List<Case> fixes) {
  private static final HtmlFile FILE =
      new HtmlFile("stall.html", List.of("page.css", "run.css", "stall.css"), List.of());
  private static final int WIDTH = 600;
  private static final int GUTTER = 40;
  private static final int ROW = 72;
  private static final int PLOT = 44;
  private static final int MIN_ENTRIES = 3;

  /// One run.
  ///
  /// @param report the relative link to its own page
  /// @param chart empty if it had no stall
  public record Case(
      String title, String outcome, boolean isStalled, String report, Optional<Chart> chart) {}

  /// The time from the stall until the clients return.
  public record Chart(Interval time, Interval stall, String stalledNode, List<Node> nodes) {}

  /// What a node has reported during a [Chart]. It may report neither index.
  ///
  /// @param elections when it was first seen to lead each new term
  public record Node(String name, List<Point> last, List<Point> committed, List<Point> elections) {}

  /// Writes the page as UTF-8, without closing `out`.
  public void write(OutputStream out) throws IOException {
    FILE.write(
        Map.of(
            "kind",
            status.word(),
            "verdict",
            Html.escape(verdict),
            "headline",
            Html.escape(conclusion.lines().findFirst().orElse("")),
            "explanation",
            Html.escape(conclusion.lines().skip(1).collect(Collectors.joining(" "))),
            "stalls",
            section("The stall", stalls),
            "fixes",
            fixes.isEmpty() ? "" : section("The first stall again, with each fix", fixes)),
        out);
  }

  private static String section(String title, List<Case> cases) {
    return cases.stream()
        .map(each ->
            """
            <article><h3>%s%s</h3>
            %s<p>%s <a href="%s">Report of this run</a></p></article>
            """
                .formatted(
                    Html.escape(each.title()),
                    each.isStalled() ? " <span class=\"pill invalid\">stalled</span>" : "",
                    each.chart().map(StallPage::svg).orElse(""),
                    Html.escape(each.outcome()),
                    Html.escape(each.report())))
        .collect(
            Collectors.joining(
                "",
                "<section class=\"card\"><h2>%s</h2><div class=\"cases\">\n".formatted(title),
                "</div></section>\n"));
  }

  private static String svg(Chart chart) {
    LongSummaryStatistics ends =
        chart.nodes().stream()
            .flatMap(node -> Stream.of(node.last(), node.committed()))
            .filter(points -> !points.isEmpty())
            .mapToLong(points -> points.getLast().value())
            .summaryStatistics();
    int bottom = ROW * chart.nodes().size();
    StringBuilder svg =
        new StringBuilder(
            "<svg role=\"img\" aria-label=\"Log indexes over time\" viewBox=\"0 0 %d %d\">"
                .formatted(WIDTH, bottom + 22));
    for (int row = 0; row < chart.nodes().size(); row++) {
      svg.append(row(chart, row, ends.getMin() - MIN_ENTRIES, ends.getMax()));
    }
    long startNanos = chart.stall().fromNanos();
    return svg.append(text(x(chart, startNanos), bottom + 16, "middle", "0 s"))
        .append(
            text(
                x(chart, chart.stall().toNanos()),
                bottom + 16,
                "start",
                Seconds.format(chart.stall().nanos(), 1)))
        .append(
            text(
                WIDTH,
                bottom + 16,
                "end",
                Seconds.format(chart.time().toNanos() - startNanos, 1) + ": the clients return"))
        .append("</svg>\n")
        .toString();
  }

  private static String row(Chart chart, int row, long lowest, long highest) {
    Node node = chart.nodes().get(row);
    boolean isStuck = !node.committed().isEmpty() && node.committed().getLast().value() < highest;
    StringBuilder svg =
        new StringBuilder(
            "<g class=\"%s\" transform=\"translate(0 %d)\"><path d=\"M0 %dH%d\"/>"
                .formatted(isStuck ? "stuck" : "", row * ROW, ROW, WIDTH));
    if (node.name().equals(chart.stalledNode())) {
      long left = x(chart, chart.stall().fromNanos());
      svg.append(
          "<rect class=\"stall\" x=\"%d\" y=\"4\" width=\"%d\" height=\"%d\"/>"
              .formatted(left, x(chart, chart.stall().toNanos()) - left, ROW - 4));
    }
    LongUnaryOperator y =
        index ->
            ROW
                - 4
                - Math.round(
                    PLOT * Math.clamp((double) (index - lowest) / (highest - lowest), 0, 1));
    svg.append(line(chart, "commit", node.committed(), y))
        .append(line(chart, "last", node.last(), y));
    node.elections()
        .forEach(election ->
            svg.append(
                "<path class=\"event\" d=\"M%d 6V%d\"/>"
                    .formatted(x(chart, election.nanos()), ROW)));
    node.elections().reversed().stream()
        .findFirst()
        .ifPresent(election ->
            svg.append(
                text(
                    x(chart, election.nanos()) + 4,
                    16,
                    "start",
                    "elected in term " + election.value())));
    String indexes =
        (node.last().isEmpty() ? "" : "last %d, ".formatted(node.last().getLast().value()))
            + (node.committed().isEmpty()
                ? "no index"
                : "commit " + node.committed().getLast().value());
    return svg.append(text(0, ROW / 2 + 8, "start", node.name()))
        .append(text(WIDTH, 16, "end", indexes))
        .append("</g>\n")
        .toString();
  }

  private static String line(Chart chart, String kind, List<Point> points, LongUnaryOperator y) {
    return points.isEmpty()
        ? ""
        : points.stream()
            .map(point -> "H%dV%d".formatted(x(chart, point.nanos()), y.applyAsLong(point.value())))
            .collect(
                Collectors.joining(
                    "",
                    "<path class=\"%s\" d=\"M%d %d"
                        .formatted(
                            kind,
                            x(chart, points.getFirst().nanos()),
                            y.applyAsLong(points.getFirst().value())),
                    "\"/>"));
  }

  private static long x(Chart chart, long nanos) {
    return GUTTER + (WIDTH - GUTTER) * (nanos - chart.time().fromNanos()) / chart.time().nanos();
  }

  private static String text(long x, long y, String anchor, String text) {
    return "<text x=\"%d\" y=\"%d\" text-anchor=\"%s\">%s</text>"
        .formatted(x, y, anchor, Html.escape(text));
  }
}
