package dev.labrys.checker.run.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.RunHistory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The nodes of these runs report no status.
final class FaultLeakDetectorTest {
  @ParameterizedTest
  @CsvSource({
    "PAUSES_PROCESS, n1, false, true",
    "PAUSES_PROCESS, n2, false, false",
    "PAUSES_PROCESS, n1, true, false",
    "STOPS_PROCESS, n1, false, true",
    "STOPS_PROCESS, n2, false, false",
    "CUTS_LINKS, n1, false, true",
    "CUTS_LINKS, n2, false, false",
    "CUTS_LINKS, n1, true, false",
    "CUTS_LINKS, n, true, true"
  })
  void writesThatN1AcknowledgesShowALeakIfNoOtherNodeCanHaveServedThem(
      FaultEffect effect, String targets, boolean hasGateways, boolean isLeak) {
    RunScript run = new RunScript();
    if (hasGateways) {
      run.record(new Entry.GatewaysUsed());
    }
    List<String> links =
        RunScript.NODES.stream()
            .flatMap(from -> RunScript.NODES.stream().map(to -> from + ">" + to))
            .filter(link -> link.contains(targets))
            .toList();
    run.inject(new FaultDescription("fault", "fault", List.of(targets), links, Set.of(effect), 0));

    assertThat(leaksIfN1Serves(run)).isEqualTo(isLeak);
  }

  @ParameterizedTest
  @CsvSource({"STOPS_PROCESS, false", "PAUSES_PROCESS, true"})
  void aSupervisorExplainsAnswersAfterAKillButNotAfterAPause(FaultEffect effect, boolean isLeak) {
    RunScript run = RunScript.supervised();
    run.inject("n1", effect);

    assertThat(leaksIfN1Serves(run)).isEqualTo(isLeak);
  }

  @ParameterizedTest
  @CsvSource({
    "true, before, true",
    "true, during, false",
    "true, early, true",
    "true, after, true",
    "false, during, true"
  })
  void aCutMayLapseOnceASupervisorHasRestartedANode(
      boolean isSupervised, String restart, boolean isLeak) {
    RunScript run = isSupervised ? RunScript.supervised() : new RunScript();
    restartIf(restart.equals("before"), run);
    List<String> links =
        RunScript.NODES.stream().flatMap(peer -> Stream.of("n1>" + peer, peer + ">n1")).toList();
    run.inject(
        new FaultDescription(
            "cut", "cut", List.of("n1"), links, Set.of(FaultEffect.CUTS_LINKS), 0));
    restartIf(restart.equals("early"), run);
    run.after(60);
    restartIf(restart.equals("during"), run);
    serveThroughN1(run);
    restartIf(restart.equals("after"), run);

    assertThat(new FaultLeakDetector(run.recorder().toRecord()).find().isPresent())
        .isEqualTo(isLeak);
  }

  private static void restartIf(boolean condition, RunScript run) {
    if (condition) {
      run.after(1).down("n2");
      run.after(1).follower("n2", 1);
      run.after(1);
    }
  }

  /// @param spared a link between the two sides that is not cut
  @ParameterizedTest
  @CsvSource({
    "n1 n2, none, false, true",
    "n1 n2 n3, none, false, false",
    "n1 n2, n3>n2, false, false",
    "n1 n2, none, true, false"
  })
  void aMinorityOfSeveralNodesMustNotAcknowledgeWrites(
      String side, String spared, boolean hasGateways, boolean isLeak) {
    RunScript run = new RunScript();
    if (hasGateways) {
      run.record(new Entry.GatewaysUsed());
    }
    List<String> links =
        RunScript.NODES.stream()
            .flatMap(from ->
                RunScript.NODES.stream()
                    .filter(to -> side.contains(from) != side.contains(to))
                    .map(to -> from + ">" + to))
            .filter(link -> !link.equals(spared))
            .toList();
    run.inject(
        new FaultDescription(
            "split", "split", RunScript.NODES, links, Set.of(FaultEffect.CUTS_LINKS), 0));

    assertThat(leaksIfN1Serves(run)).isEqualTo(isLeak);
  }

  private static boolean leaksIfN1Serves(RunScript run) {
    serveThroughN1(run);
    return new FaultLeakDetector(run.recorder().toRecord()).find().isPresent();
  }

  private static void serveThroughN1(RunScript run) {
    for (int write = 0; write < 10; write++) {
      run.after(0.1).beginWrite(1);
      run.clients()
          .complete(
              1, Outcome.ok(Value.nil()), new Value.MapOf(Map.of(RunHistory.NODE, Value.of("n1"))));
    }
  }
}
