package dev.labrys.checker.run.raft;

import static dev.labrys.history.record.FaultEffect.CORRUPTS_DATA;
import static dev.labrys.history.record.FaultEffect.LOSES_DURABLE_DATA;
import static dev.labrys.history.record.FaultEffect.STOPS_PROCESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.RunScript;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Tolerance;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class PolledStatusCheckTest {
  private final RunScript run = new RunScript();

  private List<String> violations() {
    return PolledStatusCheck.check(run.events())
        .flatMap(CheckResult::violation)
        .map(Violation::evidence)
        .stream()
        .toList();
  }

  /// Lets n1 report a term for long enough to have persisted it.
  private void persists(long term) {
    run.after(1).follower("n1", term);
    run.after(3).follower("n1", term);
  }

  @Test
  void rejectsTwoLeadersOfOneTerm() {
    run.at(1).leader("n1", 4);
    run.at(2).leader("n3", 4);

    assertThat(violations()).containsExactly("n1 and n3 both led term 4");
  }

  @Test
  void leadersWithoutTermsAreCountedButNotCompared() {
    run.at(1).leader("n1", NodeStatus.NO_TERM);
    run.at(2).leader("n3", NodeStatus.NO_TERM);
    run.at(3).follower("n1", NodeStatus.NO_TERM);

    assertThat(violations()).isEmpty();
    assertThat(Coverage.of(run.events()).leaderChanges()).isEqualTo(1);
  }

  @Test
  void usesNamesOfExistingCluster() {
    RunScript named =
        new RunScript(RunScript.setup(List.of("etcd-0", "etcd-1"), "register", true, Map.of()));
    named.leader("etcd-0", 4);
    named.leader("etcd-1", 4);

    assertThat(named.result("invariant").reason()).contains("etcd-0 and etcd-1 both led");
  }

  @Test
  void acceptsLeadersOfDifferentTerms() {
    run.leader("n1", 4);
    run.leader("n3", 5);
    run.leader("n1", 6);
    run.leader("n1", 6);

    assertThat(violations()).isEmpty();
  }

  @Test
  void excusesSecondLeaderAfterAnyNodeLostItsVote() {
    run.at(1).leader("n1", 4);
    run.at(2).heal(run.inject("n2", STOPS_PROCESS, LOSES_DURABLE_DATA));
    run.at(4).leader("n3", 4);

    assertThat(violations()).isEmpty();
    assertThat(run.result("excused").reason())
        .contains("fault:target=n2", "Election Safety", "no invariants were checked after that");
  }

  @Test
  void doesNotExcuseOtherNodesForDetectableDamage() {
    run.at(1).leader("n1", 4);
    run.at(2).heal(run.inject("n2", STOPS_PROCESS, CORRUPTS_DATA));
    run.at(4).leader("n3", 4);

    assertThat(violations()).hasSize(1);
  }

  @Test
  void rejectsDecreasingTerm() {
    run.at(1).follower("n1", 7);
    run.at(2).follower("n2", 5);
    run.at(3).follower("n1", 6);

    assertThat(violations()).containsExactly("n1 went from term 7 back to term 6");
  }

  @Test
  void rejectsTermThatIsLostInRestart() {
    persists(7);
    run.heal(run.inject("n1", STOPS_PROCESS));
    run.after(1).follower("n1", 1);

    assertThat(violations()).containsExactly("n1 went from term 7 back to term 1");
  }

  @Test
  void acceptsLossOfTermThatWasReportedOnlyBriefly() {
    persists(6);
    run.after(1).follower("n1", 7);
    run.after(1).down("n1");
    run.after(1).follower("n1", 6);

    assertThat(violations()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"LOSES_DURABLE_DATA", "CORRUPTS_DATA", "FAILS_WRITES", "DELAYS_WRITES"})
  void acceptsLossOfTermThatDiskDidNotKeep(FaultEffect effect) {
    persists(7);
    run.heal(run.inject("n1", effect));
    run.after(1).down("n1");
    run.after(1).follower("n1", 1);

    assertThat(violations()).isEmpty();
  }

  @Test
  void acceptsEmptyRejoinAfterLateRemoval() {
    persists(7);
    long removal = run.inject("n1", FaultEffect.CHANGES_MEMBERSHIP);
    run.after(1).follower("n1", 1);
    run.change(removal, FaultPhase.MISSED, "");
    run.change(removal, FaultPhase.HEALED, "");

    assertThat(violations()).isEmpty();
  }

  @Test
  void rejectsDecreasingCommitIndex() {
    run.at(1).status("n1", new NodeStatus(false, 2, 120));
    run.at(2).status("n1", new NodeStatus(false, 2, 80));

    assertThat(violations()).containsExactly("the commit index of n1 went from 120 back to 80");
  }

  @Test
  void acceptsLowerCommitIndexAfterRestart() {
    run.at(1).status("n1", new NodeStatus(false, 2, 120));
    run.at(5).heal(run.inject("n1", STOPS_PROCESS));
    run.at(7).status("n1", new NodeStatus(false, 2, 0));

    assertThat(violations()).isEmpty();
  }

  @Test
  void rejectsDifferentHashesAtSameIndex() {
    NodeStatus.Log log = new NodeStatus.Log(9, 9, 0, 9, 1);
    run.status("n1", new NodeStatus(false, 1, log, OptionalLong.of(1)));
    run.status("n2", new NodeStatus(false, 1, log, OptionalLong.of(2)));

    assertThat(violations())
        .containsExactly("the state machines of n2 and n1 differ after entry 9");
  }

  @ParameterizedTest
  @CsvSource({"true, n1, 1", "true, n2, 1", "false, n1, 0", "false, n2, 0", "false, n3, 1"})
  void toleratedCorruptionDoesNotExcuseDifferentState(
      boolean isTolerated, String damaged, int violations) {
    RunScript script = isTolerated ? RunScript.promising(Tolerance.CORRUPT_FILES) : run;
    NodeStatus.Log log = new NodeStatus.Log(9, -1, -1, 9, -1);
    script.heal(script.inject(damaged, STOPS_PROCESS, CORRUPTS_DATA));
    script.at(1).status("n1", new NodeStatus(true, 1, log, OptionalLong.of(1)));
    script.at(2).status("n2", new NodeStatus(false, 1, log, OptionalLong.of(2)));

    assertThat(script.results("invariant")).hasSize(violations);
  }

  @ParameterizedTest
  @CsvSource({
    "n1, STOPPED, 101, true",
    "n2, STOPPED, 101, false",
    "n1, PAUSED, 101, false",
    "n1, STOPPED, 1, false"
  })
  void onlyRecentStopOfSameNodeExplainsLowerCommitIndex(
      String node, NodeState state, int seconds, boolean isExplained) {
    RunScript script = new RunScript();
    for (int second = 0; second <= 101; second++) {
      script.at(second).status("n1", new NodeStatus(false, 1, second));
      if (second == seconds) {
        script.record(new Entry.ProcessChanged(node, state));
      }
    }
    script.after(1).status("n1", new NodeStatus(false, 1, 5));

    assertThat(PolledStatusCheck.check(script.events()).isEmpty()).isEqualTo(isExplained);
  }
}
