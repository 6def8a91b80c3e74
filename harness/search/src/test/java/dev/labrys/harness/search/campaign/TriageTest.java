package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.Violation;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.SimulationProbeRecorder;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.systemfile.BugFolder;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Setup;
import dev.labrys.sdk.node.Output;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the rule of attribution on scripted replays. The run has a stale read on n1 at 10 s.
final class TriageTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Violation READ = violation(Violation.Kind.STALE_READ, 10);
  private static final Experiment RUN =
      Experiment.builder(new ClusterPlan("labrys-raft", Deployment.SIMULATION, 3, Settings.NONE))
          .build();
  private static final RunEvents EVENTS =
      RunRecorder.inMemory(
              new Setup(
                  List.of("n1"),
                  List.of(new Setup.ModelCheck("register", "linearizable")),
                  List.of(Guarantee.values()),
                  SECOND,
                  SECOND,
                  Setup.FaultSource.NONE,
                  Map.of(),
                  true,
                  List.of(),
                  false),
              () -> 0)
          .events();

  private final SimulationProbeRecorder probes = new SimulationProbeRecorder();

  /// The violations of a replay, by the fixes that are on.
  private final Map<Set<String>, List<Violation>> replays =
      new HashMap<>(Map.of(Set.of(), List.of(READ)));

  private Violation original = READ;
  private Set<String> obstaclesBefore = Set.of();
  private Set<String> obstaclesAfter = Set.of();
  private List<String> rejected = List.of();

  private static Violation violation(Violation.Kind kind, int second) {
    return new Violation("property", kind, List.of("n1"), second * SECOND, "");
  }

  private void probe(String bug, int node, int second) {
    probes.output(second * SECOND, node, new Output.Probe(bug));
  }

  private Triage.Attribution attribute() {
    return triage().attribute(original, RUN, EVENTS);
  }

  private Triage triage() {
    List<BugFolder> bugs =
        Stream.of("a", "b")
            .map(name ->
                new BugFolder(
                    "s",
                    name,
                    "symptoms: [{finding: stale-read, within: 2s}, {finding: no-recovery}]",
                    true))
            .toList();
    Triage.Replayer replayer =
        (_, fixes) ->
            Optional.ofNullable(replays.get(fixes.startNanos().keySet()))
                .map(found ->
                    new Triage.ProbedRun(
                        found,
                        found.isEmpty() ? obstaclesAfter : obstaclesBefore,
                        EVENTS,
                        probes,
                        rejected));
    return new Triage(bugs, replayer);
  }

  private void assertOnlySimilarTo(String... names) {
    assertThat(attribute())
        .isEqualTo(
            new Triage.Attribution(
                Stream.of(names).map("docs/findings/s/%s.md"::formatted).toList(),
                Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({"1.3.14, true", "1.4.1, false"})
  void findingInAnOldReleaseIsSimilarToItsFixedBug(String version, boolean isSimilar) {
    ClusterPlan cluster =
        new ClusterPlan("jraft", Deployment.SIMULATION, 3, Settings.NONE.with("library", version));

    Triage.Attribution attribution =
        new Triage(List.of(), (_, _) -> Optional.empty())
            .attribute(READ, Experiment.builder(cluster).build(), EVENTS);

    assertThat(attribution.cause()).isEmpty();
    assertThat(attribution.reports().contains("https://github.com/sofastack/sofa-jraft/pull/1109"))
        .isEqualTo(isSimilar);
  }

  @Test
  void conditionAndCureProveTheCause() {
    probe("b", 1, 9);
    replays.put(Set.of("b"), List.of());

    assertThat(attribute().cause()).contains("b");
  }

  @Test
  void timeOfASymptomCountsBackFromTheOnset() {
    original = violation(Violation.Kind.STALE_READ, 10).since(5 * SECOND);
    probe("b", 1, 4);
    replays.put(Set.of(), List.of(original));
    replays.put(Set.of("b"), List.of());

    assertThat(attribute().cause()).contains("b");
  }

  @ParameterizedTest
  @CsvSource({"other, 1, 9", "b, 2, 9", "b, 1, 7", "b, 1, 11"})
  void cureWithoutTheConditionIsNoEvidence(String bug, int node, int second) {
    probe(bug, node, second);
    replays.put(Set.of("b"), List.of());

    assertThat(attribute()).isEqualTo(Triage.Attribution.NONE);
  }

  @ParameterizedTest
  @CsvSource({"STALE_READ, 10", "STALE_READ, 20", "CRASH, 9"})
  void violationThatStaysOrMovesIsNotCured(Violation.Kind kind, int second) {
    probe("b", 1, 9);
    replays.put(Set.of("b"), List.of(violation(kind, second)));

    assertOnlySimilarTo("b");
  }

  @ParameterizedTest
  @CsvSource({
    "STALE_READ, not healed, false",
    "NO_RECOVERY, not healed, true",
    "NO_RECOVERY, load ended, false"
  })
  void inconclusiveReplayCuresOnlyOutageWithTheSameObstacle(
      Violation.Kind kind, String obstacle, boolean isCured) {
    original = violation(kind, 10);
    probe("b", 1, 9);
    replays.put(Set.of(), List.of(original));
    replays.put(Set.of("b"), List.of());
    obstaclesBefore = Set.of("not healed");
    obstaclesAfter = Set.of(obstacle);

    assertThat(attribute().cause().isPresent()).isEqualTo(isCured);
  }

  @Test
  void replayThatDivergesProvesNothing() {
    probe("a", 1, 9);
    replays.put(Set.of(), List.of(violation(Violation.Kind.STALE_READ, 11)));
    replays.put(Set.of("a"), List.of());

    assertOnlySimilarTo("a", "b");
  }

  @ParameterizedTest
  @CsvSource({"n1, true", "n2, false"})
  void replayMayHaveOtherFramesButNotAnotherNode(String node, boolean isAttributed) {
    probe("a", 1, 9);
    probe("a", 2, 9);
    replays.put(
        Set.of(),
        List.of(
            new Violation(
                READ.property(), READ.kind(), List.of(node), READ.timeNanos(), "", "inlined")));
    replays.put(Set.of("a"), List.of());

    assertThat(attribute().cause().isPresent()).isEqualTo(isAttributed);
  }

  @Test
  void bugWhosePatchIsRejectedIsNotRuledOut() {
    rejected = List.of("b");

    assertOnlySimilarTo("b");
  }

  @Test
  void blamesTheSuspectWhoseFixCures() {
    probe("a", 1, 10);
    probe("b", 1, 9);
    replays.put(Set.of("a"), List.of(READ));
    replays.put(Set.of("a", "b"), List.of());

    assertThat(attribute().cause()).contains("b");
  }

  @Test
  void laterKnownBugDoesNotTakeTheBlame() {
    probe("a", 1, 10);
    probe("b", 1, 20);
    replays.put(Set.of("a"), List.of(violation(Violation.Kind.STALE_READ, 20)));
    replays.put(Set.of("a", "b"), List.of());

    assertThat(attribute().cause()).contains("a");
  }

  @ParameterizedTest
  @CsvSource({"CRASH, 1", "STALE_READ, 0"})
  void warnsOfAViolationThatOnlyTheFixUncovers(Violation.Kind kind, int warnings) {
    probe("b", 1, 9);
    replays.put(Set.of("b"), List.of(violation(kind, 20)));
    Triage triage = triage();

    assertThat(triage.attribute(original, RUN, EVENTS).cause()).isEmpty();
    assertThat(triage.warnings()).hasSize(warnings);
  }

  @ParameterizedTest
  @CsvSource({"Read Quorum, 3, true", "Read Quorum, 9, false", "Linearizable Reads, 3, false"})
  void onlyUnchangedViolationWithoutEffectsMayRemain(
      String property, int secondWithFix, boolean isCured) {
    IntFunction<Violation> other =
        second ->
            new Violation(property, Violation.Kind.INVARIANT, List.of("n1"), second * SECOND, "");
    probe("b", 1, 9);
    replays.put(Set.of(), List.of(other.apply(3), READ));
    replays.put(Set.of("b"), List.of(other.apply(secondWithFix)));

    assertThat(attribute().cause().isPresent()).isEqualTo(isCured);
  }
}
