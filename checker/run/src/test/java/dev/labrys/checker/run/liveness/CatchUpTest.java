package dev.labrys.checker.run.liveness;

import static dev.labrys.checker.run.RunScript.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.RunHistory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The other nodes have received 20 MB, which n5 lacks. Its link carries 1 MB per second, so its
/// budget lasts for 40 seconds. The bound is five seconds.
final class CatchUpTest {
  private static final long MEGABYTE = 1_000_000;
  private static final LongUnaryOperator CURRENT = index -> index;
  private static final LongUnaryOperator STUCK = _ -> 0;
  private static final LongUnaryOperator NO_INDEX = _ -> -1;

  private final RunScript run = new RunScript();
  private final SortedMap<String, Long> received = new TreeMap<>();

  private List<String> receivers = List.of("n5");

  /// The nodes whose clients are not served.
  private Set<String> failing = Set.of();

  @BeforeEach
  void start() {
    RunScript.NODES.forEach(node -> received.put(node, node.equals("n5") ? 0 : 20 * MEGABYTE));
    run.record(new Entry.TrafficCounted(new TreeMap<>(received)));
    run.record(new Entry.LoadLimited(MEGABYTE / 10));
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void followerThatIsReceivingItsDataIsNotStuck(boolean isLimitKnown) {
    if (isLimitKnown) {
      limit(MEGABYTE);
    }
    failing = Set.of("n5");
    until(25, MEGABYTE, STUCK);
    failing = Set.of();
    until(30, 0, CURRENT);

    verdict(Status.VALID);
  }

  @Test
  void requestsThatReachAStuckLeaderAreNoTransfer() {
    List.of("n1", "n2").forEach(node -> run.inject(node, FaultEffect.STOPS_PROCESS));
    receivers = List.of("n3");
    until(1, MEGABYTE, CURRENT);
    failing = Set.copyOf(RunScript.NODES);
    until(12, MEGABYTE, CURRENT);
    failing = Set.of();
    until(15, MEGABYTE, CURRENT);

    assertThat(verdict(Status.INVALID)).contains("no write succeeded");
  }

  @Test
  void twoFollowersMayCatchUpTogether() {
    receivers = List.of("n4", "n5");
    until(25, MEGABYTE, STUCK);
    until(30, 0, CURRENT);

    verdict(Status.VALID);
  }

  @Test
  void nodeThatWasDownAllTheTimeDoesNotSetTheBudget() {
    List.of("n1", "n2").forEach(node -> run.inject(node, FaultEffect.STOPS_PROCESS));
    List.of("n1", "n2").forEach(node -> received.put(node, 0L));
    until(25, MEGABYTE, index -> index / 2);
    until(30, 0, CURRENT);

    verdict(Status.VALID);
  }

  @Test
  void followerThatReceivesNothingIsStuck() {
    limit(MEGABYTE);
    until(10, 0, STUCK);

    assertThat(verdict(Status.INVALID)).contains("n5 made no progress");
  }

  @Test
  void transferThatKeepsStartingAgainExceedsItsBudget() {
    limit(MEGABYTE);
    until(50, MEGABYTE, index -> index / 2);
    until(55, 0, CURRENT);

    assertThat(verdict(Status.INVALID))
        .contains(
            "n5 did not catch up between 41.00 s and 46.00 s",
            "has received 46.0 MB",
            "but the limit on bandwidth");
  }

  @Test
  void followerThatIsStillWithinItsBudgetLeavesTheQuestionOpen() {
    limit(MEGABYTE);
    until(30, MEGABYTE, index -> index / 2);

    assertThat(verdict(Status.INCONCLUSIVE)).contains("n5 did not catch up by 30.00 s");
  }

  @Test
  void interruptedTransferGetsANewBudget() {
    limit(MEGABYTE);
    until(9, 4 * MEGABYTE, STUCK);
    run.heal(run.inject("n5", FaultEffect.STOPS_PROCESS));
    until(35, MEGABYTE, STUCK);
    until(40, 0, CURRENT);

    verdict(Status.VALID);
  }

  @Test
  void followerWithoutAnIndexMustBeNeededToShowThatItHasCaughtUp() {
    limit(MEGABYTE);
    until(20, MEGABYTE, NO_INDEX);
    until(30, 0, NO_INDEX);

    assertThat(verdict(Status.VACUOUS)).contains("n5 reports no index");
  }

  @ParameterizedTest
  @CsvSource({"30, INCONCLUSIVE", "55, INVALID"})
  void majorityThatNeedsAFollowerWaitsOnlyForItsBudget(int seconds, Status expected) {
    limit(MEGABYTE);
    until(1, MEGABYTE, NO_INDEX);
    List.of("n1", "n2").forEach(node -> run.inject(node, FaultEffect.STOPS_PROCESS));
    failing = Set.copyOf(RunScript.NODES);
    until(seconds, MEGABYTE, NO_INDEX);

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({"n1 n2, VALID", "n1, INVALID"})
  void transferExcusesAnOutageOnlyIfTheMajorityNeedsThatNode(String killed, Status expected) {
    limit(MEGABYTE);
    until(1, MEGABYTE, NO_INDEX);
    List.of(killed.split(" ")).forEach(node -> run.inject(node, FaultEffect.STOPS_PROCESS));
    failing = Set.copyOf(RunScript.NODES);
    until(15, MEGABYTE, NO_INDEX);
    failing = Set.of();
    until(22, 0, NO_INDEX);

    verdict(expected);
  }

  @Test
  void linkThatIsTooSlowForTheLoadIsNotJudged() {
    long fault = limit(MEGABYTE / 10);
    until(20, 0, STUCK);
    run.heal(fault);
    until(30, 0, CURRENT);

    assertThat(verdict(Status.VALID)).startsWith("judged 10.00 s of 30.00 s");
  }

  private long limit(long bytesPerSecond) {
    List<String> links = List.of("n1>n5", "n2>n5", "n3>n5", "n4>n5");
    return run.inject(
        new FaultDescription(
            "bandwidth", "bandwidth", List.of("n5"), links, Set.of(), 0, 0, bytesPerSecond));
  }

  /// Plays the time until `second`, in which n3 leads.
  ///
  /// @param applied the index of n5, given that of the leader
  private void until(int second, long bytesPerSecond, LongUnaryOperator applied) {
    while (run.nanos() < second * SECOND) {
      run.after(0.5);
      receivers.forEach(node -> received.merge(node, bytesPerSecond / 2, Long::sum));
      if (run.nanos() % SECOND == 0) {
        run.record(new Entry.TrafficCounted(new TreeMap<>(received)));
      }
      long index = 1_000 + run.nanos() / (SECOND / 100);
      run.status("n3", new NodeStatus(true, 1, index));
      run.status("n5", new NodeStatus(false, 1, applied.applyAsLong(index)));
      List.of("n3", "n5").forEach(this::write);
    }
  }

  private void write(String node) {
    Value.MapOf route = new Value.MapOf(Map.of(RunHistory.NODE, Value.of(node)));
    run.clients().invoke(1, "write", Value.of(0), Value.nil(), route);
    run.clients()
        .complete(1, failing.contains(node) ? Outcome.failed() : Outcome.ok(Value.nil()), route);
  }

  private String verdict(Status expected) {
    run.phase(Entry.Phase.QUIET);
    run.finish();
    CheckResult result = LivenessCheck.check(run.recorder().toRecord()).getFirst();
    assertThat(result.status()).as(result.reason()).isEqualTo(expected);
    return result.reason();
  }
}
