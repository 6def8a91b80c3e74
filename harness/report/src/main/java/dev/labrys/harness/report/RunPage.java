package dev.labrys.harness.report;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.history.FaultInterval;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The report of a run, as a self-contained [HtmlFile]. It contains the verdict, charts, the
/// counterexample, tables, logs, and the command that replays the run.
public final class RunPage {
  /// The maximum number of operations in the timeline. The charts cover all operations.
  static final int MAX_OPERATIONS = 20_000;

  private static final HtmlFile FILE =
      new HtmlFile(
          "run.html",
          List.of("page.css", "run.css", "log.css", "story-view.css", "witness.css"),
          Stream.of(
                  VerdictPage.TIMELINE,
                  StoryData.SCRIPTS,
                  List.of(
                      "run-model.js",
                      "marks.js",
                      "latency-panel.js",
                      "rate-panel.js",
                      "loss-panel.js",
                      "resource-panel.js",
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
    slots.put("levels", levels(report));
    slots.put("checks", tables.checkResults());
    slots.put("availability", tables.availability());
    slots.put("faults", tables.faults());
    slots.put("latencies", tables.latencies());
    slots.put("setup", summary.setup(report.stories().isEmpty()));
    slots.put("run", HtmlFile.data("run", json -> RunData.write(json, report)));
    timeline(report, slots);
    FILE.write(slots, out);
  }

  private static String levels(RunReport report) {
    List<FaultInterval> faults = FaultInterval.of(report.history());
    return report.checkResults().stream()
        .map(result ->
            result instanceof CheckResult.Leveled leveled
                ? LevelReport.cards(
                    leveled.verdict(), leveled.verdict().witness().stream().toList(), faults)
                : "")
        .collect(Collectors.joining());
  }

  private static void timeline(RunReport report, Map<String, String> slots) throws IOException {
    Optional<CheckedHistory> selected = selectResult(report);
    if (selected.isEmpty()) {
      slots.putAll(Map.of("stage", "", "table", "", "data", ""));
      return;
    }
    CheckedHistory checkedHistory = selected.get();
    Excerpt excerpt = Excerpt.of(checkedHistory, MAX_OPERATIONS);
    Map<String, String> labels =
        report.faults().stream()
            .collect(
                Collectors.toMap(
                    RunReport.Fault::text, RunReport.Fault::label, (first, second) -> first));
    slots.put("stage", VerdictPage.stage(RunSummary.stageTitle(checkedHistory, excerpt)));
    slots.put("table", new PageSummary(checkedHistory, excerpt).table());
    slots.put(
        "data",
        HtmlFile.data("data", json -> PageData.write(json, checkedHistory, excerpt, labels)));
  }

  /// Returns the check result to show in the timeline: the first invalid one, or else the first
  /// one.
  private static Optional<CheckedHistory> selectResult(RunReport report) {
    return report.checkResults().stream()
        .filter(CheckResult.Checked.class::isInstance)
        .map(result -> ((CheckResult.Checked) result).checkedHistory())
        .filter(checkedHistory -> checkedHistory.history().size() > 0)
        .min(Comparator.comparing(checkedHistory -> checkedHistory.status() != Status.INVALID));
  }

  static String word(RunReport report) {
    return report.conclusion().status().word();
  }
}
