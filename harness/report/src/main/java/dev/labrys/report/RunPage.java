package dev.labrys.report;

import dev.labrys.checker.Status;
import dev.labrys.checker.finding.CheckResult;
import dev.labrys.checker.finding.Finding;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The report of a run, as a self-contained [HtmlFile]. It contains the verdict, charts, the
/// counterexample, tables, logs, and the command that replays the run.
public final class RunPage {
  /// The maximum number of operations in the timeline. The charts cover all operations.
  static final int MAX_OPERATIONS = 20_000;

  private static final HtmlFile FILE =
      new HtmlFile(
          "run.html",
          List.of("page.css", "run.css", "log.css", "story-view.css"),
          Stream.of(
                  VerdictPage.TIMELINE,
                  StoryData.SCRIPTS,
                  List.of(
                      "run-model.js",
                      "marks.js",
                      "latency-panel.js",
                      "rate-panel.js",
                      "strip-panels.js",
                      "board.js",
                      "board-gestures.js",
                      "readout.js",
                      "log-lines.js",
                      "log.js",
                      "tables.js",
                      "run.js"))
              .flatMap(List::stream)
              .toList());

  private RunPage() {}

  /// Writes the page as UTF-8, without closing `out`.

  public static void write(RunReport report, OutputStream out) throws IOException {
    RunSummary summary = new RunSummary(report);
    RunTables tables = new RunTables(report);
    Map<String, String> slots = new HashMap<>();
    slots.put(
        "title", Html.escape(word(report) + ": " + DisplayText.text(report.run().name(), 200)));
    slots.put("kind", word(report));
    slots.put("header", summary.header());
    slots.put(
        "story", report.stories().isEmpty() ? "" : summary.story(report.stories().getFirst()));
    slots.put("findings", tables.findings());
    slots.put("availability", tables.availability());
    slots.put("faults", tables.faults());
    slots.put("latencies", tables.latencies());
    slots.put("setup", summary.setup(report.stories().isEmpty()));
    slots.put("run", HtmlFile.data("run", json -> RunData.write(json, report)));
    timeline(report, slots);
    FILE.write(slots, out);
  }

  private static void timeline(RunReport report, Map<String, String> slots) throws IOException {
    Optional<CheckResult> selected = selectResult(report);
    if (selected.isEmpty()) {
      slots.putAll(Map.of("stage", "", "table", "", "data", ""));
      return;
    }
    CheckResult checkResult = selected.get();
    Excerpt excerpt = Excerpt.of(checkResult, MAX_OPERATIONS);
    slots.put("stage", VerdictPage.stage(RunSummary.stageTitle(checkResult, excerpt)));
    slots.put("table", new PageSummary(checkResult, excerpt).table());
    slots.put("data", HtmlFile.data("data", json -> PageData.write(json, checkResult, excerpt)));
  }

  /// Returns the check result to show in the timeline: the first invalid one, or else the first
  /// one.
  private static Optional<CheckResult> selectResult(RunReport report) {
    return report.findings().stream()
        .filter(Finding.Checked.class::isInstance)
        .map(finding -> ((Finding.Checked) finding).checkResult())
        .filter(checkResult -> checkResult.history().size() > 0)
        .min(Comparator.comparing(checkResult -> checkResult.status() != Status.INVALID));
  }

  static String word(RunReport report) {
    return word(report.conclusion().status());
  }

  static String word(Status status) {
    return status.name().toLowerCase(Locale.ROOT);
  }
}
