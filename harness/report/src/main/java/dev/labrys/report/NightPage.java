package dev.labrys.report;

import dev.labrys.report.NightReport.Novelty;
import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The report of a nightly run, as a self-contained [HtmlFile]. It shows a headline, the coverage,
/// the violations, and then the detailed results.
public final class NightPage {
  private static final int LIMIT = 1_000;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final HtmlFile FILE =
      new HtmlFile(
          "night.html",
          List.of("page.css", "run.css", "night.css", "story-view.css"),
          Stream.of(
                  List.of("element.js", "timeline-model.js"),
                  StoryData.SCRIPTS,
                  List.of("night.js"))
              .flatMap(List::stream)
              .toList());

  private NightPage() {}

  /// Writes the page as UTF-8, without closing `out`.
  ///
  /// @param isFinished whether the nightly run has finished; if not, the page reloads itself
  public static void write(NightReport report, boolean isFinished, OutputStream out)
      throws IOException {
    Map<String, String> slots = new HashMap<>();
    slots.put("title", escape(report.name() + ": " + report.headline()));
    slots.put("kind", RunPage.word(report.status()));
    slots.put("refresh", isFinished ? "" : "<meta http-equiv=\"refresh\" content=\"10\">\n");
    slots.put(
        "origin", "<b>%s</b> %s".formatted(escape(report.name()), TIME.format(report.started())));
    slots.put("verdict", isFinished ? RunPage.word(report.status()) : "running");
    slots.put("headline", escape(report.headline()));
    slots.put("problems", bulletList("problems", report.problems()));
    slots.put("worth", bulletList("worth", report.coverage()));
    slots.put("findings", findings(report.findings()));
    slots.put("matrix", matrix(report));
    slots.put("history", histories(report.histories()));
    slots.put("nights", nights(report.nights()));
    FILE.write(slots, out);
  }

  static String escape(String text) {
    return Html.escape(DisplayText.text(text, LIMIT));
  }

  static String bulletList(String kind, List<String> all) {
    return all.isEmpty()
        ? ""
        : all.stream()
            .map(sentence -> "<li>%s</li>\n".formatted(escape(sentence)))
            .collect(Collectors.joining("", "<ul class=\"" + kind + "\">\n", "</ul>\n"));
  }

  private static String findings(List<NightReport.Finding> findings) throws IOException {
    StringBuilder html = new StringBuilder();
    for (int i = 0; i < findings.size(); i++) {
      html.append(finding("story" + i, findings.get(i)));
    }
    return findings.isEmpty() ? "<p>No violation was found.</p>\n" : html.toString();
  }

  private static String finding(String id, NightReport.Finding finding) throws IOException {
    boolean isQuiet =
        finding.novelty() == Novelty.KNOWN || finding.novelty() == Novelty.NOT_REPRODUCED;
    String report =
        finding.run().isEmpty()
            ? ""
            : " <a href=\"%s/report.html\">Run report</a>".formatted(escape(finding.run()));
    return """
    <article class="finding%s">
    <h3><span class="pill %s">%s</span> %s: %s</h3>
    <p>%s</p>
    %s<p>%s%s</p>
    %s</article>
    """
        .formatted(
            isQuiet ? " quiet-finding" : "",
            isQuiet ? "" : "invalid",
            finding.novelty(),
            escape(finding.system()),
            escape(finding.property()),
            escape(finding.sentence()),
            finding.story().steps().isEmpty()
                ? ""
                : "<p class=\"rule\"><b>Rule:</b> %s</p>\n%s"
                    .formatted(escape(finding.story().rule()), StoryData.html(id, finding.story())),
            escape(finding.details()),
            report,
            finding.commands().stream()
                .map(command -> "<p><code>%s</code></p>\n".formatted(escape(command)))
                .collect(Collectors.joining()));
  }

  private static String matrix(NightReport report) {
    String headers =
        report.columns().stream()
            .map(column -> "<th scope=\"col\">%s</th>".formatted(escape(column)))
            .collect(Collectors.joining());
    String rows =
        report.rows().stream()
            .map(row ->
                "<tr><th scope=\"row\">%s</th><td>%s</td>%s</tr>\n"
                    .formatted(
                        escape(row.system()),
                        escape(row.workload()),
                        IntStream.range(0, row.cells().size())
                            .mapToObj(i -> cell(report.columns().get(i), row.cells().get(i)))
                            .collect(Collectors.joining())))
            .collect(Collectors.joining());
    return table("<th scope=\"col\">System</th><th scope=\"col\">Workload</th>" + headers, rows);
  }

  private static String cell(String faults, NightReport.Cell cell) {
    return cell.word().isEmpty()
        ? "<td></td>"
        : "<td data-faults=\"%s\"><span class=\"pill %s\">%s</span><br><small>%s</small></td>"
            .formatted(
                escape(faults),
                cell.isGood() ? "valid" : "invalid",
                escape(cell.word()),
                escape(cell.details()));
  }

  private static String histories(List<NightReport.History> histories) {
    return histories.stream()
        .map(history ->
            "<li><span>%s</span><span class=\"marks\">%s</span></li>\n"
                .formatted(
                    escape(history.label()),
                    history.marks().stream().map(NightPage::mark).collect(Collectors.joining())))
        .collect(Collectors.joining("", "<ul class=\"history\">\n", "</ul>\n"));
  }

  private static String mark(NightReport.Mark mark) {
    return "<i role=\"img\" class=\"%s\" title=\"%s\" aria-label=\"%2$s\"></i>"
        .formatted(mark.status().map(RunPage::word).orElse("none"), escape(mark.description()));
  }

  private static String nights(List<NightReport.Night> nights) {
    String rows =
        nights.stream()
            .map(night ->
                """
                <tr><th scope="row" class="date">%s</th><td><span class="pill %s">%2$s</span></td>\
                <td class="number">%,d</td><td class="number">%,d</td><td class="number">%,d</td>\
                <td class="number">%,d</td><td class="number">%s</td><td>%s</td></tr>
                """
                    .formatted(
                        escape(night.date()),
                        RunPage.word(night.status()),
                        night.findings(),
                        night.runs(),
                        night.operations(),
                        night.leaderChanges(),
                        escape(night.slowestRecovery()),
                        escape(night.versions())))
            .collect(Collectors.joining());
    return table(
        """
        <th scope="col">Night</th><th scope="col">Verdict</th>\
        <th scope="col" class="number">Violations</th><th scope="col" class="number">Runs</th>\
        <th scope="col" class="number">Operations</th>\
        <th scope="col" class="number">Leader changes</th>\
        <th scope="col" class="number">Slowest recovery</th><th scope="col">Tested</th>\
        """,
        rows);
  }

  static String table(String head, String rows) {
    return "<div class=\"scroll\"><table>\n<thead><tr>%s</tr></thead>\n<tbody>\n%s</tbody>\n</table></div>\n"
        .formatted(head, rows);
  }
}
