package dev.labrys.harness.report;

import dev.labrys.checker.Status;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.checker.result.Violation;
import dev.labrys.harness.report.RunReport.Header;
import dev.labrys.harness.report.RunReport.Setting;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The static HTML at the top and bottom of a run's page. The top has the verdict, its reasons and
/// the key facts; the bottom has the configuration and the replay command.
record RunSummary(RunReport report) {
  private static final int REASON_LIMIT = 4000;
  private static final int TEXT_LIMIT = 300;
  private static final int MAX_REASONS = 50;
  private static final int MAX_SETTINGS = 2000;

  private static final DateTimeFormatter WALL_CLOCK =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  String header() {
    List<String> reasons = report.conclusion().reasons();
    String first =
        Stream.concat(report.stories().stream().map(Story::violation), report.violations().stream())
            .findFirst()
            .map(Violation::describe)
            .orElseGet(reasons::getFirst);
    return """
    <p class="origin"><span class="brand">Labrys</span> <b>%s</b> <span>%s</span></p>
    <h1><span class="mark" aria-hidden="true">%s</span> %s</h1>
    <p class="reason">%s</p>
    %s%s<dl class="facts">
    %s</dl>
    """
        .formatted(
            escape(report.run().name()),
            // A simulated run starts at the epoch, which is not worth showing.
            report.run().started().equals(Instant.EPOCH)
                ? ""
                : WALL_CLOCK.format(report.run().started()),
            mark(report.conclusion().status()),
            capitalize(RunPage.word(report)),
            Html.escape(DisplayText.sentence(first, REASON_LIMIT)),
            report.stories().isEmpty() ? "" : evidence(report.stories().getFirst()),
            otherReasons(reasons),
            facts());
  }

  /// Returns the details of a violation and its rule. A story with steps shows its notes itself.
  private static String evidence(Story story) {
    String details =
        Stream.concat(
                story.violation().details().stream(),
                Stream.concat(
                    story.hints().stream(),
                    story.allNotes().stream().filter(note -> story.steps().isEmpty())))
            .limit(MAX_REASONS)
            .map(RunSummary::escape)
            .collect(Collectors.joining("\n"));
    return (details.isEmpty() ? "" : "<pre class=\"evidence\">%s</pre>\n".formatted(details))
        + "<p class=\"rule\"><b>Rule:</b> %s</p>\n".formatted(escape(story.rule()));
  }

  private static String otherReasons(List<String> reasons) {
    List<String> others =
        new ArrayList<>(reasons.subList(1, Math.min(reasons.size(), MAX_REASONS)));
    if (reasons.size() > MAX_REASONS) {
      others.add("and " + DisplayText.count(reasons.size() - MAX_REASONS, "more reason"));
    }
    return others.isEmpty() ? "" : list("reasons", others);
  }

  private static String list(String kind, List<String> sentences) {
    return sentences.stream()
        .limit(MAX_REASONS)
        .map(text -> "<li>" + Html.escape(DisplayText.sentence(text, REASON_LIMIT)) + "</li>\n")
        .collect(Collectors.joining("", "<ul class=\"" + kind + "\">\n", "</ul>\n"));
  }

  private static String mark(Status status) {
    return switch (status) {
      case VALID -> "✓";
      case INVALID -> "✗";
      case UNKNOWN, VACUOUS, INCONCLUSIVE -> "?";
    };
  }

  private static String capitalize(String word) {
    return Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }

  private String facts() {
    Header run = report.run();
    Latencies latencies = report.latencies();
    return fact("System", String.join(" ", run.system(), settings()).strip())
        + fact("Cluster", DisplayText.count(run.nodes(), "node") + ", " + run.deployment())
        + fact("Workload", run.workload())
        + fact("Faults", run.faults().isEmpty() ? "none" : run.faults())
        + fact("Seed", run.seed())
        + fact("Duration", Html.duration(run.durationNanos()))
        + fact("Operations", operations(latencies));
  }

  /// Returns the system's non-default settings, such as `reads=local`.
  private String settings() {
    return report.setup().configuration().stream()
        .filter(setting -> setting.key().equals("cluster.settings"))
        .map(RunReport.Setting::value)
        .findFirst()
        .orElse("");
  }

  private String operations(Latencies latencies) {
    long ok = latencies.functions().stream().mapToLong(Latencies.FunctionStats::ok).sum();
    long failed = latencies.functions().stream().mapToLong(Latencies.FunctionStats::failed).sum();
    long unknown = latencies.functions().stream().mapToLong(Latencies.FunctionStats::unknown).sum();
    return String.format(
        Locale.ROOT,
        "%,d: %,d ok, %,d failed, %,d unknown",
        ok + failed + unknown,
        ok,
        failed,
        unknown);
  }

  private static String fact(String name, String text) {
    return Html.fact(name, escape(text));
  }

  /// Returns the title of the timeline, with the checker and its verdict.
  static String stageTitle(CheckedHistory checkedHistory, Excerpt excerpt) {
    String title =
        switch (checkedHistory.verdict()) {
          case Verdict.Invalid invalid -> "Operations around the counterexample";
          case Verdict.Valid valid -> "Operations and their linearization";
          case Verdict.Undecided undecided -> "Operations";
        };
    String detail =
        switch (checkedHistory.verdict()) {
          case Verdict.Invalid invalid -> ": " + invalid.counterexample().reason();
          case Verdict.Valid valid -> "";
          case Verdict.Undecided undecided -> ": " + undecided.reason();
        };
    String part =
        excerpt.isComplete()
            ? ""
            : String.format(
                Locale.ROOT,
                " Showing %,d of %,d operations.",
                excerpt.operations().size(),
                excerpt.total());
    return """
    <h2 id="stagetitle">%s</h2>
    <p class="hint">%s%s</p>\
    """
        .formatted(
            title,
            Html.escape(DisplayText.sentence(checkedHistory.checker() + detail, REASON_LIMIT)),
            part);
  }

  /// Returns the story of the violation, and the suggested next commands.
  String story(Story story) throws IOException {
    return """
    %s<section class="card columns" aria-label="Commands">
    <div>
    %s</div>
    <div>
    %s</div>
    </section>
    """
        .formatted(
            story.steps().isEmpty()
                ? ""
                : "<section class=\"card\" aria-label=\"Events leading to the violation\">\n%s</section>\n"
                    .formatted(StoryData.html("story", story)),
            command(2, "shrink", "Shrink the run", report.run().shrink()),
            replay(2));
  }

  private String replay(int level) {
    return command(level, "replay", "Replay the run", report.run().replay())
        + command(level, "refault", "Replay the same faults", report.run().replayFaults());
  }

  /// Returns the configuration, versions and remarks, and optionally the replay command.
  String setup(boolean withReplay) {
    return remarks()
        + """
        %s<div class="columns">
        %s%s</div>
        """
            .formatted(
                withReplay ? replay(3) : "",
                settings("Configuration", report.setup().configuration()),
                settings("Versions", report.setup().versions()));
  }

  /// Returns a copyable text block.
  ///
  /// @param level the heading level
  private static String command(int level, String id, String title, String text) {
    if (text.isEmpty()) {
      return "";
    }
    return """
    <h%4$d id="%1$stitle">%2$s</h%4$d>
    <div class="replay"><pre id="%1$s" tabindex="0" aria-labelledby="%1$stitle">%3$s</pre>\
    <button type="button" class="copy" hidden>Copy</button></div>
    """
        .formatted(
            id,
            title,
            text.lines()
                .map(line -> Html.escape(DisplayText.text(line, REASON_LIMIT)))
                .collect(Collectors.joining("\n")),
            level);
  }

  private String remarks() {
    List<String> remarks = report.setup().allRemarks();
    return remarks.isEmpty() ? "" : "<h3>Notes</h3>\n" + list("remarks", remarks);
  }

  private static String settings(String title, List<Setting> settings) {
    if (settings.isEmpty()) {
      return "";
    }
    StringBuilder rows = new StringBuilder();
    for (Setting setting : settings.subList(0, Math.min(settings.size(), MAX_SETTINGS))) {
      rows.append("<tr><th scope=\"row\">")
          .append(escape(setting.key()))
          .append("</th><td><code>")
          .append(Html.escape(DisplayText.text(setting.value(), REASON_LIMIT)))
          .append("</code></td></tr>\n");
    }
    return "<div><h3>%s</h3>\n<table class=\"settings\"><tbody>\n%s</tbody></table></div>\n"
        .formatted(title, rows);
  }

  private static String escape(String raw) {
    return Html.escape(DisplayText.text(raw, TEXT_LIMIT));
  }
}
