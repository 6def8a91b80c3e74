package dev.labrys.checker.run.audit;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.liveness.UnusableReplies;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/// Checks that the audit could read all data, from the cluster and from each replica that the
/// system gives access to, and says which replicas it covered. The values that ordinary reads
/// returned are checked with the rest of the history.
public final class AuditCheck {

  public static final String CHECKER = "audit";

  private final RunRecord record;
  private final RunEvents events;
  private final ReplicaAuditCheck replicas;

  private AuditCheck(RunRecord record) {
    this.record = record;
    this.events = record.events();
    this.replicas = new ReplicaAuditCheck(record);
  }

  /// Checks the audit of a run.
  public static List<CheckResult> check(RunRecord record) {
    return record.events().start(Entry.Phase.FINAL_READS).isEmpty()
        ? List.of(result(Status.VACUOUS, "the run ended before its audit"))
        : new AuditCheck(record).check();
  }

  /// Returns whether a valid run has audited each replica in some way.
  public static boolean coversAllReplicas(RunRecord record) {
    ReplicaAuditCheck replicas = new ReplicaAuditCheck(record);
    List<String> nodes = record.setup().nodes();
    return nodes.size() == 1
        || nodes.stream()
            .allMatch(node -> record.events().isRetired(node) || !replicas.methods(node).isEmpty());
  }

  private List<CheckResult> check() {
    Optional<Timed<Entry.Audited>> cluster = replicas.last("", AuditStep.CLUSTER);
    if (cluster.isEmpty()) {
      return List.of(result(Status.INCONCLUSIVE, "the run ended during the final reads"));
    }
    Entry.Audited reads = cluster.get().entry();
    if (reads.failed() > 0) {
      return List.of(judgeFailedReads(cluster.get()));
    }
    String summary =
        reads.succeeded() == 0
            ? "the workload has no final reads"
            : CheckResult.count(reads.succeeded(), "final read");
    if (record.setup().nodes().size() == 1) {
      return List.of(result(Status.VALID, summary));
    }
    List<CheckResult> results = new ArrayList<>(replicas.findings());
    if (events.entries(Entry.AuditEnded.class).isEmpty()) {
      results.add(
          result(
              Status.INCONCLUSIVE, summary + "; the run ended before all replicas were audited"));
      return results;
    }
    Map<ReplicaAuditCheck.Extent, List<String>> groups =
        record.setup().nodes().stream()
            .collect(
                Collectors.groupingBy(replicas::extent, LinkedHashMap::new, Collectors.toList()));
    StringJoiner text = new StringJoiner("; ").add(summary);
    groups.forEach((extent, nodes) -> text.add(String.join(", ", nodes) + ": " + extent.text()));
    if (!CheckResult.violations(results).isEmpty()) {
      text.add("see 'replicas' for what it found");
    }
    if (record.setup().nodes().stream().anyMatch(replicas::isBacklogged)) {
      results.add(UnusableReplies.backlog(CHECKER, text.toString()));
      return results;
    }
    // A single inconclusive run fails a simulated hunt.
    Status incomplete =
        record.setup().has(Guarantee.VIRTUAL_TIME) ? Status.VACUOUS : Status.INCONCLUSIVE;
    results.add(
        result(
            groups.keySet().stream().allMatch(ReplicaAuditCheck.Extent::isComplete)
                ? Status.VALID
                : incomplete,
            text.toString()));
    return results;
  }

  /// Judges an audit step in which reads failed. The final reads have a recovery bound of their
  /// own, because permanent faults are healed just before them.
  private CheckResult judgeFailedReads(Timed<Entry.Audited> step) {
    Entry.Audited reads = step.entry();
    String problem =
        reads.succeeded() == 0
            ? "none of the final reads succeeded"
            : "%,d of %,d final reads did not succeed"
                .formatted(reads.failed(), reads.failed() + reads.succeeded());
    if (replicas.isBacklogged(step)) {
      return UnusableReplies.backlog(CHECKER, problem + " in time");
    }
    if (!replicas.hadEnoughTime(step) || record.mayBeMisconfigured()) {
      return result(Status.INCONCLUSIVE, "%s (%s)".formatted(problem, reads.error()));
    }
    return new CheckResult.Violated(
        CHECKER,
        new Violation(
                "final reads",
                Violation.Kind.NO_RECOVERY,
                List.of(),
                step.nanos(),
                "%s for %s with a running majority, from %s on (%s); the bound is %s"
                    .formatted(
                        problem,
                        Timed.seconds(step.nanos() - reads.progressNanos()),
                        Timed.seconds(reads.progressNanos()),
                        reads.error(),
                        Timed.seconds(record.setup().recoveryNanos())))
            .since(reads.progressNanos()));
  }

  private static CheckResult result(Status status, String reason) {
    return new CheckResult.StatusOnly(
        CHECKER, status, status == Status.VALID ? CHECKER : "incomplete audit", reason);
  }
}
