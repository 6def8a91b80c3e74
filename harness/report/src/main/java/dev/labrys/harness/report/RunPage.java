package dev.labrys.harness.report;

import dev.labrys.checker.Status;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.checker.result.Violation;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The report of a run, as a self-contained [HtmlFile]. It contains the verdict, charts, the
/// counterexample, tables, logs, and the command that replays the run.
public record RunPage(RunReport report) {
  /// The maximum number of operations in the timeline. The charts cover all operations.
  static final int MAX_OPERATIONS = 20_000;

  private static final HtmlFile FILE =
      new HtmlFile(
          "run.jte",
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

  private static final int MAX_SENTENCES = 50;
  private static final DateTimeFormatter WALL_CLOCK =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /// Writes the page as UTF-8, without closing `out`.
  public static void write(RunReport report, OutputStream out) throws IOException {
    FILE.write(Map.of("page", new RunPage(report)), out);
  }

  /// Returns the time of the start. A simulated run starts at the epoch, which is not worth
  /// showing.
  String started() {
    return report.run().started().equals(Instant.EPOCH)
        ? ""
        : WALL_CLOCK.format(report.run().started());
  }

  String headline() {
    return violation().map(Violation::headline).orElseGet(report.conclusion().reasons()::getFirst);
  }

  /// Returns the violation that the page is about.
  Optional<Violation> violation() {
    return Stream.concat(
            report.stories().stream().map(Story::violation), report.violations().stream())
        .findFirst();
  }

  /// Returns the results that have a table of levels, and that either do or don't show the
  /// [#violation].
  List<CheckResult.Leveled> levels(boolean isViolation) {
    return report.checkResults().stream()
        .flatMap(result ->
            result instanceof CheckResult.Leveled leveled ? Stream.of(leveled) : Stream.empty())
        .filter(leveled ->
            isViolation == (violation().isPresent() && leveled.violation().equals(violation())))
        .toList();
  }

  /// Returns whether the operations are the evidence of the [#violation], and so precede the
  /// charts.
  boolean leadsWithOperations() {
    return violation().filter(found -> found.kind().isSafety()).isPresent()
        && timeline().filter(checked -> checked.status() == Status.INVALID).isPresent();
  }

  /// Returns the details of the first violation. A story with steps shows its notes itself.
  String evidence() {
    Story story = report.stories().getFirst();
    return Stream.of(
            story.violation().details(),
            story.hints(),
            story.steps().isEmpty() ? story.allNotes() : List.<String>of())
        .flatMap(List::stream)
        .limit(MAX_SENTENCES)
        .map(line -> DisplayText.text(line, 300))
        .collect(Collectors.joining("\n"));
  }

  /// Returns the first few of some sentences, and how many more there are.
  static List<String> sentences(List<String> all, String noun) {
    List<String> shown = new ArrayList<>(DisplayText.first(MAX_SENTENCES, all));
    if (shown.size() < all.size()) {
      shown.add("and " + DisplayText.count(all.size() - (long) shown.size(), "more " + noun));
    }
    return shown.stream().map(text -> DisplayText.sentence(text, 4000)).toList();
  }

  /// Returns the system with its settings, such as `etcd reads=local`.
  String system() {
    return report.setup().configuration().stream()
        .filter(setting -> setting.key().equals("cluster.settings"))
        .map(setting -> report.run().system() + " " + setting.value())
        .findFirst()
        .orElse(report.run().system())
        .strip();
  }

  String operations() {
    List<Latencies.FunctionStats> functions = report.latencies().functions();
    long ok = functions.stream().mapToLong(Latencies.FunctionStats::ok).sum();
    long failed = functions.stream().mapToLong(Latencies.FunctionStats::failed).sum();
    long unknown = functions.stream().mapToLong(Latencies.FunctionStats::unknown).sum();
    return String.format(
        Locale.ROOT,
        "%,d: %,d ok, %,d failed, %,d unknown",
        ok + failed + unknown,
        ok,
        failed,
        unknown);
  }

  String longestOutage() {
    return report
        .availability()
        .longestOutage()
        .map(outage ->
            "%s, from %s to %s"
                .formatted(
                    DisplayText.time(outage.nanos()),
                    Seconds.format(outage.fromNanos(), 3),
                    Seconds.format(outage.toNanos(), 3)))
        .orElse(report.availability().isMeasured() ? "none" : "not measured");
  }

  static String describe(RunReport.Recovery recovery) {
    return recovery.nanos() == RunReport.NEVER
        ? "never"
        : (recovery.isCutShort() ? "at least " : "") + DisplayText.time(recovery.nanos());
  }

  String stalls() {
    int count = report.stalls().intervals().size();
    return report.stalls().longestNanos() == 0
        ? "none"
        : "longest "
            + DisplayText.time(report.stalls().longestNanos())
            + (count == 0 ? "" : ", " + DisplayText.count(count, "long stall"));
  }

  /// Returns the history that the timeline shows: the first invalid one, or else the first one.
  Optional<CheckedHistory> timeline() {
    return report.checkResults().stream()
        .filter(CheckResult.Checked.class::isInstance)
        .map(result -> ((CheckResult.Checked) result).checkedHistory())
        .filter(checkedHistory -> checkedHistory.history().size() > 0)
        .min(Comparator.comparing(checkedHistory -> checkedHistory.status() != Status.INVALID));
  }

  static String timelineTitle(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Invalid _ -> "Operations around the counterexample";
      case Verdict.Valid _ -> "Operations and their linearization";
      case Verdict.Undecided _ -> "Operations";
    };
  }

  /// Returns the words for each fault, by its text.
  Map<String, String> faultLabels() {
    return report.faults().stream()
        .collect(
            Collectors.toMap(RunReport.Fault::text, RunReport.Fault::label, (first, _) -> first));
  }

  static String reason(CheckResult result) {
    return result instanceof CheckResult.Checked checked
            && checked.checkedHistory().verdict() instanceof Verdict.Undecided undecided
        ? undecided.reason() + "; progress: " + VerdictText.describeProgress(undecided)
        : result.reason();
  }

  static String cost(CheckResult result) {
    if (!(result instanceof CheckResult.Checked checked)) {
      return "";
    }
    Verdict.Effort effort = checked.checkedHistory().verdict().effort();
    return DisplayText.count(effort.operations(), "operation")
        + ", "
        + DisplayText.count(effort.configurations(), "configuration");
  }
}
