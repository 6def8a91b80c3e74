package dev.labrys.harness.suite.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.result.Violation.Kind;
import dev.labrys.checker.run.Symptom;
import dev.labrys.cluster.Deployment;
import dev.labrys.harness.search.campaign.CampaignGoal;
import dev.labrys.harness.search.campaign.CampaignOutcome;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.Shard;
import dev.labrys.harness.search.campaign.Tallies;
import dev.labrys.harness.search.campaign.Tallies.Sample;
import dev.labrys.harness.search.campaign.Tally;
import dev.labrys.history.Seed;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the rule of `docs/reference/passing.md` on generated results.
final class CampaignOutcomeTest {
  private static final int CASES = 1_000;
  private static final Set<Kind> ALL = EnumSet.allOf(Kind.class);
  private static final CampaignGoal CANARY =
      new CampaignGoal(CampaignGoal.Kind.CANARY, List.of(new Symptom("stale-read")));

  private final RandomGenerator random = new Seed(1).stream("results");

  private record Case(List<Sample> runs, Set<Kind> accepted) {
    Tally tally() {
      return runs.stream().map(run -> run.tally(accepted)).reduce(Tally.EMPTY, Tally::plus);
    }

    Status status() {
      return CampaignOutcome.of(CampaignGoal.CORRECT, tally()).status();
    }

    boolean shows(Predicate<Kind> kind) {
      return runs.stream()
          .flatMap(run -> run.violations().stream())
          .map(Violation::kind)
          .anyMatch(kind);
    }

    /// The rule, from the runs themselves rather than their sum. It does not mention known entries.
    boolean isTested() {
      List<Sample> counted = runs.stream().filter(run -> !run.id().isProbe()).toList();
      List<Sample> valid = counted.stream().filter(run -> run.status() == Status.VALID).toList();
      return 2 * valid.size() >= counted.size()
          && Tallies.SUBJECTS.stream()
              .allMatch(subject ->
                  valid.stream().anyMatch(run -> run.evidence().observed().contains(subject)))
          && runs.stream()
              .noneMatch(run ->
                  run.status() == Status.UNKNOWN
                      || (run.status() == Status.INCONCLUSIVE && run.isSimulated()));
    }
  }

  private List<Case> cases() {
    return Stream.generate(() ->
            new Case(
                IntStream.rangeClosed(1, random.nextInt(9))
                    .mapToObj(number -> Tallies.draw(random, number))
                    .toList(),
                ALL.stream().filter(_ -> random.nextBoolean()).collect(Collectors.toSet())))
        .limit(CASES)
        .toList();
  }

  @Test
  void casesReachEveryVerdict() {
    Map<Status, Long> counts =
        cases().stream().collect(Collectors.groupingBy(Case::status, Collectors.counting()));

    assertThat(counts.values()).hasSize(Status.values().length).allMatch(count -> count > 50);
  }

  @Test
  void failsExactlyIfAViolationIsNotAccepted() {
    assertThat(cases())
        .allMatch(each ->
            (each.status() == Status.INVALID)
                == each.shows(kind -> !each.accepted().contains(kind)));
  }

  @Test
  void passesExactlyIfItIsTestedAndDoesNotFail() {
    assertThat(cases())
        .allMatch(each ->
            (each.status() == Status.VALID)
                == (each.isTested() && each.status() != Status.INVALID));
  }

  @Test
  void noAcceptedEntryTurnsUntestedIntoPassed() {
    assertThat(cases())
        .filteredOn(each -> !each.isTested())
        .noneMatch(each -> new Case(each.runs(), ALL).status() == Status.VALID);
  }

  @Test
  void onlyAValidRunCanTurnAnythingIntoAPass() {
    for (Case each : cases()) {
      Sample further = Tallies.draw(random, 100);
      if (each.status() != Status.VALID
          && CampaignOutcome.of(CampaignGoal.CORRECT, each.tally().plus(further.tally(ALL)))
              .passes()) {
        assertThat(further).matches(run -> run.status() == Status.VALID && !run.id().isProbe());
      }
    }
  }

  @Test
  void failureOfTheHarnessPreventsAPassButHidesNoViolation() {
    for (Case each : cases()) {
      Tally broken = each.tally().withProblem("the adapter failed");

      assertThat(CampaignOutcome.of(CampaignGoal.CORRECT, broken).status())
          .isEqualTo(each.status().worse(Status.INCONCLUSIVE));
      assertThat(CampaignOutcome.of(CANARY, broken).passes()).isFalse();
    }
  }

  @Test
  void missingVerdictHasAReason() {
    assertThat(cases())
        .map(each -> CampaignOutcome.of(CampaignGoal.CORRECT, each.tally()))
        .allMatch(verdict -> verdict.isDecided() || !verdict.reasons().isEmpty());
  }

  @Test
  void canaryCountsOnlyForItsOwnViolation() {
    assertThat(cases())
        .allMatch(each ->
            CampaignOutcome.of(CANARY, each.tally()).passes()
                == each.shows(Kind.STALE_READ::equals));
  }

  @ParameterizedTest
  @CsvSource({
    "LOST_WRITE, true",
    "INVARIANT, true",
    "CRASH, false",
    "FAILED_RESTART, false",
    "NO_RECOVERY, false"
  })
  void deadSystemIsNotAnExpectedViolation(Kind kind, boolean passes) {
    Tally tally = Tallies.of(Status.INVALID, "", Tallies.violation("Property", kind));

    assertThat(
            CampaignOutcome.of(new CampaignGoal(CampaignGoal.Kind.VIOLATION, List.of()), tally)
                .passes())
        .isEqualTo(passes);
  }

  @Test
  void expectedViolationIsNotCalledMissingWithoutRuns() {
    CampaignOutcome verdict =
        CampaignOutcome.of(new CampaignGoal(CampaignGoal.Kind.VIOLATION, List.of()), Tally.EMPTY);

    assertThat(verdict.status()).isEqualTo(Status.INCONCLUSIVE);
    assertThat(verdict.reasons()).singleElement().asString().startsWith("no run has finished");
  }

  @Test
  void shardsAddUpToTheWhole() {
    for (Case each : cases()) {
      Results merged = new Merge(shards(each, Deadline.none())).sum();

      assertThat(merged.total()).isEqualTo(each.tally());
      assertThat(merged.status()).isIn(each.status(), each.status().worse(Status.INCONCLUSIVE));
    }
  }

  @Test
  void missingOrInterruptedShardNeverPasses() {
    Deadline interrupted = Deadline.none();
    interrupted.interrupt();
    for (Case each : cases()) {
      SortedMap<Path, Results> shards = shards(each, Deadline.none());
      Path lost = Path.of("shard-" + random.nextInt(1, 4));

      shards.put(lost, shards(each, interrupted).get(lost));
      assertThat(new Merge(shards).sum().verdict().passes()).isFalse();
      shards.remove(lost);
      assertThat(new Merge(shards).sum().verdict().passes()).isFalse();
    }
  }

  /// Divides the runs at random among three shards.
  private SortedMap<Path, Results> shards(Case whole, Deadline deadline) {
    Map<Integer, List<Sample>> runs =
        whole.runs().stream().collect(Collectors.groupingBy(_ -> random.nextInt(1, 4)));
    CampaignOrigin origin =
        CampaignOrigin.of(CampaignOrigin.Kind.HUNT, "raft", "", List.of(), List.of());
    CampaignScope scope =
        new CampaignScope(
            Deployment.SIMULATION, List.of(), List.of(), List.of(), List.of(), Optional.empty());
    SortedMap<Path, Results> shards = new TreeMap<>();
    for (int number = 1; number <= 3; number++) {
      Tally tally =
          new Case(runs.getOrDefault(number, List.of()).reversed(), whole.accepted()).tally();
      shards.put(
          Path.of("shard-" + number),
          Results.of(origin, Optional.of(new Shard(number, 3)), scope, tally, deadline));
    }
    return shards;
  }
}
