package dev.labrys.suite;

import dev.labrys.report.JUnitReport;
import dev.labrys.report.Markdown;
import dev.labrys.report.NightReport;
import dev.labrys.report.StoryText;
import java.util.ArrayList;
import java.util.List;

/// Formats the results of a suite run for terminals, chat messages and CI servers.
public final class NightText {
  private static final JUnitReport.Case UNFINISHED =
      new JUnitReport.Case(
          "night", "night", 0, JUnitReport.Result.ERROR, "the suite run has not finished", "");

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
    text.append("**%s**: %s\n\n".formatted(report.name(), Markdown.escape(report.headline())));
    report.problems().forEach(problem -> text.append("- %s\n".formatted(Markdown.escape(problem))));
    report.coverage().forEach(line -> text.append("- %s\n".formatted(Markdown.escape(line))));
    for (NightReport.Finding finding : report.findings()) {
      text.append(
          "\n**%s** %s: %s\n%s\n%s\n"
              .formatted(
                  finding.novelty(),
                  Markdown.escape(finding.system()),
                  Markdown.escape(finding.property()),
                  Markdown.escape(finding.sentence()),
                  Markdown.escape(finding.details())));
      finding.commands().stream()
          .limit(1)
          .forEach(command -> text.append("\n    %s\n".formatted(Markdown.escape(command))));
    }
    return text.toString();
  }

  /// Returns the results as JUnit XML, with one test case per combination.
  ///
  /// @param isOver whether the night has finished; otherwise, an additional test case has an error
  static String junit(String suite, List<Outcome> outcomes, boolean isOver) {
    List<JUnitReport.Case> cases =
        new ArrayList<>(outcomes.stream().map(NightText::testCase).toList());
    if (!isOver) {
      cases.add(UNFINISHED);
    }
    return new JUnitReport(suite, cases).xml();
  }

  private static JUnitReport.Case testCase(Outcome outcome) {
    return new JUnitReport.Case(
        outcome.cell().system(),
        outcome.cell().id(),
        outcome.results().stream().mapToLong(Result::nanos).sum(),
        JUnitReport.Result.of(outcome.status()),
        outcome.problem().orElse(""),
        "");
  }
}
