package dev.labrys.harness.report;

import dev.labrys.checker.result.CheckResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Renders a [Summary] for terminals and CI servers.
public record SummaryText(Summary summary) {
  /// With these limits, the verdict and everything after it take at most 24 lines.
  private static final int MAX_FINDINGS = 5;

  private static final int MAX_REMARKS = 4;
  private static final int MAX_LINE_LENGTH = 200;

  /// These keep a job summary below the 1 MiB that GitHub accepts.
  private static final int MAX_STORIES = 20;

  private static final int MAX_STORY_LENGTH = 12_000;

  /// Returns the story of the first failure or the details of the first problem, and then one
  /// screen with the verdict, the findings and the next commands.
  ///
  /// @param page the page with everything else
  public String terminal(String page) {
    List<String> lines = new ArrayList<>();
    Optional<Summary.Item> first = summary.failures().stream().findFirst();
    first
        .map(finding -> StoryText.of(finding.story()))
        .or(() -> summary.problems().stream().findFirst().filter(text -> !brief(text).equals(text)))
        .ifPresent(text -> lines.add("\n" + text.indent(2)));
    lines.add(summary.verdict() + "  in " + summary.headline());
    lines.addAll(
        limited(
            summary.findings().stream().map(SummaryText::entry).toList(), MAX_FINDINGS, "finding"));
    lines.addAll(
        limited(remarks().map(remark -> "  " + brief(remark)).toList(), MAX_REMARKS, "note"));
    List<Summary.Step> steps = new ArrayList<>();
    steps.add(new Summary.Step("summary", page.toString()));
    first.ifPresent(finding -> steps.addAll(finding.steps()));
    return String.join("\n", lines) + "\n\n" + steps(steps);
  }

  /// Returns everything about one finding.
  public static String explain(Summary.Item finding) {
    return "%s\n\n%s\n%s\n%s"
        .formatted(
            finding.heading(),
            StoryText.of(finding.story()).indent(2),
            String.join("\n", finding.details()).indent(2),
            steps(finding.steps()));
  }

  private static String entry(Summary.Item finding) {
    return "  %s: %s%s"
        .formatted(
            finding.novelty(),
            brief(finding.heading()),
            finding.directories().isEmpty() ? "" : "\n    " + finding.directories().getLast());
  }

  private static String steps(List<Summary.Step> steps) {
    return steps.stream()
        .map(step -> "  %-8s %s\n".formatted(step.purpose(), step.command()))
        .collect(Collectors.joining());
  }

  private static List<String> limited(List<String> items, int max, String noun) {
    List<String> shown = new ArrayList<>(items.subList(0, Math.min(max, items.size())));
    if (items.size() > max) {
      shown.add("  and " + CheckResult.count((long) items.size() - max, "more " + noun));
    }
    return shown;
  }

  private static String brief(String text) {
    return DisplayText.text(text.lines().findFirst().orElse(""), MAX_LINE_LENGTH);
  }

  private Stream<String> remarks() {
    return Stream.concat(summary.problems().stream(), summary.notes().stream());
  }

  /// Returns a job summary or chat message.
  public String markdown() {
    StringBuilder text =
        new StringBuilder("## Labrys: %s\n\n".formatted(Markdown.escape(summary.title())));
    text.append("%s in %s\n\n".formatted(summary.verdict(), Markdown.escape(summary.headline())));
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
            "To repeat its first run, before any shrinking, in a checkout of the same commit:\n\n");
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
            JUnitReport.Result.of(summary.status()),
            summary.verdict() + " in " + summary.headline(),
            remarks().collect(Collectors.joining("\n"))));
    cases.addAll(others);
    for (Summary.Item finding : summary.findings()) {
      cases.add(
          new JUnitReport.Case(
              group,
              finding.title(),
              finding.novelty().fails() ? JUnitReport.Result.FAILURE : JUnitReport.Result.SKIPPED,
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
