package dev.labrys.harness.search.campaign;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.Symptom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Whether a set of runs passes. This is the only implementation of the rule in
/// `docs/reference/passing.md`.
///
/// Each clause of the rule has its own verdict, and the worst one counts. So no clause can make up
/// for another.
///
/// @param reasons what prevents a pass, besides new findings
public record CampaignOutcome(Status status, List<String> reasons) {
  public static final CampaignOutcome PASS = new CampaignOutcome(Status.VALID, List.of());

  public static CampaignOutcome of(CampaignGoal goal, Tally tally) {
    if (goal.expectsViolation()) {
      return problems(tally).and(detection(goal, tally));
    }
    CampaignOutcome decided = obstacles(tally);
    return tally.hasFound()
        ? decided.and(new CampaignOutcome(Status.INVALID, List.of()))
        : decided.and(validRuns(tally)).and(evidence(tally));
  }

  /// Returns `status` if there are any reasons, and otherwise a pass.
  public static CampaignOutcome against(Status status, List<String> reasons) {
    return reasons.isEmpty() ? PASS : new CampaignOutcome(status, reasons);
  }

  public CampaignOutcome and(CampaignOutcome other) {
    return new CampaignOutcome(
        status.worse(other.status),
        Stream.concat(reasons.stream(), other.reasons.stream()).distinct().toList());
  }

  /// Returns a copy whose reasons name their subject.
  public CampaignOutcome about(String subject) {
    return new CampaignOutcome(
        status, reasons.stream().map(reason -> subject + ": " + reason).toList());
  }

  public boolean passes() {
    return status == Status.VALID;
  }

  /// Returns whether the runs have either passed or proven a violation.
  public boolean isDecided() {
    return passes() || status == Status.INVALID;
  }

  private static CampaignOutcome problems(Tally tally) {
    return against(Status.INCONCLUSIVE, tally.problems());
  }

  /// Returns the outcome of the problems, other than findings, that prevent a pass however many
  /// runs are valid.
  public static CampaignOutcome obstacles(Tally tally) {
    return tally.undecided().stream()
        .filter(UndecidedRuns::preventsPass)
        .map(runs -> new CampaignOutcome(runs.outcome().status(), List.of(runs.describe())))
        .reduce(problems(tally), CampaignOutcome::and);
  }

  private static CampaignOutcome validRuns(Tally tally) {
    long runs = tally.runs(count -> !count.isProbe());
    long valid = tally.runs(RunCategory.VALID);
    if (runs == 0) {
      String reason =
          tally.runs() == 0
              ? "no run has finished"
              : "only shrunk or repeated plans have run, which are too narrow for a pass";
      return new CampaignOutcome(Status.VACUOUS, List.of(reason));
    }
    if (2 * valid >= runs) {
      return PASS;
    }
    RunCategory mostFrequent =
        Stream.of(RunCategory.values())
            .filter(outcome -> outcome != RunCategory.VALID)
            .max(Comparator.comparingLong(tally::runs))
            .orElseThrow();
    List<String> reasons = new ArrayList<>();
    reasons.add(
        String.format(
            Locale.ROOT,
            "at least half of the runs must be valid, not %,d of %,d%s",
            valid,
            runs,
            mostFrequent == RunCategory.KNOWN ? "; a run with a known finding is not valid" : ""));
    tally.undecided().stream()
        .filter(each -> each.outcome() == mostFrequent)
        .findFirst()
        .ifPresent(each -> reasons.add(each.describe()));
    return new CampaignOutcome(mostFrequent.status(), reasons);
  }

  private static CampaignOutcome evidence(Tally tally) {
    if (tally.runs(RunCategory.VALID) == 0) {
      // Everything is missing, and the lack of valid runs is the better explanation.
      return new CampaignOutcome(Status.VACUOUS, List.of());
    }
    return against(
        Status.VACUOUS,
        tally.evidence().untested().stream()
            .map(subject ->
                "not tested: in the valid runs, %s; if there were few such runs, allow more --time"
                    .formatted(subject))
            .toList());
  }

  private static CampaignOutcome detection(CampaignGoal goal, Tally tally) {
    if (goal.isFoundIn(tally)) {
      return PASS;
    }
    String expected =
        goal.symptoms().isEmpty()
            ? "violation of consistency or of an invariant"
            : goal.symptoms().stream().map(Symptom::name).collect(Collectors.joining(" or "));
    if (tally.runs() == 0) {
      return new CampaignOutcome(
          Status.INCONCLUSIVE,
          List.of("no run has finished that could show the expected " + expected));
    }
    String instead =
        Stream.concat(
                tally.findings().stream()
                    .map(other -> "; instead: " + other.violation().describe()),
                tally.undecided().stream().map(runs -> "; " + runs.describe()))
            .findFirst()
            .orElse("");
    return new CampaignOutcome(
        Status.INCONCLUSIVE,
        List.of(
            "the expected %s was not found in %s%s"
                .formatted(expected, CheckResult.count(tally.runs(), "run"), instead)));
  }
}
