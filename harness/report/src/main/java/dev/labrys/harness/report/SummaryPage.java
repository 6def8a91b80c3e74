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
/// @param attachments further reports, by the text of their links
/// @param isRunning whether more results will arrive, so that the page reloads itself
public record SummaryPage(
    Summary summary, Path directory, Map<String, Path> attachments, boolean isRunning) {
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
    String verdict = isRunning ? "running" : summary.verdict().toLowerCase(Locale.ROOT);
    StringBuilder findings = new StringBuilder();
    for (int i = 0; i < summary.findings().size(); i++) {
      findings.append(finding("story" + i, summary.findings().get(i)));
    }
    Map<String, String> slots = new HashMap<>();
    slots.put("title", escape(summary.title() + ": " + verdict));
    slots.put("kind", RunPage.word(summary.status()));
    slots.put("refresh", isRunning ? "<meta http-equiv=\"refresh\" content=\"10\">\n" : "");
    slots.put("origin", escape(summary.title()));
    slots.put("verdict", escape(verdict));
    slots.put("headline", escape(summary.headline()));
    slots.put("problems", list("problems", summary.problems()));
    slots.put("notes", list("limits", summary.notes()));
    slots.put(
        "links",
        join(attachments.entrySet(), each -> paragraph(link(each.getKey(), each.getValue()))));
    slots.put("findings", findings.isEmpty() ? paragraph("None.") : findings.toString());
    slots.put("tables", join(summary.tables(), SummaryPage::table));
    FILE.write(slots, out);
  }

  private String finding(String id, Summary.Item finding) throws IOException {
    Story story = finding.story();
    StringBuilder body = new StringBuilder(paragraph(escape(story.violation().describe())));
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
    boolean fails = finding.novelty().fails();
    return """
    <article class="finding%s">
    <h3><span class="pill %s">%s</span> %s</h3>
    %s</article>
    """
        .formatted(
            fails ? "" : " quiet-finding",
            fails ? "invalid" : "",
            finding.novelty(),
            escape(finding.heading()),
            body);
  }

  private String link(String text, Path file) {
    return "<a href=\"%s\">%s</a>"
        .formatted(escape(directory.relativize(file).toString()), escape(text));
  }

  private static String table(Summary.Table table) {
    if (table.rows().isEmpty()) {
      return "";
    }
    List<Integer> columns = IntStream.range(0, table.columns().size()).boxed().toList();
    return """
    <section id="%s" class="card" aria-labelledby="%1$s-title">
    <h2 id="%1$s-title">%2$s</h2>
    <p class="hint">%3$s</p>
    <div class="scroll"><table>
    <thead><tr>%4$s</tr></thead>
    <tbody>
    %5$s</tbody>
    </table></div>
    </section>
    """
        .formatted(
            table.id(),
            escape(table.title()),
            escape(table.hint()),
            join(columns, column -> header(table, column)),
            join(
                table.rows(),
                row ->
                    "<tr>%s</tr>\n".formatted(join(columns, column -> cell(table, row, column)))));
  }

  private static String header(Summary.Table table, int column) {
    boolean isNumber = table.rows().getFirst().get(column) instanceof Summary.Count;
    // The text of a fault has no spaces at which to wrap.
    String title = escape(table.columns().get(column)).replaceAll("[:,=](?! )", "$0<wbr>");
    return "<th scope=\"col\"%s>%s</th>".formatted(isNumber ? " class=\"number\"" : "", title);
  }

  private static String cell(Summary.Table table, List<Summary.Cell> row, int column) {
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
      case Summary.Badge(Status status, String label, String details) ->
          "<td data-column=\"%s\"><span class=\"pill %s\">%s</span><br><small>%s</small></td>"
              .formatted(
                  escape(table.columns().get(column)),
                  RunPage.word(status),
                  escape(label),
                  escape(details));
      case Summary.Marks(List<Summary.Mark> marks) ->
          "<td><span class=\"marks\">%s</span></td>".formatted(join(marks, SummaryPage::mark));
    };
  }

  private static String mark(Summary.Mark mark) {
    return "<i role=\"img\" class=\"%s\" title=\"%s\" aria-label=\"%2$s\"></i>"
        .formatted(mark.status().map(RunPage::word).orElse("none"), escape(mark.description()));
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
