package dev.labrys.harness.campaign;

import dev.labrys.checker.Status;
import dev.labrys.checker.run.audit.AuditCheck;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.checker.run.coverage.CrashPointCoverage;
import dev.labrys.harness.experiment.RunReporter;
import dev.labrys.harness.experiment.RunResult;
import dev.labrys.harness.report.RunReport;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Guarantee;
import java.util.List;
import java.util.stream.Stream;

/// What some runs have exercised. It is reported, but does not affect the verdict.
///
/// @param versions those of the system, if it reports them
/// @param slowestRecoveryNanos the longest recovery after a fault; 0 if none was measured
/// @param partlyAuditedRuns the number of valid runs of real nodes in which a replica was not
///   audited
public record Statistics(
    List<String> versions,
    long operations,
    long slowestRecoveryNanos,
    long partlyAuditedRuns,
    Coverage coverage,
    CrashPointCoverage crashPoints) {
  public static final Statistics NONE =
      new Statistics(List.of(), 0, 0, 0, Coverage.NONE, CrashPointCoverage.NONE);

  static Statistics of(RunResult result) {
    boolean isPartlyAudited =
        result.conclusion().status() == Status.VALID
            && !result.record().setup().has(Guarantee.VIRTUAL_TIME)
            && !AuditCheck.coversAllReplicas(result.record());
    return new Statistics(
        result.record().events().entries(Entry.Configured.class).stream()
            .map(Entry.Configured::version)
            .filter(version -> !version.isEmpty())
            .toList(),
        result.history().size(),
        RunReporter.availability(result.record()).recoveries().stream()
            .mapToLong(RunReport.Recovery::nanos)
            .filter(nanos -> nanos != RunReport.NEVER)
            .max()
            .orElse(0),
        isPartlyAudited ? 1 : 0,
        result.coverage(),
        CrashPointCoverage.of(result.record().events()));
  }

  Statistics plus(Statistics other) {
    return new Statistics(
        Stream.concat(versions.stream(), other.versions.stream()).distinct().sorted().toList(),
        operations + other.operations,
        Math.max(slowestRecoveryNanos, other.slowestRecoveryNanos),
        partlyAuditedRuns + other.partlyAuditedRuns,
        coverage.plus(other.coverage),
        crashPoints.plus(other.crashPoints));
  }
}
