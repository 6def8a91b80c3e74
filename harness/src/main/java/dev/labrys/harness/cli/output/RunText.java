package dev.labrys.harness.cli.output;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.crash.Crashes;
import dev.labrys.harness.report.Latencies;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.report.StoryText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Formats the result of a run: the verdict, its reasons, and statistics.
public final class RunText {
  private static final int MAX_FAULT_KINDS = 8;
  private static final int MAX_SKIPPED_FAULTS = 3;

  private final RunReport report;
  private final List<String> lines = new ArrayList<>();

  private RunText(RunReport report) {
    this.report = report;
  }

  /// Returns the summary of a run.
  ///
  /// @param folder the run folder, as it should be displayed
  public static String of(RunReport report, Path folder) {
    RunText text = new RunText(report);
    text.addConclusion();
    text.addCheckResults();
    text.addStatistics();
    text.addFaults();
    text.addPaths(folder);
    return String.join("\n", text.lines) + "\n";
  }

  private void addConclusion() {
    RunReport.Run run = report.run();
    lines.add(
        "%s  %s on %s of %s %s, %s, seed %s"
            .formatted(
                report.conclusion().status(),
                run.workload(),
                run.nodes() == 1 ? "1 node" : run.nodes() + " nodes",
                run.system(),
                place(run.deployment()),
                Seconds.format(run.durationNanos(), 1),
                run.seed()));
    report.stories().stream()
        .findFirst()
        .ifPresent(story -> lines.add("\n" + StoryText.of(story).stripTrailing()));
    lines.add("");
  }

  /// Returns where a cluster runs: `as processes`, `in simulation`, `in the running cluster
  /// staging`.
  public static String place(String deployment) {
    return (deployment.equals("processes") ? "as " : "in ") + deployment;
  }

  private void addCheckResults() {
    int width =
        report.checkResults().stream()
            .mapToInt(result -> result.checker().length())
            .max()
            .orElse(0);
    List<CheckResult> worstFirst = new ArrayList<>(report.checkResults());
    worstFirst.sort(
        Comparator.comparing(result -> result.status() != report.conclusion().status()));
    for (CheckResult result : worstFirst) {
      lines.add(
          ("  %-12s %-" + Math.max(1, width) + "s  %s")
              .formatted(result.label(), result.checker(), result.reason()));
    }
    lines.add("");
  }

  private void addStatistics() {
    List<Latencies.FunctionStats> functions = report.latencies().functions();
    long ok = functions.stream().mapToLong(Latencies.FunctionStats::ok).sum();
    long failed = functions.stream().mapToLong(Latencies.FunctionStats::failed).sum();
    long unknown = functions.stream().mapToLong(Latencies.FunctionStats::unknown).sum();
    double durationSeconds = Math.max(1e-3, report.loadNanos() / 1e9);
    lines.add(
        String.format(
            Locale.ROOT,
            "  operations    %,d ok, %,d failed, %,d unknown; %,.0f ok per second",
            ok,
            failed,
            unknown,
            ok / durationSeconds));
    if (ok > 0) {
      lines.add(
          "  latency       "
              + functions.stream()
                  .filter(stats -> stats.ok() > 0)
                  .map(RunText::latency)
                  .collect(Collectors.joining("\n                ")));
      lines.add("                including requests that were due while all clients were blocked");
    }
    lines.add(
        "  availability  "
            + report
                .availability()
                .longestOutage()
                .map(outage ->
                    "longest outage %s, starting at %s"
                        .formatted(
                            Seconds.format(outage.nanos(), 1),
                            Seconds.format(outage.fromNanos(), 1)))
                .orElse("no outage of half a second or more"));
  }

  private static String latency(Latencies.FunctionStats functionStats) {
    return "%-9s p50 %s, p99 %s, max %s"
        .formatted(
            functionStats.function(),
            millis(functionStats.p50Nanos()),
            millis(functionStats.p99Nanos()),
            millis(functionStats.maxNanos()));
  }

  private void addFaults() {
    Map<String, Integer> kinds = new TreeMap<>();
    for (RunReport.Fault fault : report.faults()) {
      if (fault.outcome() != RunReport.FaultOutcome.MISSED) {
        kinds.merge(fault.text().split(":", 2)[0], 1, Integer::sum);
      }
    }
    List<RunReport.Fault> skipped =
        report.faults().stream()
            .filter(recorded -> recorded.outcome() == RunReport.FaultOutcome.MISSED)
            .toList();
    String injected =
        kinds.entrySet().stream()
            .limit(MAX_FAULT_KINDS)
            .map(entry -> "%d %s".formatted(entry.getValue(), entry.getKey()))
            .collect(Collectors.joining(", "));
    lines.add(
        "  faults        %s%s"
            .formatted(
                injected.isEmpty() ? "none" : injected,
                skipped.isEmpty() ? "" : ", %d skipped or unconfirmed".formatted(skipped.size())));
    skipped.stream()
        .map(fault ->
            "                %s: %s".formatted(fault.text(), Crashes.toSingleLine(fault.reason())))
        .distinct()
        .limit(MAX_SKIPPED_FAULTS)
        .forEach(lines::add);
    report.setup().remarks().forEach(remark -> lines.add("  remark        " + remark));
  }

  private void addPaths(Path folder) {
    lines.add("");
    lines.add("  report  " + folder.resolve("report.html"));
    lines.add("  replay  " + report.run().replay());
  }

  private static String millis(long nanos) {
    return String.format(Locale.ROOT, "%.1f ms", nanos / 1e6);
  }
}
