package dev.labrys.harness.report;

import dev.labrys.checker.result.CheckResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Renders a [Summary] for terminals and CI servers.
public record SummaryText(Summary summary) {
  /// With these limits, the verdict and everything after it fit on one screen.
  private static final int MAX_FINDINGS = 3;

  private static final int MAX_REMARKS = 3;
  private static final int MAX_LINE_LENGTH = 200;

  /// These keep a job summary below the 1 MiB that GitHub accepts.
  private static final int MAX_STORIES = 20;

  private static final int MAX_STORY_LENGTH = 12_000;

  /// Returns one screen with the verdict, the first failure, the other findings and the next
  /// commands. If a problem takes several lines, those come first.
  ///
  /// @param page the page with everything else
  public TerminalLayout terminal(String page, TerminalLayout.Style style) {
    TerminalLayout out = new TerminalLayout(style);
    Optional<Summary.Item> first = summary.failures().stream().findFirst();
    summary.problems().stream()
        .findFirst()
        .filter(text -> first.isEmpty() && !brief(text).equals(text))
        .ifPresent(text -> out.text(text).blank());
    out.verdict(summary.status(), summary.headline()).blank();
    first.ifPresent(finding -> StoryText.summarize(finding.story(), out));
    list(
        out,
        "finding",
        summary.findings().stream()
            .map(finding -> finding.novelty() + ": " + finding.heading())
            .toList(),
        MAX_FINDINGS);
    list(out, "problem", summary.problems(), first.isEmpty() ? MAX_REMARKS : 1);
    list(out, "change", summary.changes(), first.isEmpty() ? MAX_REMARKS : 1);
    list(
        out,
        "note",
        summary.notes(),
        first.isEmpty() ? MAX_REMARKS : summary.findings().size() == 1 ? 2 : 1);
    out.command("report", page);
    first.ifPresent(finding -> {
      // The paths of a night's runs are long, so it leaves the other commands to its page.
      List<Summary.Suggestion> steps = finding.steps();
      (summary.matrix().isEmpty() || steps.size() <= 2
              ? steps
              : List.of(steps.getFirst(), steps.getLast()))
          .forEach(step -> out.command(step.purpose(), step.command()));
    });
    return out;
  }

  /// Returns everything about one finding.
  public static TerminalLayout explain(Summary.Item finding, TerminalLayout.Style style) {
    TerminalLayout out =
        StoryText.of(finding.story(), style)
            .blank()
            .paragraph(TerminalLayout.Tone.STRONG, "", finding.heading());
    finding.details().forEach(detail -> out.paragraph(TerminalLayout.Tone.NORMAL, "  ", detail));
    finding.steps().forEach(step -> out.command(step.purpose(), step.command()));
    return out;
  }

  private static void list(TerminalLayout out, String noun, List<String> items, int max) {
    int shown = out.style().isVerbose() ? items.size() : Math.min(max, items.size());
    for (int i = 0; i < shown; i++) {
      String more =
          i + 1 == shown && shown < items.size()
              ? " (%s in the report)"
                  .formatted(CheckResult.count((long) items.size() - shown, "more " + noun))
              : "";
      out.field(noun, brief(items.get(i)) + more);
    }
  }

  /// Returns a few lines for a chat, without markup.
  public String message() {
    return Stream.of(
            Stream.of("Labrys, " + summary.title(), summary.line()),
            summary.findings().stream()
                .filter(finding -> finding.novelty() != Summary.Novelty.KNOWN)
                .map(finding -> "- %s: %s".formatted(finding.novelty(), finding.heading())),
            Stream.concat(summary.problems().stream(), summary.changes().stream())
                .map(text -> "- " + text))
        .flatMap(lines -> lines.limit(MAX_STORIES))
        .map(SummaryText::brief)
        .collect(Collectors.joining("\n"));
  }

  private static String brief(String text) {
    return DisplayText.text(text.lines().findFirst().orElse(""), MAX_LINE_LENGTH);
  }

  private Stream<String> remarks() {
    return Stream.of(summary.problems(), summary.changes(), summary.notes()).flatMap(List::stream);
  }

  /// Returns a job summary, or the text of an issue.
  public String markdown() {
    StringBuilder text =
        new StringBuilder("## Labrys: %s\n\n".formatted(Markdown.escape(summary.title())));
    text.append(Markdown.escape(summary.line()) + "\n\n");
    remarks().forEach(remark -> text.append("- %s\n".formatted(Markdown.escape(remark))));
    for (int i = 0; i < summary.findings().size(); i++) {
      Summary.Item finding = summary.findings().get(i);
      text.append(
          "\n### %s: %s\n\n".formatted(finding.novelty(), Markdown.escape(finding.heading())));
      if (i < MAX_STORIES && finding.novelty().fails()) {
        text.append(Markdown.code(story(finding))).append('\n');
      }
      finding.details().forEach(detail -> text.append(Markdown.escape(detail)).append("\n\n"));
      if (finding.repeat().isPresent()) {
        text.append(
            "To repeat its first run, before any shrinking, with the same versions of Labrys and"
                + " the system:\n\n");
        text.append(Markdown.code(finding.repeat().get()));
      }
    }
    return text.append('\n').toString();
  }

  /// Returns a test case for the verdict, `others`, and one for each finding. Findings that don't
  /// fail are skipped.
  public JUnitReport junit(String group, List<JUnitReport.Case> others) {
    List<JUnitReport.Case> cases = new ArrayList<>();
    cases.add(
        new JUnitReport.Case(
            group,
            "verdict",
            JUnitReport.Ending.of(summary.status()),
            summary.line(),
            remarks().collect(Collectors.joining("\n"))));
    cases.addAll(others);
    for (Summary.Item finding : summary.findings()) {
      cases.add(
          new JUnitReport.Case(
              group,
              finding.title(),
              finding.novelty().fails() ? JUnitReport.Ending.FAILURE : JUnitReport.Ending.SKIPPED,
              finding.story().violation().describe(),
              story(finding) + "\n" + finding.repeat().orElse("")));
    }
    return new JUnitReport("labrys " + group, cases);
  }

  /// Returns a workflow command of GitHub Actions for each failure.
  public String annotations() {
    StringBuilder text = new StringBuilder();
    for (Summary.Item finding : summary.failures()) {
      String position =
          finding
              .source()
              .map(source ->
                  "file=%s,line=%d,".formatted(escapeProperty(source.file()), source.line()))
              .orElse("");
      String message = finding.story().violation().describe() + "\n" + finding.repeat().orElse("");
      text.append(
          "::error %stitle=%s::%s\n"
              .formatted(position, escapeProperty(finding.title()), escapeData(message)));
    }
    return text.toString();
  }

  private static String story(Summary.Item finding) {
    String story = StoryText.of(finding.story());
    return story.length() <= MAX_STORY_LENGTH
        ? story
        : story.substring(0, story.lastIndexOf('\n', MAX_STORY_LENGTH) + 1) + "(truncated)\n";
  }

  private static String escapeData(String text) {
    return text.replace("%", "%25")
        .lines()
        .map(line -> DisplayText.text(line, MAX_STORY_LENGTH))
        .collect(Collectors.joining("%0A"));
  }

  private static String escapeProperty(String text) {
    return escapeData(text).replace(":", "%3A").replace(",", "%2C");
  }
}
