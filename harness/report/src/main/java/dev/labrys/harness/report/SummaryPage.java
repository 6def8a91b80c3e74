package dev.labrys.harness.report;

import dev.labrys.checker.Status;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Renders a [Summary] as a self-contained [HtmlFile].
///
/// @param directory where the page is saved; its links are relative to that
/// @param index the page that lists all tests
/// @param attachments further reports, by the text of their links
/// @param isRunning whether more results will arrive, so that the page reloads itself
public record SummaryPage(
    Summary summary, Path directory, Path index, Map<String, Path> attachments, boolean isRunning) {
  private static final int MAX_TEXT_LENGTH = 1_000;
  private static final HtmlFile FILE =
      new HtmlFile(
          "summary.html",
          List.of("page.css", "run.css", "summary.css", "story-view.css"),
          Stream.of(
                  List.of("element.js", "timeline-model.js"),
                  StoryData.SCRIPTS,
                  List.of("summary.js"))
              .flatMap(List::stream)
              .toList());

  /// Writes the page as UTF-8, without closing `out`.
  public void write(OutputStream out) throws IOException {
    String verdict = isRunning ? "running" : summary.status().word();
    StringBuilder findings = new StringBuilder();
    for (int i = 0; i < summary.findings().size(); i++) {
      findings.append(finding("story" + i, summary.findings().get(i)));
    }
    Map<String, String> slots = new HashMap<>();
    slots.put("title", escape(summary.title() + ": " + verdict));
    slots.put("kind", summary.status().word());
    slots.put("refresh", isRunning ? "<meta http-equiv=\"refresh\" content=\"10\">\n" : "");
    slots.put("index", link("All tests", index));
    slots.put("changes", changes());
    slots.put("matrix", join(summary.matrix(), this::table));
    slots.put("origin", escape(summary.title()));
    slots.put("verdict", escape(verdict));
    slots.put("headline", Html.escape(DisplayText.sentence(summary.headline(), MAX_TEXT_LENGTH)));
    slots.put("problems", isRunning ? "" : list("problems", summary.problems()));
    slots.put("notes", card("notes", "Limits of this result", list("limits", summary.notes())));
    slots.put(
        "links",
        join(attachments.entrySet(), each -> paragraph(link(each.getKey(), each.getValue()))));
    slots.put("findings", card("findings", "Findings", findings.toString()));
    slots.put("tables", join(summary.tables(), this::table));
    FILE.write(slots, out);
  }

  /// Returns the overview with which the page of a night begins.
  private String changes() {
    if (summary.matrix().isEmpty()) {
      return "";
    }
    StringBuilder items = new StringBuilder();
    for (int i = 0; i < summary.findings().size(); i++) {
      Summary.Item finding = summary.findings().get(i);
      items.append(
          paragraph(
              "%s <a href=\"#story%d-finding\">%s</a>"
                  .formatted(pill(finding), i, escape(finding.heading()))));
    }
    return card("changes", "What changed", items + list("changes", summary.changes()));
  }

  private static String card(String id, String title, String html) {
    return html.isEmpty()
        ? ""
        : "<section id=\"%s\" class=\"card\">\n<h2>%s</h2>\n%s</section>\n"
            .formatted(id, title, html);
  }

  private static String pill(Summary.Item finding) {
    String style =
        finding.novelty().fails()
            ? "invalid"
            : finding.novelty() == Summary.Novelty.NOT_REPRODUCED ? "valid" : "";
    return "<span class=\"pill %s\">%s</span>".formatted(style, finding.novelty());
  }

  private String finding(String id, Summary.Item finding) throws IOException {
    Story story = finding.story();
    StringBuilder body =
        new StringBuilder(
            paragraph(
                Html.escape(DisplayText.sentence(story.violation().describe(), MAX_TEXT_LENGTH))));
    body.append(join(story.hints(), hint -> paragraph("<b>Hint:</b> " + escape(hint))));
    if (!story.steps().isEmpty()) {
      body.append("<p class=\"rule\"><b>Rule:</b> %s</p>\n".formatted(escape(story.rule())));
      body.append(StoryData.html(id, story));
    }
    body.append(join(finding.details(), detail -> paragraph(escape(detail))));
    List<String> links = new ArrayList<>();
    for (Path run : finding.directories()) {
      links.add(link(links.isEmpty() ? "Run report" : "Shrunk run", run.resolve("report.html")));
    }
    body.append(paragraph(String.join(" · ", links)));
    for (Summary.Step step : finding.steps()) {
      body.append(
          paragraph(
              "To %s it: <code>%s</code>"
                  .formatted(escape(step.purpose()), escape(step.command()))));
    }
    boolean isOpen = finding.novelty().fails() && finding.novelty() != Summary.Novelty.AGAIN;
    return """
    <details class="finding"%s><summary><h3>%s %s</h3></summary>
    <div id="%s-finding">%s</div></details>
    """
        .formatted(isOpen ? " open" : "", pill(finding), escape(finding.heading()), id, body);
  }

  private String link(String text, Path file) {
    return "<a href=\"%s\">%s</a>".formatted(href(file), escape(text));
  }

  private String href(Path file) {
    return escape(directory.relativize(file).toString());
  }

  private String table(Summary.Table table) {
    if (table.rows().isEmpty()) {
      return "";
    }
    List<Integer> columns = IntStream.range(0, table.columns().size()).boxed().toList();
    return """
    <details id="%s" class="card"%6$s>
    <summary><h2>%2$s</h2></summary>
    <p class="hint">%3$s</p>
    <div class="scroll"><table>
    <thead><tr>%4$s</tr></thead>
    <tbody>
    %5$s</tbody>
    </table></div>
    </details>
    """
        .formatted(
            table.id(),
            escape(table.title()),
            escape(table.hint()),
            join(columns, column -> header(table, column)),
            join(
                table.rows(),
                row ->
                    "<tr>%s</tr>\n".formatted(join(columns, column -> cell(table, row, column)))),
            table.isOpen() ? " open" : "");
  }

  private static String header(Summary.Table table, int column) {
    boolean isNumber = table.rows().getFirst().get(column) instanceof Summary.Count;
    // The text of a fault has no spaces at which to wrap.
    String title = escape(table.columns().get(column)).replaceAll("[:,=](?! )", "$0<wbr>");
    return "<th scope=\"col\"%s>%s</th>".formatted(isNumber ? " class=\"number\"" : "", title);
  }

  private String cell(Summary.Table table, List<Summary.Cell> row, int column) {
    return switch (row.get(column)) {
      case Summary.Text text when column == 0 ->
          "<th scope=\"row\">%s</th>".formatted(escape(text.text()));
      case Summary.Text(String text, String gap) ->
          "<td>%s%s</td>"
              .formatted(
                  escape(text),
                  gap.isEmpty() ? "" : " <span class=\"gap\">%s</span>".formatted(escape(gap)));
      case Summary.Count(long value) ->
          String.format(Locale.ROOT, "<td class=\"number\">%,d</td>", value);
      case Summary.Badge badge ->
          "<td data-column=\"%s\"><a class=\"pill %s\"%s>%s</a><br><small>%s</small></td>"
              .formatted(
                  escape(table.columns().get(column)),
                  badge.status().word(),
                  badge.page().map(page -> " href=\"%s\"".formatted(href(page))).orElse(""),
                  escape(badge.label()),
                  escape(badge.details()));
      case Summary.Sparkline line -> sparkline(line);
      case Summary.Marks(List<Summary.Mark> marks) ->
          "<td><span class=\"marks\">%s</span></td>".formatted(join(marks, this::mark));
    };
  }

  private String mark(Summary.Mark mark) {
    return "<a class=\"%s\" title=\"%s\" aria-label=\"%2$s\" href=\"%s\"></a>"
        .formatted(
            mark.status().map(Status::word).orElse("none"),
            escape(mark.description()),
            href(mark.page()));
  }

  /// Draws one bar for each night, on a scale that starts at zero.
  private static String sparkline(Summary.Sparkline line) {
    double max = line.values().stream().reduce(Double.MIN_VALUE, Math::max);
    StringBuilder bars = new StringBuilder();
    for (int i = 0; i < line.values().size(); i++) {
      long height = Math.max(1, Math.round(20 * line.values().get(i) / max));
      bars.append(
          "<rect x=\"%d\" y=\"%d\" width=\"3\" height=\"%d\"/>"
              .formatted(4 * i, 20 - height, height));
    }
    return "<td class=\"trend\"><svg width=\"%d\" height=\"20\" aria-hidden=\"true\">%s</svg> %s%s</td>"
        .formatted(
            4 * line.values().size(),
            bars,
            escape(line.latest()),
            line.isRegression() ? " <span class=\"pill invalid\">regression</span>" : "");
  }

  private static String list(String kind, List<String> items) {
    return items.isEmpty()
        ? ""
        : "<ul class=\"%s\">\n%s</ul>\n"
            .formatted(
                kind,
                join(items, item -> "<li>%s</li>\n".formatted(escape(item.replace('\n', ' ')))));
  }

  private static String paragraph(String html) {
    return html.isEmpty() ? "" : "<p>%s</p>\n".formatted(html);
  }

  private static String escape(String text) {
    return Html.escape(DisplayText.text(text, MAX_TEXT_LENGTH));
  }

  private static <T> String join(Collection<T> items, Function<T, String> html) {
    return items.stream().map(html).collect(Collectors.joining());
  }
}
