package dev.labrys.checker.run;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.isolation.Level;
import dev.labrys.checker.model.MalformedCallException;
import dev.labrys.checker.model.Models;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.checker.result.FailureBarrier;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.audit.AuditCheck;
import dev.labrys.checker.run.coverage.CoverageCheck;
import dev.labrys.checker.run.coverage.FailoverCoverage;
import dev.labrys.checker.run.coverage.VersionCoverage;
import dev.labrys.checker.run.crash.CrashCheck;
import dev.labrys.checker.run.excuse.ContinuationPastViolation;
import dev.labrys.checker.run.liveness.DegradationTrend;
import dev.labrys.checker.run.liveness.LivenessCheck;
import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.checker.run.raft.PolledStatusCheck;
import dev.labrys.checker.run.raft.RaftCheck;
import dev.labrys.checker.run.raft.Waivers;
import dev.labrys.checker.run.review.Check;
import dev.labrys.checker.run.review.LinearizableModelCheck;
import dev.labrys.checker.run.review.WorkloadExamination;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunHistory;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Setup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The result of all checks of a run.
///
/// @param checkResults the violations by severity, and then the other results
/// @param remarks sentences for readers of the report
/// @param invariants those that the events of the nodes sufficed to check
/// @param coverage sentences that name the invariants that were checked, and the others
public record Judgment(
    List<CheckResult> checkResults,
    List<String> remarks,
    Set<Invariant> invariants,
    List<String> coverage) {
  /// The checks that need nothing but the record. To add a check, add it here.
  private static final List<NamedCheck> CHECKS =
      List.of(
          new NamedCheck("crashes", record -> CrashCheck.check(record.events())),
          new NamedCheck(AuditCheck.CHECKER, AuditCheck::check),
          new NamedCheck(LivenessCheck.CHECKER, LivenessCheck::check),
          new NamedCheck("coverage", CoverageCheck::check),
          new NamedCheck(FailoverCoverage.CHECKER, FailoverCoverage::check),
          new NamedCheck("versions", record -> VersionCoverage.check(record.events())),
          new NamedCheck(HarnessCheck.CHECKER, record -> HarnessCheck.check(record.events())));

  /// A check whose failure makes the run inconclusive, and leaves the other checks alone.
  record NamedCheck(String name, Function<RunRecord, List<CheckResult>> check) {
    List<CheckResult> apply(RunRecord record) {
      return FailureBarrier.call(
          () -> check.apply(record), failure -> List.of(broken(name, failure)));
    }
  }

  private static CheckResult broken(String checker, String failure) {
    return CheckResult.StatusOnly.anomaly(
        checker, "broken check", "a bug in Labrys kept this check from finishing: " + failure);
  }

  /// Checks a run.
  ///
  /// @param checks the checks of the workload by model; Labrys's own models need no entry
  /// @param budget the search budget for the operations of each model
  /// @throws IOException if the events of the nodes can't be read
  public static Judgment of(RunRecord record, Map<String, Check> checks, SearchBudget budget)
      throws IOException {
    List<CheckResult> failures = new ArrayList<>();
    Optional<RaftCheck> raft = Optional.empty();
    try {
      raft =
          record.replay(
              Long.MAX_VALUE, features -> new RaftCheck(record.events(), features, _ -> false));
    } catch (RuntimeException | StackOverflowError e) {
      failures.add(broken("invariants", FailureBarrier.describe(e)));
    }
    return of(record, raft, checks, budget, failures);
  }

  /// Checks a run whose node events have already been consumed by `raft`, which is empty if the
  /// nodes reported no events.
  public static Judgment of(
      RunRecord record, Optional<RaftCheck> raft, Map<String, Check> checks, SearchBudget budget) {
    return of(record, raft, checks, budget, List.of());
  }

  private static Judgment of(
      RunRecord record,
      Optional<RaftCheck> raft,
      Map<String, Check> checks,
      SearchBudget budget,
      List<CheckResult> earlier) {
    List<String> remarks =
        FailureBarrier.call(
            () -> remarks(record), failure -> List.of("the notes could not be shown: " + failure));
    List<CheckResult> checkResults = new ArrayList<>(earlier);
    List<RunHistory.MalformedReply> malformed = record.history().malformed();
    malformed.stream()
        .filter(reply -> !reply.isCorrupt())
        .findFirst()
        .map(
            reply -> CheckResult.StatusOnly.anomaly("replies", "malformed replies", reply.reason()))
        .ifPresent(checkResults::add);
    if (malformed.stream().noneMatch(RunHistory.MalformedReply::isMismatched)) {
      malformed.stream()
          .filter(RunHistory.MalformedReply::isCorrupt)
          .findFirst()
          .map(Judgment::corruption)
          .ifPresent(checkResults::add);
      checkResults.addAll(checkOperations(record, checks, budget));
    }
    List<NamedCheck> all = new ArrayList<>();
    raft.ifPresent(check -> all.add(new NamedCheck("invariants", _ -> check.checkResults())));
    if (raft.filter(RaftCheck::isOrdered).isEmpty()) {
      all.add(
          new NamedCheck(
              "statuses", _ -> PolledStatusCheck.check(record.events()).stream().toList()));
    }
    all.addAll(CHECKS);
    all.forEach(check -> checkResults.addAll(check.apply(record)));
    // A failed adapter is the cause of any other inconclusive check result.
    boolean hasFailed = record.events().adapterFailure().isPresent();
    checkResults.sort(
        Comparator.comparing(
                (CheckResult result) -> result.violation().orElse(null),
                Comparator.nullsLast(Violation.BY_SEVERITY))
            .thenComparing(
                result -> !(hasFailed && result.checker().equals(HarnessCheck.CHECKER))));
    return new Judgment(
        ContinuationPastViolation.suspend(checkResults, record.events()),
        remarks,
        raft.map(RaftCheck::checked).orElse(Set.of()),
        raft.map(RaftCheck::describeCoverage).orElse(List.of()));
  }

  public Conclusion conclusion() {
    return Conclusion.of(checkResults);
  }

  private static CheckResult corruption(RunHistory.MalformedReply reply) {
    return new CheckResult.Violated(
        "replies",
        new Violation(
            "stored values",
            Violation.Kind.CORRUPT_VALUE,
            List.of(),
            reply.nanos(),
            reply.reason()));
  }

  private static List<CheckResult> checkOperations(
      RunRecord record, Map<String, Check> checks, SearchBudget budget) {
    List<CheckResult> results = new ArrayList<>();
    for (Setup.ModelCheck spec : record.setup().checks()) {
      WorkloadExamination examination =
          new WorkloadExamination(record, spec.model(), checkOf(spec, checks), budget);
      results.addAll(new NamedCheck(spec.model(), _ -> examine(examination)).apply(record));
    }
    return results;
  }

  private static List<CheckResult> examine(WorkloadExamination examination) {
    try {
      return examination.results();
    } catch (Value.TypeMismatchException | MalformedCallException e) {
      return List.of(
          CheckResult.StatusOnly.anomaly(
              "replies", "malformed replies", "malformed reply: " + e.getMessage()));
    }
  }

  private static Check checkOf(Setup.ModelCheck spec, Map<String, Check> checks) {
    return Stream.of(Level.values())
        .filter(level -> level.toString().equals(spec.checker()))
        .findFirst()
        .map(Check::atLevel)
        .or(() -> Optional.ofNullable(checks.get(spec.model())))
        .orElseGet(() -> new LinearizableModelCheck(spec.checker(), Models.named(spec.model())));
  }

  private static List<String> remarks(RunRecord record) {
    RunEvents events = record.events();
    List<String> remarks = new ArrayList<>(Waivers.of(events).describe());
    events.entries(Entry.Remark.class).forEach(remark -> remarks.add(remark.text()));
    events.entries(Entry.FaultChanged.class).stream()
        .filter(change -> change.phase() == FaultPhase.HEALED && !change.detail().isEmpty())
        .forEach(change -> remarks.add(change.detail()));
    events.faults().stream()
        .filter(
            fault -> fault.has(FaultEffect.LOSES_DURABLE_DATA) && !events.hasLeftFilesIntact(fault))
        .findFirst()
        .ifPresent(fault ->
            remarks.add(
                "%s loses durable data, after which even a correct Raft may lose writes or stall"
                    .formatted(fault.fault())));
    switch (events.setup().nodes().size()) {
      case 1 ->
          remarks.add(
              "a single node proves little: nothing is replicated, and any fault stops the whole"
                  + " cluster");
      case 2 ->
          remarks.add(
              "two nodes have no minority: losing either node loses the quorum, so failover is not"
                  + " tested");
      default -> {}
    }
    DegradationTrend.of(record).forEach(trend -> remarks.add(trend.remark()));
    return remarks;
  }
}
