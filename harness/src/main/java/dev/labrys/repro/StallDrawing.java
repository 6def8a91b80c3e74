package dev.labrys.repro;

import dev.labrys.cluster.NodeId;
import dev.labrys.experiment.events.ClusterSnapshot;
import dev.labrys.record.NodeStatus;
import dev.labrys.report.Html;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// Draws one round of the sleep stall as SVG, with one lane per node. A lane shows the node's term
/// over time, and whether the node knows that its last entry is committed.
final class StallDrawing {
  private static final int LEFT = 40;
  private static final int RIGHT = 500;
  private static final int TOP = 34;
  private static final int LANE = 62;
  private static final int TERM_HEIGHT = 26;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final long TAIL_NANOS = 1_000_000_000;

  private final StallOutcome outcome;
  private final long from;
  private final long to;
  private final StringBuilder svg = new StringBuilder();

  /// A segment of a lane in which nothing changes.
  private record Segment(long term, boolean isLeader, boolean isCommitted) {
    static Segment of(NodeStatus status) {
      return new Segment(
          status.term(), status.isLeader(), status.log().committed() >= status.log().last());
    }
  }

  private StallDrawing(StallOutcome outcome) {
    this.outcome = outcome;
    this.from = outcome.snapshots().getFirst().nanos();
    this.to = Math.min(outcome.snapshots().getLast().nanos(), outcome.healedNanos() + TAIL_NANOS);
  }

  /// Returns the drawing as an SVG element that uses the report style sheet.
  static String of(StallOutcome outcome) {
    StallDrawing drawing = new StallDrawing(outcome);
    drawing.draw();
    return drawing.svg.toString();
  }

  private void draw() {
    SortedSet<NodeId> nodes = new TreeSet<>();
    outcome.snapshots().forEach(snapshot -> nodes.addAll(snapshot.nodes().keySet()));
    int height = TOP + LANE * nodes.size() + 22;
    svg.append(
        "<svg class=\"lanes\" viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">\n"
            .formatted(RIGHT + 8, height, Html.escape(StallText.headline(outcome))));
    int top = TOP;
    for (NodeId node : nodes) {
      if (node.equals(outcome.leader())) {
        stall(top);
      }
      text(0, top + 18, "", node.name());
      lane(node, top);
      top += LANE;
    }
    for (long second = 0; from + second * NANOS_PER_SECOND < to; second++) {
      text(
          x(outcome.startNanos() + second * (long) NANOS_PER_SECOND),
          height - 6,
          "faint",
          second + " s");
    }
    svg.append("</svg>\n");
  }

  /// Shades the interval in which the leader stalls, and marks the command.
  private void stall(int top) {
    rect("stall", x(outcome.startNanos()), x(outcome.healedNanos()), top - 16, LANE - 4);
    text(x(outcome.startNanos()) + 4, top - 4, "stalled", "stalled; receives a command");
  }

  private void lane(NodeId node, int top) {
    Optional<Segment> last = Optional.empty();
    long segmentStart = from;
    for (ClusterSnapshot snapshot : outcome.snapshots()) {
      Optional<Segment> current = snapshot.of(node).map(Segment::of);
      if (!current.equals(last)) {
        segment(last, segmentStart, snapshot.nanos(), top);
        last = current;
        segmentStart = snapshot.nanos();
      }
    }
    segment(last, segmentStart, to, top);
  }

  private void segment(Optional<Segment> segment, long segmentStart, long until, int top) {
    if (segment.isEmpty()) {
      return;
    }
    Segment snapshot = segment.get();
    double left = x(segmentStart);
    double right = x(until);
    rect("term" + snapshot.term() % StallPage.COLORS, left, right, top, TERM_HEIGHT);
    rect(snapshot.isCommitted() ? "known" : "waits", left, right, top + TERM_HEIGHT + 2, 5);
    String text = (snapshot.isLeader() ? "leads term " : "term ") + snapshot.term();
    if (right - left > 7 * text.length()) {
      text(left + 6, top + 18, snapshot.isLeader() ? "leads" : "", text);
    }
  }

  private double x(long nanos) {
    return LEFT + (double) (Math.min(nanos, to) - from) / (to - from) * (RIGHT - LEFT);
  }

  private void rect(String style, double left, double right, int top, int height) {
    svg.append(
        String.format(
            Locale.ROOT,
            "<rect class=\"%s\" x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"%d\"/>\n",
            style,
            left,
            top,
            Math.max(0, right - left),
            height));
  }

  private void text(double left, int bottom, String style, String text) {
    svg.append(
        String.format(
            Locale.ROOT,
            "<text class=\"%s\" x=\"%.1f\" y=\"%d\">%s</text>\n",
            style,
            left,
            bottom,
            Html.escape(text)));
  }
}
