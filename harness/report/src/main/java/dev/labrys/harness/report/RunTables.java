package dev.labrys.harness.report;

import static dev.labrys.harness.report.Html.duration;
import static dev.labrys.harness.report.Html.fact;

import dev.labrys.checker.Verdict;
import dev.labrys.checker.Verdict.Effort;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.harness.report.Latencies.FunctionStats;
import dev.labrys.harness.report.RunReport.Availability;
import dev.labrys.harness.report.RunReport.Fault;
import dev.labrys.harness.report.RunReport.FaultOutcome;
import dev.labrys.harness.report.RunReport.Recovery;
import dev.labrys.history.Interval;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The tables of a run's page, as static HTML. They need no script and are accessible to screen
/// readers.
record RunTables(RunReport report) {
  private static final int TEXT_LIMIT = 300;
  private static final int REASON_LIMIT = 2000;
  private static final int MAX_ROWS = 1000;

  String checkResults() {
    StringBuilder rows = new StringBuilder();
    for (CheckResult result : limit(report.checkResults())) {
      String word = result.label();
      rows.append(
          """
          <tr><th scope="row">%s</th><td><span class="pill %s">%s</span></td><td>%s</td>\
          <td class="number">%s</td><td class="number">%s</td></tr>
          """
              .formatted(
                  escape(result.checker()),
                  word,
                  word,
                  Html.escape(DisplayText.sentence(reason(result), REASON_LIMIT)),
                  cost(result),
                  result.nanos() == 0 ? "–" : duration(result.nanos())));
    }
    return table(
        "checktable",
        """
        <th scope="col">Checker</th><th scope="col">Verdict</th><th scope="col">Reason</th>\
        <th scope="col" class="number">Cost</th><th scope="col" class="number">Time</th>\
        """,
        rows,
        "No checkers were run.");
  }

  private static String reason(CheckResult result) {
    return result instanceof CheckResult.Checked checked
            && checked.checkedHistory().verdict() instanceof Verdict.Undecided undecided
        ? undecided.reason() + "; progress: " + VerdictText.describeProgress(undecided)
        : result.reason();
  }

  private static String cost(CheckResult result) {
    if (!(result instanceof CheckResult.Checked checked)) {
      return "";
    }
    Effort effort = checked.checkedHistory().verdict().effort();
    return DisplayText.count(effort.operations(), "operation")
        + ", "
        + DisplayText.count(effort.configurations(), "configuration");
  }

  String faults() {
    Map<Integer, Recovery> recoveries = new TreeMap<>();
    report.availability().recoveries().forEach(each -> recoveries.put(each.fault(), each));
    StringBuilder rows = new StringBuilder();
    List<Fault> faults = report.faults();
    for (int i = 0; i < Math.min(faults.size(), MAX_ROWS); i++) {
      rows.append(fault(i, faults.get(i), recoveries));
    }
    String more =
        faults.size() > MAX_ROWS
            ? "<p class=\"hint\">%s not shown.</p>\n"
                .formatted(DisplayText.count(faults.size() - (long) MAX_ROWS, "more fault"))
            : "";
    return table(
            "faulttable",
            """
            <th scope="col">Fault</th>\
            <th scope="col" class="number">Started</th><th scope="col" class="number">Active</th>\
            <th scope="col" class="number">Healing</th><th scope="col" class="number">Healed</th>\
            <th scope="col" class="number">Recovery</th><th scope="col">Status</th>\
            """,
            rows,
            "No faults were injected.")
        + more;
  }

  private static String fault(int index, Fault fault, Map<Integer, Recovery> recoveries) {
    boolean wasApplied =
        fault.outcome() == FaultOutcome.HEALED || fault.outcome() == FaultOutcome.LASTED;
    String outcome = fault.outcome().name().toLowerCase(Locale.ROOT);
    String reason = fault.reason().isEmpty() ? "" : ": " + escape(fault.reason());
    return """
    <tr data-fault="%d"><th scope="row"><code>%s</code></th>%s%s%s%s%s\
    <td><span class="%s">%s</span>%s</td></tr>
    """
        .formatted(
            index,
            escape(fault.text()),
            time(fault.startNanos()),
            time(fault.activeNanos()),
            time(fault.healingNanos()),
            time(fault.healedNanos()),
            Optional.ofNullable(recoveries.get(index)).map(RunTables::recovery).orElse(number("")),
            wasApplied ? "outcome" : "outcome trouble",
            outcome,
            reason);
  }

  private static String time(long nanos) {
    return "<td class=\"number\" data-sort=\"%d\">%s</td>"
        .formatted(nanos, nanos == RunReport.NEVER ? "–" : Seconds.format(nanos, 3));
  }

  private static String recovery(Recovery recovery) {
    return "<td class=\"number\" data-sort=\"%d\">%s</td>"
        .formatted(recovery.nanos(), describe(recovery));
  }

  private static String describe(Recovery recovery) {
    return recovery.nanos() == RunReport.NEVER
        ? "never"
        : (recovery.isCutShort() ? "at least " : "") + duration(recovery.nanos());
  }

  String availability() {
    Availability measured = report.availability();
    return "<dl class=\"facts\">\n"
        + fact("Longest outage", longestOutage(measured))
        + fact("Slowest recovery", slowestRecovery(measured))
        + fact("Recovery bound", bound(measured))
        + fact("Host stalls", stalls())
        + "</dl>\n";
  }

  private static String longestOutage(Availability measured) {
    return measured
        .longestOutage()
        .map((Interval outage) ->
            "%s, from %s to %s"
                .formatted(
                    duration(outage.nanos()),
                    Seconds.format(outage.fromNanos(), 3),
                    Seconds.format(outage.toNanos(), 3)))
        .orElse(measured.isMeasured() ? "none" : "not measured");
  }

  private String slowestRecovery(Availability measured) {
    return measured
        .slowestRecovery()
        .map(slowest -> describe(slowest) + faultSuffix(slowest))
        .orElse("not measured");
  }

  private String faultSuffix(Recovery recovery) {
    boolean isKnown = recovery.fault() >= 0 && recovery.fault() < report.faults().size();
    return isKnown
        ? " after <code>" + escape(report.faults().get(recovery.fault()).text()) + "</code>"
        : "";
  }

  private String bound(Availability measured) {
    if (measured.boundNanos() == RunReport.NEVER) {
      return "not known";
    }
    boolean isViolated =
        report.violations().stream().anyMatch(violation -> violation.kind().isLiveness());
    return duration(measured.boundNanos())
        + (isViolated
            ? " <span class=\"pill invalid\">exceeded</span>"
            : ", applied to " + Seconds.format(measured.judgedNanos(), 1) + " of the run");
  }

  private String stalls() {
    int count = report.stalls().intervals().size();
    if (report.stalls().longestNanos() == 0) {
      return "none";
    }
    return "longest "
        + duration(report.stalls().longestNanos())
        + (count == 0 ? "" : ", " + DisplayText.count(count, "long stall"));
  }

  String latencies() {
    StringBuilder rows = new StringBuilder();
    for (FunctionStats function : limit(report.latencies().functions())) {
      rows.append("<tr><th scope=\"row\"><code>")
          .append(escape(function.function()))
          .append("</code></th>");
      IntStream.of(function.ok(), function.failed(), function.unknown())
          .forEach(count -> rows.append(number(String.format(Locale.ROOT, "%,d", count))));
      LongStream.of(
              function.p50Nanos(),
              function.p90Nanos(),
              function.p99Nanos(),
              function.p999Nanos(),
              function.maxNanos())
          .forEach(nanos -> rows.append(number(function.ok() == 0 ? "–" : duration(nanos))));
      rows.append("</tr>\n");
    }
    return table(
        "latencytable",
        """
        <th scope="col">Function</th><th scope="col" class="number">ok</th>\
        <th scope="col" class="number">failed</th><th scope="col" class="number">unknown</th>\
        <th scope="col" class="number">p50</th><th scope="col" class="number">p90</th>\
        <th scope="col" class="number">p99</th><th scope="col" class="number">p99.9</th>\
        <th scope="col" class="number">max</th>\
        """,
        rows,
        "No operations were recorded.");
  }

  private static String number(String text) {
    return "<td class=\"number\">" + text + "</td>";
  }

  private static String table(String id, String head, StringBuilder rows, String emptyMessage) {
    return rows.isEmpty()
        ? "<p class=\"hint\">" + emptyMessage + "</p>\n"
        : """
        <div class="scroll">
        <table id="%s"><thead><tr>%s</tr></thead>
        <tbody>
        %s</tbody></table>
        </div>
        """
            .formatted(id, head, rows);
  }

  private static <T> List<T> limit(List<T> rows) {
    return rows.subList(0, Math.min(MAX_ROWS, rows.size()));
  }

  private static String escape(String raw) {
    return Html.escape(DisplayText.text(raw, TEXT_LIMIT));
  }
}
