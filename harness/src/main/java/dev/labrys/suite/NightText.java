package dev.labrys.suite;

import dev.labrys.checker.Status;
import dev.labrys.report.NightReport;
import dev.labrys.report.StoryText;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Formats the results of a suite run for terminals, chat messages and CI servers.
public final class NightText {
  private static final String UNFINISHED =
      "<testcase classname=\"night\" name=\"night\"><error message=\"the night has not"
          + " finished\"/></testcase>\n";

  private NightText() {}

  /// Returns the summary of a night for a terminal.
  public static String plain(NightReport report) {
    StringBuilder text = new StringBuilder();
    text.append("%s: %s\n\n".formatted(report.name(), report.headline()));
    report.problems().forEach(problem -> text.append("  ! %s\n".formatted(problem)));
    report.coverage().forEach(line -> text.append("  %s\n".formatted(line)));
    for (NightReport.Finding finding : report.findings()) {
      text.append(
          "\n%s: %s: %s\n%s  %s\n"
              .formatted(
                  finding.novelty(),
                  finding.system(),
                  finding.property(),
                  StoryText.of(finding.story()).indent(2),
                  finding.details()));
      finding.commands().forEach(command -> text.append("  %s\n".formatted(command)));
    }
    return text.toString();
  }

  /// Returns the summary of a night in Markdown.
  public static String markdown(NightReport report) {
    StringBuilder text = new StringBuilder();
    text.append("**%s**: %s\n\n".formatted(report.name(), escapeMarkdown(report.headline())));
    report.problems().forEach(problem -> text.append("- %s\n".formatted(escapeMarkdown(problem))));
    report.coverage().forEach(line -> text.append("- %s\n".formatted(escapeMarkdown(line))));
    for (NightReport.Finding finding : report.findings()) {
      text.append(
          "\n**%s** %s: %s\n%s\n%s\n"
              .formatted(
                  finding.novelty(),
                  escapeMarkdown(finding.system()),
                  escapeMarkdown(finding.property()),
                  escapeMarkdown(finding.sentence()),
                  escapeMarkdown(finding.details())));
      finding.commands().stream()
          .limit(1)
          .forEach(command -> text.append("\n    %s\n".formatted(escapeMarkdown(command))));
    }
    return text.toString();
  }

  /// Collapses whitespace and escapes characters that could form a link, a mention or HTML.
  private static String escapeMarkdown(String text) {
    return text.replaceAll("\\s+", " ").replaceAll("([\\[\\]<>`*@])", "\\\\$1");
  }

  /// Returns the results as JUnit XML, with one test case per combination.
  ///
  /// @param isOver whether the night has finished; otherwise, an additional test case has an error
  static String junit(String suite, List<Outcome> outcomes, boolean isOver) {
    long failures = outcomes.stream().filter(outcome -> outcome.status() == Status.INVALID).count();
    long errors = outcomes.stream().filter(outcome -> !outcome.isGood()).count() - failures;
    String cases =
        outcomes.stream().map(NightText::testCase).collect(Collectors.joining())
            + (isOver ? "" : UNFINISHED);
    int unfinished = isOver ? 0 : 1;
    return """
    <?xml version="1.0" encoding="UTF-8"?>
    <testsuite name="%s" tests="%d" failures="%d" errors="%d" skipped="0">
    %s</testsuite>
    """
        .formatted(
            escapeXml(suite), outcomes.size() + unfinished, failures, errors + unfinished, cases);
  }

  private static String testCase(Outcome outcome) {
    double seconds = outcome.results().stream().mapToLong(Result::nanos).sum() / 1e9;
    String kind = outcome.status() == Status.INVALID ? "failure" : "error";
    String problem =
        outcome
            .problem()
            .map(text -> "<%s message=\"%s\"/>".formatted(kind, escapeXml(text)))
            .orElse("");
    return String.format(
        Locale.ROOT,
        "<testcase classname=\"%s\" name=\"%s\" time=\"%.3f\">%s</testcase>%n",
        escapeXml(outcome.cell().system()),
        escapeXml(outcome.cell().id()),
        seconds,
        problem);
  }

  private static String escapeXml(String text) {
    // Characters that XML does not allow can't be escaped either.
    return text.replaceAll("[^\\t\\n\\r -\\uD7FF\\uE000-\\uFFFD]", "?")
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
