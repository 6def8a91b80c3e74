package dev.labrys.repro;

import dev.labrys.cluster.NodeId;
import dev.labrys.record.NodeStatus;
import dev.labrys.report.Html;
import dev.labrys.report.StaticPage;
import java.util.List;
import java.util.Locale;

/// The HTML report of the sleep stall: an explanation, a timeline and the results of each fix.
public final class StallPage {
  /// The number of colors for terms.
  static final int COLORS = 5;

  private static final String ADVICE =
      """
      <p><b>Detect it.</b> Time each sleep and log those that take too long. If a test fails near
      such a log line, suspect the machine first:
      <pre>before := time.Now()
      time.Sleep(heartbeat)
      if late := time.Since(before) - heartbeat; late &gt; 20*time.Millisecond {
      	log.Printf("slept %v too long", late)
      }</pre>
      <p><code>labrys doctor --stalls 10m</code> measures timer delays on this machine.
      <p><b>Tolerate it.</b> Start each term with a no-op entry (Raft §8), which works for stalls of
      any length. If your tests forbid that, use an election timeout longer than the worst delay,
      and run fewer tests in parallel.
      """;

  private final StringBuilder page = new StringBuilder();

  private StallPage() {}

  /// Returns the page.
  ///
  /// @param replayCommand the command that repeats this test
  public static String of(StallReport report, String replayCommand) {
    StallPage page = new StallPage();
    page.addExplanation(report);
    page.section("In your own code", ADVICE);
    page.section("Fixes, tested on real nodes", cureTable(report.cures()));
    page.section(
        "What the nodes reported", exampleTimelines(StallReport.examples(report.rounds())));
    page.section("Run it again", pre(replayCommand));
    return StaticPage.of(StallText.TITLE, page.page.toString());
  }

  private void addExplanation(StallReport report) {
    List<StallOutcome> examples = StallReport.examples(report.rounds());
    StringBuilder steps = new StringBuilder("<p>").append(StallText.INTRODUCTION);
    steps.append("<div class=\"beside\"><ol>");
    StallText.STEPS.forEach(step -> steps.append("<li>").append(step));
    steps.append("</ol>\n<figure>");
    examples.stream().limit(1).map(StallDrawing::of).forEach(steps::append);
    steps
        .append(
            "<figcaption>Recorded on real nodes in this run. The line under a term is <b"
                + " class=known>green")
        .append(
            "</b> while the node knows that its last entry is committed, otherwise <b"
                + " class=waits>amber</b>.")
        .append("</figcaption></figure></div>\n<p>")
        .append(StallText.CONCLUSION)
        .append("<p>")
        .append(Html.escape(StallText.rounds(report.rounds())).strip().replace("\n", "<br>"));
    section("What happens", steps.toString());
  }

  /// Returns a table of the fixes, in which the failures are shaded.
  private static String cureTable(List<StallOutcome> cures) {
    StringBuilder table = new StringBuilder("<table>\n<tr>");
    StallText.CURE_COLUMNS.forEach(title -> table.append("<th>").append(title));
    for (StallOutcome outcome : cures) {
      String shade = outcome.recoveryNanos().isPresent() ? "cured" : "uncured";
      String row = "\n<tr><td>%s<td>%s<td class=\"" + shade + "\">%s<td>%s";
      table.append(row.formatted(StallText.cureRow(outcome).stream().map(Html::escape).toArray()));
    }
    return table.append("\n</table>\n").toString();
  }

  /// Returns the timeline of each example in a collapsed section.
  private static String exampleTimelines(List<StallOutcome> examples) {
    StringBuilder all = new StringBuilder();
    for (StallOutcome outcome : examples) {
      all.append("<details><summary>")
          .append(Html.escape(StallText.headline(outcome)))
          .append("</summary>")
          .append(timeline(outcome))
          .append("</details>\n");
    }
    return all.toString();
  }

  /// Returns a table with a row for each moment and a column for each node, colored by its term.
  private static String timeline(StallOutcome outcome) {
    StallTimeline timeline = StallTimeline.of(outcome);
    StringBuilder table = new StringBuilder("<table class=\"timeline\">\n<tr><th>");
    timeline.nodes().forEach(node -> table.append("<th>").append(node));
    for (StallTimeline.Row row : timeline.rows()) {
      table.append(String.format(Locale.ROOT, "\n<tr><td>%+.2f s", row.seconds()));
      if (row.event().isEmpty()) {
        for (NodeId node : timeline.nodes()) {
          table.append(row.seen().of(node).map(StallPage::cell).orElse("<td>not running"));
        }
      } else {
        table
            .append("<td class=\"event\" colspan=\"%d\">".formatted(timeline.nodes().size()))
            .append(Html.escape(row.event()));
      }
    }
    return table + "\n</table>\n<p>" + Html.escape(outcome.text());
  }

  private static String cell(NodeStatus status) {
    NodeStatus.Log log = status.log();
    return "<td class=\"term%d\">%s<br>last entry %d of term %d, committed %d"
        .formatted(
            status.term() % COLORS,
            (status.isLeader() ? "<b>leads term %d</b>" : "term %d").formatted(status.term()),
            log.last(),
            log.lastTerm(),
            log.committed());
  }

  private void section(String title, String html) {
    page.append("<section class=\"card\">\n<h2>%s</h2>\n".formatted(Html.escape(title)))
        .append(html)
        .append("</section>\n");
  }

  private static String pre(String text) {
    return "<pre>" + Html.escape(text) + "</pre>\n";
  }
}
