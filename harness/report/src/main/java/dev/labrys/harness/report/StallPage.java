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
import java.util.stream.Stream;

/// The page of `labrys repro sleep-stall`, with a chart of the nodes' indexes for each run.
///
/// @param status determines the color of the verdict
/// @param conclusion a headline, and further lines that explain it
public record StallPage(
    Status status, String verdict, String conclusion, List<Case> stalls, List<Case> fixes) {
  private static final HtmlFile FILE =
      new HtmlFile("stall.jte", List.of("page.css", "run.css", "stall.css"), List.of());
  static final int WIDTH = 600;
  private static final int GUTTER = 40;
  static final int ROW = 72;
  private static final int PLOT = 44;
  private static final int MIN_ENTRIES = 3;

  /// One run.
  ///
  /// @param report the relative link to its own page
  /// @param chart empty if it had no stall
  public record Case(
      String title, String outcome, boolean isStalled, String report, Optional<Chart> chart) {}

  /// The time from the stall until the clients return.
  public record Chart(Interval time, Interval stall, String stalledNode, List<Row> nodes) {
    long x(long nanos) {
      return GUTTER + (WIDTH - GUTTER) * (nanos - time.fromNanos()) / time.nanos();
    }

    /// Returns the range of the indexes at which the nodes end.
    private LongSummaryStatistics lastIndexes() {
      return nodes.stream()
          .flatMap(node -> Stream.of(node.last(), node.committed()))
          .filter(points -> !points.isEmpty())
          .mapToLong(points -> points.getLast().value())
          .summaryStatistics();
    }

    boolean isStuck(Row node) {
      return !node.committed().isEmpty()
          && node.committed().getLast().value() < lastIndexes().getMax();
    }

    /// Returns the SVG path of an index over time, within the row of its node.
    String path(List<Point> points) {
      LongSummaryStatistics ends = lastIndexes();
      long lowest = ends.getMin() - MIN_ENTRIES;
      StringBuilder path = new StringBuilder();
      for (Point point : points) {
        long y =
            ROW
                - 4
                - Math.round(
                    PLOT
                        * Math.clamp(
                            (double) (point.value() - lowest) / (ends.getMax() - lowest), 0, 1));
        path.append(
            path.isEmpty() ? "M" + x(point.nanos()) + " " + y : "H" + x(point.nanos()) + "V" + y);
      }
      return path.toString();
    }
  }

  /// What a node has reported during a [Chart]. It may report neither index.
  ///
  /// @param elections when it was first seen to lead each new term
  public record Row(String name, List<Point> last, List<Point> committed, List<Point> elections) {
    String describeIndexes() {
      return (last.isEmpty() ? "" : "last " + last.getLast().value() + ", ")
          + (committed.isEmpty() ? "no index" : "commit " + committed.getLast().value());
    }
  }

  /// Writes the page as UTF-8, without closing `out`.
  public void write(OutputStream out) throws IOException {
    FILE.write(Map.of("page", this), out);
  }
}
