package dev.labrys.harness.search.campaign;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.FailureBarrier;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.coverage.CoverageEvidence;
import dev.labrys.checker.run.excuse.HostStalls;
import dev.labrys.checker.run.raft.Invariant;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.history.record.RunEvents;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The sum of the results of some runs. [#plus] is associative and commutative, so the sum does not
/// depend on how the runs were divided among threads or shards.
///
/// @param evidence what the runs set out to test, and what the valid ones saw working
/// @param findings the new and the known findings, data loss first
/// @param undecided the reasons for runs without a verdict, the most frequent first
/// @param problems the failures of Labrys or of an adapter
public record Tally(
    List<Count> counts,
    CoverageEvidence evidence,
    List<Finding> findings,
    List<UndecidedRuns> undecided,
    List<String> problems,
    Statistics statistics) {
  public static final Tally EMPTY =
      new Tally(List.of(), CoverageEvidence.NONE, List.of(), List.of(), List.of(), Statistics.NONE);

  /// The number of runs of one [group][RunId] with one outcome.
  public record Count(String group, boolean isProbe, RunCategory outcome, long runs) {
    private static final Comparator<Count> ORDER =
        Comparator.comparing(Count::group)
            .thenComparing(Count::isProbe)
            .thenComparing(Count::outcome);

    public Count {
      if (runs < 1) {
        throw new IllegalArgumentException("expected a positive number of runs, not " + runs);
      }
    }

    private List<Object> key() {
      return List.of(group, isProbe, outcome);
    }

    private Count plus(Count other) {
      return new Count(group, isProbe, outcome, runs + other.runs);
    }
  }

  /// Returns the result of one run. If its triage or its statistics fail, its findings still count.
  public static Tally of(RunId run, Experiment experiment, RunResult result, Triage triage) {
    List<String> problems = new ArrayList<>(result.adapterFailure().stream().toList());
    RunEvents events = result.record().events();
    // A run counts once for a known bug, however many of its symptoms it shows.
    Map<Finding.Key, Finding> distinct = new LinkedHashMap<>();
    for (Violation violation : result.violations()) {
      Finding finding =
          Finding.of(
              violation,
              run,
              experiment,
              events,
              () ->
                  isolated(
                      () -> triage.attribute(violation, experiment, events),
                      Triage.Attribution.NONE,
                      problems));
      if (distinct.values().stream().noneMatch(finding::isSameOutageAs)) {
        distinct.putIfAbsent(finding.key(), finding);
      }
    }
    List<Finding> findings = List.copyOf(distinct.values());
    RunCategory outcome = RunCategory.of(result.conclusion().status(), findings);
    // Neither a known violation nor a stalled host may hide an anomaly or an undecided history.
    Optional<CheckResult> obstacle =
        outcome != RunCategory.INVALID
            ? result.checkResults().stream()
                .filter(check -> check.isAnomaly() || check.status() == Status.UNKNOWN)
                .findFirst()
                .or(result::obstacle)
            : Optional.empty();
    Optional<UndecidedRuns> undecided =
        obstacle.map(check ->
            new UndecidedRuns(
                RunCategory.of(check.status(), List.of()),
                isExplainedByHost(check, result),
                check.cause(),
                check.reason(),
                1,
                run,
                Optional.empty()));
    Tally tally =
        of(
            run,
            outcome,
            isolated(() -> result.evidence(experiment), CoverageEvidence.NONE, problems),
            findings,
            undecided,
            isolated(() -> Statistics.of(run, experiment, result), Statistics.NONE, problems));
    for (String problem : problems) {
      tally = tally.withProblem(run + ": " + problem);
    }
    return tally;
  }

  private static <T> T isolated(Supplier<T> part, T fallback, List<String> problems) {
    return FailureBarrier.call(
        part,
        failure -> {
          problems.add(failure);
          return fallback;
        });
  }

  /// Returns whether a problem of the host can explain why a run has no verdict. Any check may show
  /// that problem: a node that the host has killed also explains why, say, a fault could not be
  /// injected.
  private static boolean isExplainedByHost(CheckResult obstacle, RunResult result) {
    RunEvents events = result.record().events();
    return !obstacle.isAnomaly()
        && (result.checkResults().stream()
                .anyMatch(check -> check.qualifier() == CheckResult.Qualifier.HOST)
            || new HostStalls(events).wasOverloaded(0, events.hostMonitored().untilNanos()));
  }

  static Tally of(
      RunId run,
      RunCategory outcome,
      CoverageEvidence seen,
      List<Finding> findings,
      Optional<UndecidedRuns> undecided,
      Statistics statistics) {
    CoverageEvidence evidence = outcome == RunCategory.VALID ? seen : seen.withoutObservations();
    return new Tally(
        List.of(new Count(run.group(), run.isProbe(), outcome, 1)),
        run.isProbe() ? CoverageEvidence.NONE : evidence,
        findings,
        undecided.stream().toList(),
        List.of(),
        statistics);
  }

  /// Returns the result of a run that failed to execute, typically because its cluster did not
  /// start.
  static Tally ofFailure(RunId run, String reason) {
    UndecidedRuns failure =
        new UndecidedRuns(
            RunCategory.INCONCLUSIVE, false, "run failed", reason, 1, run, Optional.empty());
    return of(
        run,
        failure.outcome(),
        CoverageEvidence.NONE,
        List.of(),
        Optional.of(failure),
        Statistics.NONE);
  }

  public Tally plus(Tally other) {
    return new Tally(
        union(counts, other.counts, Count::key, Count::plus, Count.ORDER),
        evidence.plus(other.evidence),
        union(findings, other.findings, Finding::key, Finding::plus, Finding.ORDER),
        union(
            undecided,
            other.undecided,
            UndecidedRuns::key,
            UndecidedRuns::plus,
            UndecidedRuns.ORDER),
        Stream.concat(problems.stream(), other.problems.stream()).sorted().toList(),
        statistics.plus(other.statistics));
  }

  /// Returns a copy that passes only if a valid run has checked `invariant`.
  public Tally expecting(Invariant invariant) {
    return expecting(CoverageEvidence.NONE.expecting(invariant));
  }

  /// Returns a copy that passes only if valid runs have observed what `other` expects.
  Tally expecting(CoverageEvidence other) {
    return new Tally(
        counts,
        evidence.plus(other.withoutObservations()),
        findings,
        undecided,
        problems,
        statistics);
  }

  /// Returns these results as they would have been with the list `known`, which may have gained IDs
  /// and lost any entry.
  public Tally accepting(List<KnownFinding> known) {
    List<Finding> accepted = findings.stream().map(finding -> finding.judgedBy(known)).toList();
    RunCategory failed = RunCategory.of(Status.INVALID, accepted);
    return new Tally(
        counts.stream()
            .map(count ->
                count.outcome() == RunCategory.INVALID
                    ? new Count(count.group(), count.isProbe(), failed, count.runs())
                    : count)
            .toList(),
        evidence,
        accepted,
        undecided,
        problems,
        statistics);
  }

  public Tally withProblem(String problem) {
    return plus(
        new Tally(
            List.of(),
            CoverageEvidence.NONE,
            List.of(),
            List.of(),
            List.of(problem),
            Statistics.NONE));
  }

  /// Returns a copy with other references to saved runs.
  public Tally map(UnaryOperator<Finding> finding, UnaryOperator<UndecidedRuns> reason) {
    return new Tally(
        counts,
        evidence,
        findings.stream().map(finding).toList(),
        undecided.stream().map(reason).toList(),
        problems,
        statistics);
  }

  /// Returns the number of all runs, including probes.
  public long runs() {
    return runs(_ -> true);
  }

  /// Returns the number of runs with an outcome, without probes.
  public long runs(RunCategory outcome) {
    return runs(count -> !count.isProbe() && count.outcome() == outcome);
  }

  public long runs(Predicate<Count> filter) {
    return counts.stream().filter(filter).mapToLong(Count::runs).sum();
  }

  /// Returns the number of runs that showed the finding with an [ID][Finding#id].
  public long runsWith(String id) {
    return findings.stream().filter(each -> each.id().equals(id)).mapToLong(Finding::runs).sum();
  }

  /// Returns the new findings.
  public List<Finding> found() {
    return findings.stream().filter(Finding::isNew).toList();
  }

  public boolean hasFound() {
    return findings.stream().anyMatch(Finding::isNew);
  }

  /// Returns the outcomes, as in `7 runs: 5 valid, 2 inconclusive`.
  public String describe() {
    StringJoiner outcomes = new StringJoiner(", ", ": ", "").setEmptyValue("");
    Stream.of(RunCategory.values())
        .map(RunCategory::label)
        .distinct()
        .forEach(label -> {
          long runs = runs(count -> count.outcome().label().equals(label));
          if (runs > 0) {
            outcomes.add(String.format(Locale.ROOT, "%,d %s", runs, label));
          }
        });
    return CheckResult.count(runs(), "run") + outcomes;
  }

  private static <T, K> List<T> union(
      List<T> first,
      List<T> second,
      Function<T, K> key,
      BinaryOperator<T> plus,
      Comparator<T> order) {
    Map<K, T> union = new LinkedHashMap<>();
    Stream.concat(first.stream(), second.stream())
        .forEach(each -> union.merge(key.apply(each), each, plus));
    return union.values().stream().sorted(order).toList();
  }
}
