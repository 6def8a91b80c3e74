package dev.labrys.checker.run.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.sdk.node.Feature;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class CoverageEvidenceTest {
  private static RunScript serving() {
    RunScript run = new RunScript(RunScript.setup(RunScript.NODES, "cas-register", true, Map.of()));
    run.inject("n1");
    run.serveUntil(2);
    return run;
  }

  private static RunScript withCas(int attempts, Outcome outcome) {
    RunScript run = serving();
    for (int process = 0; process < attempts; process++) {
      run.clients()
          .invoke(
              process, "cas", Value.nil(), new Value.Sequence(List.of(Value.of(1), Value.of(2))));
      run.clients().complete(process, outcome);
    }
    return run;
  }

  private static CoverageEvidence evidence(RunScript run) {
    return CoverageEvidence.of(run.recorder().toRecord(), List.of(), Set.of());
  }

  @ParameterizedTest
  @CsvSource({"29, VALID", "30, VACUOUS"})
  void isVacuousIfManyOperationsOfOneKindAllFail(int attempts, Status expected) {
    for (Outcome outcome : List.of(Outcome.failed(), Outcome.unknown())) {
      CheckResult result = withCas(attempts, outcome).result("coverage");

      assertThat(result.status()).isEqualTo(expected);
      assertThat(result.reason()).contains("no 'cas-register.cas' operation succeeded");
    }
  }

  @Test
  void mismatchesAreNotFailures() {
    CheckResult result =
        withCas(CoverageEvidence.MIN_FAILURES, Outcome.ok(Value.of(false))).result("coverage");

    assertThat(result.status()).isEqualTo(Status.VALID);
    assertThat(result.reason()).contains("no 'cas-register.cas' operation succeeded");
  }

  @Test
  void failedAttemptsAddUpOverRuns() {
    CoverageEvidence few = evidence(withCas(CoverageEvidence.MIN_FAILURES / 2, Outcome.failed()));

    assertThat(few.untested()).isEmpty();
    assertThat(few.plus(few.withoutObservations()).untested()).hasSize(1);
  }

  @Test
  void onlyAnObservationFillsTheGapOfAnotherRun() {
    CoverageEvidence failed = evidence(withCas(1, Outcome.failed()));
    CoverageEvidence succeeded = evidence(withCas(1, Outcome.ok(Value.of(true))));

    assertThat(failed.plus(evidence(serving())).plus(succeeded.withoutObservations()).missing())
        .extracting(CoverageEvidence.Subject::name)
        .containsExactly("cas-register.cas");
    assertThat(failed.plus(succeeded)).isEqualTo(succeeded.plus(failed));
    assertThat(failed.plus(succeeded).missing()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"STATE", "LOG", "APPLY", "DURABLE", "MESSAGES"})
  void isVacuousIfDeclaredFeatureHasNoEvent(Feature feature) {
    RunScript run = serving();
    run.record(new Entry.FeaturesDeclared(new TreeSet<>(Set.of(feature))));
    assertThat(run.result("coverage").status()).isEqualTo(Status.VACUOUS);

    run.record(new Entry.FeatureReported(feature));
    assertThat(run.result("coverage").status()).isEqualTo(Status.VALID);
  }

  @Test
  void expectsMembershipEventsOnlyAfterChange() {
    RunScript run = serving();
    run.record(
        new Entry.FeaturesDeclared(
            new TreeSet<>(Set.of(Feature.MEMBERS, Feature.CONFIG_AT_APPLY))));
    assertThat(evidence(run).missing()).isEmpty();

    run.heal(run.inject("n2", FaultEffect.CHANGES_MEMBERSHIP));
    assertThat(evidence(run).missing())
        .extracting(CoverageEvidence.Subject::name)
        .containsExactly("config-at-apply", "members");
  }

  @ParameterizedTest
  @CsvSource({"true, VALID", "false, VACUOUS"})
  void isVacuousIfNoRealNodeReportsWhatWasDeclared(boolean isReported, Status expected) {
    RunScript run = serving();
    run.record(new Entry.ReportsDeclared("status", isReported));

    assertThat(run.result("coverage").status()).isEqualTo(expected);
  }

  @Test
  void clusterWithoutAnyWriteNeedsEvidenceOfItsOwnSize() {
    assertThat(withoutWrites(RunScript.NODES).plus(evidence(serving())).missing()).isEmpty();
    assertThat(withoutWrites(List.of("n1")).plus(evidence(serving())).missing())
        .containsExactly(
            new CoverageEvidence.Subject(CoverageEvidence.Subject.Kind.CLUSTER_SIZE, "1"));
  }

  @Test
  void commandThatKeepsFailingNeedsItsOwnSuccess() {
    CoverageEvidence once = withEntry(new Entry.CommandEnded("vacuum", false));
    CoverageEvidence often =
        Collections.nCopies(5, once).stream().reduce(CoverageEvidence.NONE, CoverageEvidence::plus);

    assertThat(once.untested()).isEmpty();
    assertThat(often.plus(withEntry(new Entry.CommandEnded("backup", true))).untested())
        .singleElement()
        .hasToString("the fault 'command:name=vacuum' never succeeded");
    assertThat(often.plus(withEntry(new Entry.CommandEnded("vacuum", true))).untested()).isEmpty();
  }

  @Test
  void failedUpgradeNeedsACompleteOne() {
    CoverageEvidence failed = withEntry(new Entry.RolloutEnded("upgrade", false));

    assertThat(failed.plus(evidence(serving())).untested()).hasSize(1);
    assertThat(failed.plus(withEntry(new Entry.RolloutEnded("upgrade", true))).untested())
        .isEmpty();
  }

  private static CoverageEvidence withEntry(Entry entry) {
    RunScript run = serving();
    run.record(entry);
    return evidence(run);
  }

  private static CoverageEvidence withoutWrites(List<String> nodes) {
    RunScript run = new RunScript(RunScript.setup(nodes, "cas-register", true, Map.of()));
    run.clients().invoke(0, "write", Value.nil(), Value.of(1));
    run.clients().complete(0, Outcome.failed());
    run.record(new Entry.PhaseStarted(Entry.Phase.FINAL_READS));
    return evidence(run);
  }

  @ParameterizedTest
  @CsvSource({"4, false, 0", "5, false, 1", "5, true, 0"})
  void requestedSnapshotsMustAppearInSomeRun(int runs, boolean isSeen, int untested) {
    RunScript run = serving();
    run.record(new Entry.FeaturesDeclared(new TreeSet<>(Set.of(Feature.SNAPSHOT, Feature.LOG))));
    run.record(new Entry.FeatureReported(Feature.LOG));
    run.inject(
        new FaultDescription(
            "snapshot:target=n1", "snapshot", List.of("n1"), List.of(), Set.of(), 0));
    if (isSeen) {
      run.record(new Entry.SnapshotSeen("n1", 5));
    }

    assertThat(
            Collections.nCopies(runs, evidence(run)).stream()
                .reduce(CoverageEvidence.NONE, CoverageEvidence::plus)
                .untested())
        .hasSize(untested);
  }
}
