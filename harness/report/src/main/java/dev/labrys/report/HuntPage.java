package dev.labrys.report;

import static dev.labrys.report.NightPage.bulletList;
import static dev.labrys.report.NightPage.escape;

import dev.labrys.checker.Status;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// What a hunt found and what it reached, as a self-contained [HtmlFile].
///
/// @param origin the system and the seed
/// @param coverage the report on the library's code, if it was measured
public record HuntPage(
    String origin,
    Verdict verdict,
    List<Finding> findings,
    List<Row> situations,
    List<Row> scenarios,
    Optional<Link> coverage) {
  private static final HtmlFile FILE =
      new HtmlFile("hunt.html", List.of("page.css", "run.css", "night.css", "hunt.css"), List.of());

  /// The header of the page.
  ///
  /// @param notes what limits the verdict
  public record Verdict(
      Status status, String title, String runs, List<String> problems, List<String> notes) {}

  /// One kind of violation.
  public record Finding(String title, boolean isKnown, String evidence, List<Link> reports) {}

  /// A situation or a scenario.
  ///
  /// @param gap why the counts are zero; may be empty
  public record Row(String name, List<Long> counts, String description, String gap) {}

  /// A link to a file, whose path is relative to the page.
  public record Link(String text, String path) {}

  /// Writes the page as UTF-8, without closing `out`.
  public void write(OutputStream out) throws IOException {
    long reached = situations.stream().filter(row -> row.counts().getFirst() > 0).count();
    Map<String, String> slots = new HashMap<>();
    slots.put("title", escape(origin + ": " + verdict.title()));
    slots.put("kind", RunPage.word(verdict.status()));
    slots.put("origin", escape(origin));
    slots.put("verdict", escape(verdict.title().toLowerCase(Locale.ROOT)));
    slots.put("headline", escape(verdict.runs()));
    slots.put("problems", bulletList("problems", verdict.problems()));
    slots.put("notes", bulletList("worth", verdict.notes()));
    slots.put(
        "coverage",
        coverage.map(report -> "<p>Library coverage: %s</p>\n".formatted(link(report))).orElse(""));
    slots.put(
        "findings",
        findings.isEmpty()
            ? "<p>No violation was found.</p>\n"
            : join(findings, HuntPage::finding));
    slots.put(
        "reached",
        situations.isEmpty()
            ? "Only simulated runs count the"
            : "The runs reached " + reached + " of " + situations.size());
    slots.put(
        "situations",
        situations.isEmpty() ? "" : table("Situation", List.of("Reached"), situations));
    slots.put("scenarios", table("Scenario", List.of("Runs", "Findings"), scenarios));
    FILE.write(slots, out);
  }

  private static String finding(Finding finding) {
    return """
    <article class="finding">
    <h3><span class="pill %s">%s</span> %s</h3>
    <p>%s</p>
    <p>%s</p>
    </article>
    """
        .formatted(
            finding.isKnown() ? "" : "invalid",
            finding.isKnown() ? "known" : "found",
            escape(finding.title()),
            escape(finding.evidence()),
            finding.reports().stream().map(HuntPage::link).collect(Collectors.joining(" · ")));
  }

  private static String link(Link link) {
    return "<a href=\"%s\">%s</a>".formatted(escape(link.path()), escape(link.text()));
  }

  private static String table(String subject, List<String> counts, List<Row> rows) {
    return NightPage.table(
        "<th scope=\"col\">%s</th>%s<th scope=\"col\">Description</th>"
            .formatted(
                subject, join(counts, "<th scope=\"col\" class=\"number\">%s</th>"::formatted)),
        join(rows, HuntPage::row));
  }

  private static String row(Row row) {
    return "<tr><th scope=\"row\">%s</th>%s<td>%s%s</td></tr>\n"
        .formatted(
            escape(row.name()),
            join(row.counts(), "<td class=\"number\">%,d</td>"::formatted),
            escape(row.description()),
            row.gap().isEmpty()
                ? ""
                : " <span class=\"gap\">%s</span>".formatted(escape(row.gap())));
  }

  private static <T> String join(List<T> items, Function<T, String> html) {
    return items.stream().map(html).collect(Collectors.joining());
  }
}
