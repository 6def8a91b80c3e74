package dev.labrys.harness.explain;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.audit.AuditCheck;
import dev.labrys.checker.run.coverage.FailoverCoverage;
import dev.labrys.checker.run.crash.CrashCheck;
import dev.labrys.checker.run.excuse.FailureExcuses;
import dev.labrys.checker.run.liveness.LivenessCheck;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.ReplayCommands;
import dev.labrys.harness.report.Latencies;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.report.Story;
import dev.labrys.harness.report.StoryText;
import dev.labrys.harness.report.TerminalLayout;
import dev.labrys.history.record.Setup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Formats the result of a run. The verdict comes last but for a few lines, so that it stays on the
/// screen: the story of a violation precedes it, and the page has all further details.
public final class RunText {
  private static final int MAX_NOTES = 3;

  private final RunReport report;
  private final TerminalLayout out;

  private RunText(RunReport report, TerminalLayout out) {
    this.report = report;
    this.out = out;
  }

  /// Returns the summary of a run.
  ///
  /// @param folder the run folder, as it should be displayed
  public static TerminalLayout of(
      RunReport report, Experiment experiment, Path folder, TerminalLayout.Style style) {
    Optional<Story> story = report.stories().stream().findFirst();
    TerminalLayout out =
        story
            .map(each -> StoryText.of(each, style).blank())
            .orElseGet(() -> new TerminalLayout(style));
    RunText text = new RunText(report, out);
    out.verdict(report.conclusion().status(), text.subject()).blank();
    story.ifPresent(each -> StoryText.summarize(each, out));
    text.addProblems();
    if (story.isEmpty() || style.isVerbose()) {
      text.addOperations();
      text.addFaults();
      text.addRecovery();
      text.addScope();
    }
    text.addNotes();
    if (style.isVerbose()) {
      text.addDetails();
    }
    out.command("report", folder.resolve("report.html").toString());
    List<String> options = ReplayCommands.clusterOptions(experiment);
    if (report.conclusion().status() != Status.VALID || style.isVerbose()) {
      out.command("replay", ReplayCommands.command("replay", folder, options));
    }
    if (story.isPresent() && !experiment.isShrunk()) {
      out.command("shrink", ReplayCommands.command("shrink", folder, options));
    }
    return out;
  }

  /// Returns where a cluster runs: `as processes`, `in simulation`, `in the running cluster
  /// staging`.
  public static String place(String deployment) {
    return (deployment.startsWith("processes") ? "as " : "in ") + deployment;
  }

  private String subject() {
    RunReport.Header run = report.run();
    return "%s on %s of %s %s, %s, seed %s"
        .formatted(
            run.workload(),
            CheckResult.count(run.nodes(), "node"),
            run.system(),
            place(run.deployment()),
            Seconds.format(run.durationNanos(), 1),
            run.seed());
  }

  private void addProblems() {
    switch (report.conclusion().status()) {
      case VALID -> {}
      case INVALID ->
          list(
              "also found",
              report.stories().stream().map(story -> story.violation().title()).distinct().skip(1));
      case VACUOUS, UNKNOWN, INCONCLUSIVE -> {
        report.conclusion().reasons().stream()
            .limit(MAX_NOTES)
            .forEach(reason -> out.paragraph(TerminalLayout.Tone.WARNING, "  ", reason));
        out.blank();
        if (!report.stalls().intervals().isEmpty()) {
          out.field(
              "host",
              "stalled %s, for up to %s"
                  .formatted(
                      CheckResult.count(report.stalls().intervals().size(), "time"),
                      Seconds.format(report.stalls().longestNanos(), 2)));
        }
      }
    }
  }

  private void addOperations() {
    List<Latencies.FunctionStats> functions = report.latencies().functions();
    long ok = functions.stream().mapToLong(Latencies.FunctionStats::ok).sum();
    out.field(
        "operations",
        String.format(
            Locale.ROOT,
            "%,d ok, %,d failed, %,d unknown; %,.0f ok per second",
            ok,
            functions.stream().mapToLong(Latencies.FunctionStats::failed).sum(),
            functions.stream().mapToLong(Latencies.FunctionStats::unknown).sum(),
            ok / Math.max(1e-3, report.loadNanos() / 1e9)));
  }

  private void addFaults() {
    Map<String, Integer> kinds = new TreeMap<>();
    report.faults().stream()
        .filter(fault -> !isSkipped(fault))
        .forEach(fault -> kinds.merge(fault.text().split(":", 2)[0], 1, Integer::sum));
    StringJoiner faults = new StringJoiner(", ").setEmptyValue("none");
    kinds.forEach((kind, count) -> faults.add(count + " " + kind));
    long skipped = report.faults().stream().filter(RunText::isSkipped).count();
    out.field(
        "faults",
        faults
            + (skipped == 0 ? "" : ", %d skipped or unconfirmed".formatted(skipped))
            + (report.leaderTerms().isEmpty()
                ? ""
                : "; " + CheckResult.count(report.failovers(), "failover")));
  }

  private static boolean isSkipped(RunReport.Fault fault) {
    return fault.outcome() == RunReport.FaultOutcome.MISSED;
  }

  private void addRecovery() {
    RunReport.Availability availability = report.availability();
    StringJoiner parts = new StringJoiner("; ");
    availability
        .slowestRecovery()
        .map(slowest ->
            slowest.nanos() == RunReport.NEVER
                ? "after one fault, no write succeeded again"
                // The cluster may have recovered some time before a client next wrote.
                : (slowest.isCutShort()
                        ? "after one fault, no write succeeded for "
                        : "the slowest took at most ")
                    + Seconds.format(slowest.nanos(), 2))
        .ifPresent(parts::add);
    parts.add(
        availability
            .longestOutage()
            .map(outage ->
                "the longest outage lasted %s, from %s on"
                    .formatted(
                        Seconds.format(outage.nanos(), 2), Seconds.format(outage.fromNanos(), 1)))
            .orElse(availability.isMeasured() ? "no outage lasted half a second" : "not measured"));
    if (availability
        .longestOutage()
        .filter(outage -> outage.nanos() > availability.boundNanos())
        .isPresent()) {
      parts.add("the bound applies only while a majority and the host are healthy");
    }
    out.field("recovery", parts.toString());
  }

  /// Says what the verdict covers, and what it does not.
  private void addScope() {
    List<String> checked = new ArrayList<>();
    for (CheckResult result : report.checkResults()) {
      if (result.qualifier() == CheckResult.Qualifier.UNCHECKED) {
        out.field("unchecked", result.checker() + ": " + result.reason());
      } else if (result.status() == Status.VALID) {
        switch (result.checker()) {
          case LivenessCheck.CHECKER -> out.field("liveness", result.reason());
          case FailoverCoverage.CHECKER -> out.field("failovers", result.reason());
          case FailureExcuses.CHECKER -> out.field("excused", result.reason());
          case AuditCheck.CHECKER -> describeAudit().ifPresent(checked::add);
          default -> {}
        }
        if (result instanceof CheckResult.Checked) {
          checked.add("linearizability");
        } else if (result instanceof CheckResult.Leveled leveled) {
          checked.add(leveled.verdict().required().toString());
        } else if (result.cause().equals(Setup.ModelCheck.GUARANTEES)) {
          checked.add("the rules of " + result.checker());
        }
      }
    }
    if (report.setup().invariants() > 0) {
      checked.add(report.setup().invariants() + " of Raft's invariants");
    }
    if (report.conclusion().status() == Status.VALID) {
      list("checked", checked.stream().distinct());
    }
  }

  private Optional<String> describeAudit() {
    boolean hasReads =
        report.history().operations().stream()
            .anyMatch(operation -> operation.callTime() >= report.audit().fromNanos());
    return hasReads
        ? Optional.of(
            report.audit().coversAllReplicas()
                ? "the final data"
                : "the final data (but not of every replica)")
        : Optional.empty();
  }

  private void addNotes() {
    List<String> notes =
        out.style().isVerbose() ? report.setup().allRemarks() : report.setup().remarks();
    int shown = out.style().isVerbose() ? notes.size() : Math.min(notes.size(), MAX_NOTES);
    notes.subList(0, shown).forEach(note -> out.field("note", note));
    if (shown < notes.size()) {
      out.field(
          "", "the report has " + CheckResult.count((long) notes.size() - shown, "more note"));
    }
  }

  private void addDetails() {
    report.faults().stream()
        .filter(RunText::isSkipped)
        .map(fault -> fault.text() + ": " + CrashCheck.toSingleLine(fault.reason()))
        .distinct()
        .forEach(text -> out.field("skipped", text));
    for (Latencies.FunctionStats each : report.latencies().functions()) {
      if (each.ok() > 0) {
        out.field(
            "latency",
            String.format(
                Locale.ROOT,
                "%-9s p50 %.1f ms, p99 %.1f ms, max %.1f ms",
                each.function(),
                each.p50Nanos() / 1e6,
                each.p99Nanos() / 1e6,
                each.maxNanos() / 1e6));
      }
    }
    out.blank();
    int width =
        report.checkResults().stream()
            .mapToInt(result -> result.checker().length())
            .max()
            .orElse(1);
    report.checkResults().stream()
        .sorted(Comparator.comparing(result -> result.status() != report.conclusion().status()))
        .forEach(result ->
            out.paragraph(
                TerminalLayout.Tone.NORMAL,
                ("  %-12s %-" + width + "s  ").formatted(result.label(), result.checker()),
                result.reason()));
    out.blank();
  }

  private void list(String label, Stream<String> items) {
    items
        .reduce((first, second) -> first + ", " + second)
        .ifPresent(text -> out.field(label, text));
  }
}
