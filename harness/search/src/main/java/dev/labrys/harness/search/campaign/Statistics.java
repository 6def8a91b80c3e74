package dev.labrys.harness.search.campaign;

import dev.labrys.checker.Status;
import dev.labrys.checker.run.audit.AuditCheck;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.checker.run.coverage.CrashPointCoverage;
import dev.labrys.checker.run.excuse.HostStalls;
import dev.labrys.checker.run.liveness.ClusterHealth;
import dev.labrys.checker.run.liveness.DegradationTrend;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.explain.ReportWriter;
import dev.labrys.harness.report.RunReport;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RunEvents;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What some runs have exercised. It is reported, but does not affect the verdict.
///
/// @param versions the versions of the system, if it reports them
/// @param slowestRecoveryNanos the longest recovery after a fault; 0 if none was measured
/// @param partlyAuditedRuns the number of valid runs of real nodes in which a replica was not
///   audited
/// @param loadNanos the time for which the valid runs were under load
/// @param judgedNanos the part of that time in which their liveness was judged
/// @param degradedNanos the part of the judged time in which a minority was away
/// @param overloadedRuns the number of valid runs during which the host stalled for a tenth of the
///   time
/// @param trends an example for each subject
/// @param survivals the best and the worst of the runs of a gray failure
public record Statistics(
    List<String> versions,
    long operations,
    long slowestRecoveryNanos,
    long partlyAuditedRuns,
    Coverage coverage,
    CrashPointCoverage crashPoints,
    long loadNanos,
    long judgedNanos,
    long degradedNanos,
    long overloadedRuns,
    List<DegradationTrend> trends,
    Performance performance,
    List<GrayFailureSurvival> survivals) {
  public static final Statistics NONE =
      new Statistics(
          List.of(),
          0,
          0,
          0,
          Coverage.NONE,
          CrashPointCoverage.NONE,
          0,
          0,
          0,
          0,
          List.of(),
          Performance.NONE,
          List.of());

  static Statistics of(RunId run, Experiment experiment, RunResult result) {
    RunEvents events = result.record().events();
    boolean isValid = result.conclusion().status() == Status.VALID;
    boolean isPartlyAudited =
        isValid
            && !result.record().setup().has(Guarantee.VIRTUAL_TIME)
            && !AuditCheck.coversAllReplicas(result.record());
    long recoveryNanos =
        ReportWriter.availability(result.record()).recoveries().stream()
            .mapToLong(RunReport.Recovery::nanos)
            .filter(nanos -> nanos != RunReport.NEVER)
            .max()
            .orElse(0);
    ClusterHealth health = new ClusterHealth(events);
    return new Statistics(
        result.record().events().entries(Entry.Configured.class).stream()
            .map(Entry.Configured::version)
            .filter(version -> !version.isEmpty())
            .toList(),
        result.history().size(),
        recoveryNanos,
        isPartlyAudited ? 1 : 0,
        result.coverage(),
        CrashPointCoverage.of(events),
        isValid ? events.loadEndNanos() : 0,
        isValid ? health.judgedNanos(_ -> true) : 0,
        isValid ? health.judgedNanos(health::lacksMinority) : 0,
        isValid && new HostStalls(events).wasOverloaded(0, events.loadEndNanos()) ? 1 : 0,
        DegradationTrend.of(result.record()),
        // A probe has the load of an earlier finding, and not that of its combination.
        isValid && !run.isProbe()
            ? Performance.of(experiment.load(), result.record(), recoveryNanos)
            : Performance.NONE,
        experiment.nemesis().demands().contains(Experiment.Demand.SURVIVAL_FIGURES)
            ? GrayFailureSurvival.of(result.record()).stream().toList()
            : List.of());
  }

  Statistics plus(Statistics other) {
    return new Statistics(
        Stream.concat(versions.stream(), other.versions.stream()).distinct().sorted().toList(),
        operations + other.operations,
        Math.max(slowestRecoveryNanos, other.slowestRecoveryNanos),
        partlyAuditedRuns + other.partlyAuditedRuns,
        coverage.plus(other.coverage),
        crashPoints.plus(other.crashPoints),
        loadNanos + other.loadNanos,
        judgedNanos + other.judgedNanos,
        degradedNanos + other.degradedNanos,
        overloadedRuns + other.overloadedRuns,
        List.copyOf(
            Stream.concat(trends.stream(), other.trends.stream())
                .collect(
                    Collectors.toMap(
                        DegradationTrend::subject,
                        trend -> trend,
                        BinaryOperator.minBy(Comparator.comparing(DegradationTrend::remark)),
                        TreeMap::new))
                .values()),
        performance.plus(other.performance),
        GrayFailureSurvival.extremes(Stream.concat(survivals.stream(), other.survivals.stream())));
  }
}
