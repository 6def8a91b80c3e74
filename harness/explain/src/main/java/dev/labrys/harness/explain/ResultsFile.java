package dev.labrys.harness.explain;

import dev.labrys.checker.Status;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.harness.report.Latencies;
import dev.labrys.harness.report.RunReport;
import dev.labrys.history.Interval;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The contents of `results.json`, the machine-readable results of a run.
///
/// @param labrysResults the version of the format
public record ResultsFile(
    int labrysResults,
    String name,
    Status verdict,
    List<String> reasons,
    List<Violation> violations,
    List<Check> checks,
    long operations,
    long durationNanos,
    List<Latencies.FunctionStats> latencies,
    List<Fault> faults,
    long longestStallNanos,
    List<String> remarks,
    String replay,
    long longestOutageNanos) {

  /// The result of one check.
  ///
  /// @param culprit the index of the operation that cannot be linearized, if there is one
  public record Check(
      String checker,
      Status verdict,
      CheckResult.Qualifier qualifier,
      long nanos,
      String reason,
      @Nullable Long culprit) {
    private static Check of(CheckResult result) {
      Long culprit =
          result instanceof CheckResult.Checked judged
                  && judged.checkedHistory().verdict() instanceof Verdict.Invalid invalid
              ? Long.valueOf(invalid.counterexample().culprit().index())
              : null;
      return new Check(
          result.checker(),
          result.status(),
          result.qualifier(),
          result.nanos(),
          result.reason(),
          culprit);
    }
  }

  /// A fault, and whether it was injected.
  public record Fault(
      String fault,
      RunReport.FaultOutcome fate,
      long beginsNanos,
      long healedNanos,
      String reason) {
    private static Fault of(RunReport.Fault fault) {
      return new Fault(
          fault.text(), fault.outcome(), fault.startNanos(), fault.healedNanos(), fault.reason());
    }
  }

  public static ResultsFile of(RunReport report) {
    return new ResultsFile(
        1,
        report.run().name(),
        report.conclusion().status(),
        report.conclusion().reasons(),
        report.violations(),
        report.checkResults().stream().map(Check::of).toList(),
        report.history().size(),
        report.run().durationNanos(),
        report.latencies().functions(),
        report.faults().stream().map(Fault::of).toList(),
        report.stalls().longestNanos(),
        report.setup().allRemarks(),
        report.run().replay(),
        report.availability().longestOutage().map(Interval::nanos).orElse(0L));
  }
}
