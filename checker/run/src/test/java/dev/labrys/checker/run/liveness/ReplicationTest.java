package dev.labrys.checker.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Setup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplicationTest {
  private final RunScript run =
      new RunScript(RunScript.setup(List.of("n1", "n2"), "register", true, Map.of()));

  private static NodeStatus status(boolean isLeader, long term, long committed, long applied) {
    return new NodeStatus(isLeader, term, new NodeStatus.Log(committed, 9, 0, applied, 1));
  }

  private void poll(double seconds, NodeStatus first, NodeStatus second) {
    for (int i = 0; i < seconds * 10; i++) {
      run.after(0.1).status("n1", first);
      run.status("n2", second);
    }
  }

  private void pollLaggingFollower(double seconds) {
    poll(seconds, status(true, 1, 9, 9), status(false, 1, 9, 3));
  }

  private List<String> reasons(String checker) {
    run.phase(Entry.Phase.FINAL_READS);
    run.finish();
    return run.results(checker).stream().map(CheckResult::reason).toList();
  }

  @Test
  void acceptsFollowerThatCatchesUp() {
    run.phase(Entry.Phase.QUIET);
    pollLaggingFollower(4);
    poll(4, status(true, 1, 9, 9), status(false, 1, 9, 9));

    assertThat(reasons("replicas")).isEmpty();
  }

  @Test
  void reportsFollowerThatDoesNotApply() {
    run.phase(Entry.Phase.QUIET);
    pollLaggingFollower(6);

    assertThat(reasons("replicas"))
        .singleElement()
        .asString()
        .contains("lagging node", "n2 has only applied up to entry 3");
  }

  @ParameterizedTest
  @CsvSource({"1, current term are not committed", "2, missing no-op"})
  void reportsLeaderThatDoesNotCommit(long term, String reason) {
    run.phase(Entry.Phase.QUIET);
    poll(6, status(true, term, 3, 3), status(false, term, 3, 3));

    assertThat(reasons("replicas"))
        .singleElement()
        .asString()
        .contains("leader without commit", reason);
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void reportsUnresponsiveNodeOnlyInSimulation(boolean isSimulated, int violations) {
    Setup base = RunScript.setup(List.of("n1", "n2"), "register", true, Map.of());
    RunScript silent =
        new RunScript(
            new Setup(
                base.nodes(),
                base.checks(),
                isSimulated ? List.of(Guarantee.values()) : List.of(),
                base.recoveryNanos(),
                base.electionNanos(),
                base.faultSource(),
                Map.of(),
                true,
                List.of(),
                false));
    silent.status("n2", status(false, 1, 9, 9));
    silent.record(new Entry.Polled("n2", NodeState.RUNNING, Optional.empty()));
    silent.phase(Entry.Phase.QUIET);
    for (int i = 0; i < 60; i++) {
      silent.after(0.1).status("n1", status(true, 1, 9, 9));
    }
    silent.phase(Entry.Phase.FINAL_READS);
    silent.finish();

    assertThat(silent.results("replicas"))
        .hasSize(violations)
        .allMatch(result -> result.reason().contains("unresponsive node: n2"));
  }

  @Test
  void restartsBoundAfterGapInObservations() {
    run.phase(Entry.Phase.QUIET);
    pollLaggingFollower(4);
    run.after(1);
    pollLaggingFollower(4);

    assertThat(reasons("replicas")).isEmpty();
  }

  @Test
  void ignoresLagOnStalledHost() {
    run.phase(Entry.Phase.QUIET);
    pollLaggingFollower(6);
    run.stall(2, 2);

    assertThat(reasons("replicas")).isEmpty();
  }

  @Test
  void ignoresLagDuringPermanentFault() {
    run.inject("n2", FaultEffect.MAY_DEPOSE_LEADER);
    run.phase(Entry.Phase.QUIET);
    pollLaggingFollower(6);

    assertThat(reasons("replicas")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "3, 0"})
  void reportsLagInIdlePeriodUnlessHostStalled(double stallSeconds, int violations) {
    long first = run.inject("n1", FaultEffect.CUTS_OFF_CLIENTS);
    run.inject("n2", FaultEffect.CUTS_OFF_CLIENTS);
    pollLaggingFollower(7);
    run.stall(2, stallSeconds);
    run.heal(first);

    assertThat(reasons("replicas"))
        .hasSize(violations)
        .allMatch(reason -> reason.contains("only clients were cut off"));
  }

  @ParameterizedTest
  @CsvSource({
    "0, no leader: no healthy node leads term 1",
    "1, election livelock: terms grew from 1 to 7"
  })
  void explainsOutageWithoutLeader(int termsPerSecond, String diagnosis) {
    run.write();
    run.after(0.1).phase(Entry.Phase.QUIET);
    run.beginWrite(2);
    for (long second = 0; second < 7; second++) {
      NodeStatus follower = status(false, 1 + second * termsPerSecond, 9, 9);
      poll(1, follower, follower);
    }

    assertThat(reasons("recovery"))
        .singleElement()
        .asString()
        .contains("no write succeeded", diagnosis);
  }

  @Test
  void reportsLagWhileAnotherNodeStaysDown() {
    RunScript five = RunScript.simulated(true);
    five.inject("n3", FaultEffect.STOPS_PROCESS);
    five.phase(Entry.Phase.QUIET);

    assertThat(pollSimulated(five, _ -> 3))
        .singleElement()
        .asString()
        .contains("n2 has only applied up to entry 3");
  }

  @ParameterizedTest
  @CsvSource({"MAKES_LEARNER, 1", "CHANGES_MEMBERSHIP, 0"})
  void requiresALearnerToCatchUpButNotARemovedNode(FaultEffect effect, int violations) {
    run.inject("n2", effect);
    run.phase(Entry.Phase.QUIET);
    pollLaggingFollower(6);

    assertThat(reasons("replicas")).hasSize(violations);
  }

  @Test
  void ignoresNodeThatReturnsAfterQuietPeriod() {
    long fault = run.inject("n2", FaultEffect.STOPS_PROCESS);
    run.phase(Entry.Phase.QUIET);
    for (int i = 0; i < 60; i++) {
      run.after(0.1).status("n1", status(true, 1, 9, 9));
    }
    run.heal(fault);
    pollLaggingFollower(0.2);

    assertThat(reasons("replicas")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1000, 1", "20, 0"})
  void reportsFollowerThatStopsAfterCatchingUpButNotOneThatIsSlow(
      int pollsPerEntry, int violations) {
    RunScript five = RunScript.simulated(true);
    five.phase(Entry.Phase.QUIET);

    assertThat(pollSimulated(five, poll -> 9 + poll / pollsPerEntry)).hasSize(violations);
  }

  /// Polls a leader that keeps applying entries from 9 on, and a follower, for six seconds.
  private static List<String> pollSimulated(RunScript run, IntUnaryOperator followerApplied) {
    for (int poll = 0; poll < 60; poll++) {
      run.after(0.1).status("n1", status(true, 1, 9L + poll, 9L + poll));
      run.status("n2", status(false, 1, 9L + poll, followerApplied.applyAsInt(poll)));
    }
    run.phase(Entry.Phase.FINAL_READS);
    run.finish();
    return run.results("replicas").stream().map(CheckResult::reason).toList();
  }
}
