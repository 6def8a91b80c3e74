package dev.labrys.checker.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FailureReason;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Request;
import dev.labrys.history.record.Resource;
import dev.labrys.history.record.RunHistory;
import dev.labrys.history.record.Tolerance;
import dev.labrys.sdk.node.Feature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The bound is five seconds. Each test begins after a second of service.
final class LivenessCheckTest {
  private RunScript run = new RunScript();

  @BeforeEach
  void start() {
    run.phase(Entry.Phase.LOAD);
    until(1, this::serve);
  }

  @Test
  void saysHowMuchWasJudged() {
    long kill = run.inject("n5", FaultEffect.STOPS_PROCESS);
    until(5, this::refuse);
    until(8, this::serve);
    run.heal(kill);
    until(14, this::serve);

    assertThat(verdict(Status.VALID))
        .startsWith("judged 13.00 s of 14.00 s, 7.00 s of it with a minority away");
  }

  @Test
  void saysThatADeposedLeaderGoesUnnoticedWithoutMessages() {
    run = RunScript.promising(Tolerance.PARTIAL_PARTITIONS);
    until(6, this::serve);
    long cut =
        run.inject(
            new FaultDescription(
                "cut",
                "cut",
                List.of("n1", "n2"),
                List.of("n1>n2", "n2>n1"),
                Set.of(FaultEffect.CUTS_LINKS),
                0));
    until(13, this::serve);
    run.heal(cut);
    until(14, this::serve);
    run.phase(Entry.Phase.QUIET);
    run.finish();
    assertThat(LivenessCheck.check(run.recorder().toRecord()))
        .extracting(CheckResult::label)
        .containsExactly("valid", "unchecked");

    run.record(new Entry.FeatureReported(Feature.MESSAGES));
    verdict(Status.VALID);
  }

  @ParameterizedTest
  @CsvSource({"n1, false, VACUOUS", "n1, true, VACUOUS", "n2, false, VALID"})
  void needsAClientAtTheNodesThatRemain(String away, boolean toleratesIdling, Status expected) {
    if (toleratesIdling) {
      run = RunScript.promising(Tolerance.IDLE_PERIODS);
      start();
    }
    run.record(new Entry.MinorityLossPlanned());
    run.record(new Entry.NodesWithoutClients(List.of("n2", "n3", "n4", "n5")));
    long kill = run.inject(away, FaultEffect.STOPS_PROCESS);
    until(8, away.equals("n1") ? this::refuse : this::serve);
    run.heal(kill);
    until(14, this::serve);

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({"STOPS_PROCESS, VACUOUS", "PAUSES_PROCESS, VALID"})
  void aNodeThatASupervisorRestartsIsNotAway(FaultEffect effect, Status expected) {
    run = RunScript.supervised();
    start();
    run.record(new Entry.MinorityLossPlanned());
    long fault = run.inject("n5", effect);
    until(8, this::serve);
    run.heal(fault);
    until(14, this::serve);

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({"14, true", "4, false"})
  void seesARequestThatHangsUntilTheNextFault(int seconds, boolean isOutage) {
    until(7, this::serve);
    run.beginWrite(1);
    run.after(seconds).heal(run.inject("n5", FaultEffect.STOPS_PROCESS));
    run.after(2).clients().ok(1, Value.nil());
    until(30, this::serve);

    assertThat(result().isAnomaly()).isEqualTo(isOutage);
  }

  @Test
  void excusesAHungRequestIfItsKeyIsServedMeanwhile() {
    run.clients()
        .invoke(
            2,
            "write",
            Value.of(0),
            Value.nil(),
            new Value.MapOf(Map.of(RunHistory.NODE, Value.of("n1"))));
    until(8, this::serve);
    run.heal(run.inject("n5", FaultEffect.STOPS_PROCESS));
    run.after(0.1).clients().complete(2, Outcome.unknown(), new Value.MapOf(Map.of()));
    until(20, this::serve);

    verdict(Status.VALID);
  }

  @ParameterizedTest
  @CsvSource({"true, VALID", "false, INVALID"})
  void modelWithItsOwnCheckMayRefuseAKeyButMustAnswer(boolean isRefused, Status expected) {
    run = RunScript.checkedBy(Map.of("stream", _ -> {}));
    start();
    until(
        10,
        () -> {
          serve();
          request("write", "n1", 7, isRefused ? Outcome.failed() : Outcome.unknown(), Map.of());
        });

    verdict(expected);
  }

  @Test
  void saysThatNothingWasJudgedIfStallsLeaveLessThanTheBound() {
    run.stall(1, 12);
    until(14, this::serve);

    assertThat(verdict(Status.VALID)).startsWith("no period with a healthy majority lasted");
  }

  @Test
  void doesNotCountStallsAsJudged() {
    run.stall(2, 3);
    until(14, this::serve);

    assertThat(verdict(Status.VALID)).startsWith("judged 11.00 s of 14.00 s");
  }

  @Test
  void doesNotCallARunWithoutALongWindowValid() {
    assertThat(result().label()).isEqualTo("unchecked");
  }

  @Test
  void reportsAnOutageThatEndsWhenAMinorityReturns() {
    long kill = run.inject("n5", FaultEffect.STOPS_PROCESS);
    until(8, this::refuse);
    run.heal(kill);
    until(9, this::refuse);
    until(20, this::serve);

    assertThat(verdict(Status.INVALID))
        .contains(
            "no write succeeded between 1.00 s and 6.00 s, while n1, n2, n3 and n4 were healthy",
            "recovered only at 9.00 s, after the next fault had begun or ended");
  }

  @ParameterizedTest
  @CsvSource({"8, recovered by itself at 8.00 s", "20, had not recovered"})
  void tellsASlowRecoveryFromADeadlock(int end, String text) {
    until(end, this::refuse);
    until(20, this::serve);

    assertThat(verdict(Status.INVALID)).contains(text);
  }

  @ParameterizedTest
  @CsvSource({
    "write, n2, 0, no write by a client of n2",
    "read, n2, 0, no read by a client of n2",
    "write, n1, 7, no write of key 7 of register by a client of n1"
  })
  void reportsANodeOrKeyThatStarves(String function, String node, int key, String text) {
    until(
        9,
        () -> {
          serve();
          request(function, node, key, Outcome.failed(), Map.of());
        });

    assertThat(verdict(Status.INVALID)).contains(text);
  }

  @Test
  void aNodeMayRedirectButNotTheWholeCluster() {
    Runnable redirect =
        () ->
            request(
                "write",
                "n2",
                0,
                Outcome.failed(),
                Map.of(RunHistory.REASON, Value.of(FailureReason.REDIRECTED.name())));
    until(
        9,
        () -> {
          serve();
          redirect.run();
        });
    until(16, redirect);

    assertThat(verdict(Status.INVALID)).contains("no write succeeded between 8.90 s");
  }

  @ParameterizedTest
  @CsvSource({"n5, n5, VALID", "n2, n5, VALID", "n2, n2, INVALID"})
  void excusesOnlyRequestsThatLeftTheCore(String assigned, String last, Status expected) {
    run.inject("n5", FaultEffect.STOPS_PROCESS);
    until(
        9,
        () -> {
          serve();
          request("write", assigned, 0, Outcome.failed(), Map.of(RunHistory.NODE, Value.of(last)));
        });

    verdict(expected);
  }

  @Test
  void sporadicFailuresAreUndecided() {
    refuse();
    run.at(9);
    until(10, this::refuse);
    until(11, this::serve);

    assertThat(verdict(Status.INCONCLUSIVE)).contains("too few attempts");
  }

  @Test
  void requestsThatWereLostTogetherDoNotProveAnOutage() {
    IntStream.range(10, 20).forEach(run::beginWrite);
    run.at(9);
    IntStream.range(10, 20)
        .forEach(process ->
            run.clients().complete(process, Outcome.unknown(), new Value.MapOf(Map.of())));
    until(10, this::serve);

    verdict(Status.INCONCLUSIVE);
  }

  @Test
  void aPlannedLossOfAMinorityMustHappen() {
    run.record(new Entry.MinorityLossPlanned());
    until(9, this::serve);

    verdict(Status.VACUOUS);
  }

  @Test
  void theLastWindowNeedsASuccessHoweverShortItIs() {
    run.heal(run.inject("n5", FaultEffect.STOPS_PROCESS));
    until(2, this::refuse);

    verdict(Status.VACUOUS);
  }

  @ParameterizedTest
  @CsvSource({"8, 20, VALID", "8, 8, INCONCLUSIVE", "10, 20, INVALID"})
  void subtractsHostStalls(int recovery, int end, Status expected) {
    run.stall(2, 3);
    until(recovery, this::refuse);
    until(end, this::serve);

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 3, INVALID",
    "true, 20, INCONCLUSIVE",
    "false, 3, INVALID",
    "false, 20, INCONCLUSIVE"
  })
  void unusableRepliesExplainAnOutageOnlyWhileTheyLast(boolean isLate, int end, Status expected) {
    until(
        end,
        () -> {
          refuse();
          if (isLate) {
            run.record(new Entry.SucceededLate("n1"));
          } else {
            run.writeWithMalformedReply((int) (run.nanos() / 1_000_000), false);
          }
        });
    until(20, this::refuse);

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({"0, INVALID", "1, INCONCLUSIVE", "100, VALID"})
  void aFollowerMustKeepUpWhoeverLeads(int entriesPerSecond, Status expected) {
    until(
        12,
        () -> {
          serve();
          long second = run.nanos() / RunScript.SECOND;
          run.status("n1", new NodeStatus(true, second / 3, 100 * second));
          run.status("n2", new NodeStatus(false, 1, entriesPerSecond * second));
        });

    verdict(expected);
  }

  @Test
  void aRunningNodeMustKeepReportingItsStatus() {
    run.follower("n2", 1);
    until(
        9,
        () -> {
          serve();
          run.record(new Entry.Polled("n2", NodeState.RUNNING, Optional.empty()));
        });

    assertThat(verdict(Status.INVALID)).contains("stuck replica: n2 made no progress");
  }

  @ParameterizedTest
  @CsvSource({"IDLE_PERIODS, INVALID", "DOWNGRADES, VALID"})
  void theLeadersLogIsOwedWithoutClientsOnlyByPromise(Tolerance promise, Status expected) {
    run = RunScript.promising(promise);
    start();
    long cut =
        run.inject(
            new FaultDescription(
                "cut",
                "cut",
                List.of("n1"),
                List.of("clients>n1"),
                Set.of(FaultEffect.CUTS_OFF_CLIENTS),
                0));
    until(9, () -> run.status("n1", new NodeStatus(true, 2, new NodeStatus.Log(7, 8, 0, 7, 1))));
    run.heal(cut);
    until(10, this::serve);

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({"1, INVALID", "3, VALID"})
  void aLeaderMustLast(int seconds, Status expected) {
    until(
        30,
        () -> {
          serve();
          run.leader("n1", run.nanos() / RunScript.SECOND / seconds);
        });

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({"false, INVALID", "true, VALID"})
  void aMembershipChangeIsExcusedByAnotherFaultButNotByItself(
      boolean hasOtherFault, Status expected) {
    run.begin(
        new FaultDescription(
            "remove",
            "remove",
            List.of("n4"),
            List.of(),
            Set.of(FaultEffect.CHANGES_MEMBERSHIP),
            0));
    if (hasOtherFault) {
      run.inject("n5", FaultEffect.STOPS_PROCESS);
    }
    until(
        9,
        () -> {
          serve();
          run.record(
              new Entry.AdminRequest(
                  Entry.AdminOperation.MEMBERSHIP_CHANGE,
                  List.of("n1"),
                  run.nanos(),
                  Optional.of("busy")));
        });

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({"9, INVALID", "3, VALID"})
  void aTransferThatIsRefusedDoesNotExcuseItself(int acceptedSecond, Status expected) {
    FaultDescription transfer =
        new FaultDescription(
            "transfer",
            "transfer",
            List.of("n2"),
            List.of(),
            Set.of(FaultEffect.TRANSFERS_LEADERSHIP),
            0);
    until(
        9,
        () -> {
          serve();
          Optional<String> error =
              Optional.of("busy").filter(_ -> run.nanos() < acceptedSecond * RunScript.SECOND);
          error.ifPresent(reason -> run.change(run.begin(transfer), FaultPhase.MISSED, reason));
          run.record(
              new Entry.AdminRequest(
                  Entry.AdminOperation.LEADERSHIP_TRANSFER, List.of("n2"), run.nanos(), error));
        });

    verdict(expected);
  }

  @Test
  void aCompareAndSetThatDoesNotMatchIsNoWrite() {
    until(
        9,
        () -> {
          request("read", "n1", 0, Outcome.ok(Value.nil()), Map.of());
          request("write", "n1", 0, Outcome.failed(), Map.of());
          request("cas", "n1", 0, Outcome.ok(Value.of(false)), Map.of());
        });

    assertThat(verdict(Status.INVALID)).contains("no write succeeded");
  }

  @ParameterizedTest
  @CsvSource({"write, INVALID", "cas, VALID"})
  void aCompareAndSetThatDoesNotMatchMakesUpOnlyForItsLike(String failing, Status expected) {
    until(
        9,
        () -> {
          serve();
          request(failing, "n1", 7, Outcome.failed(), Map.of());
          request("cas", "n1", 7, Outcome.failed(), Map.of());
          request("cas", "n1", 7, Outcome.ok(Value.of(false)), Map.of());
        });

    verdict(expected);
  }

  @Test
  void aCompareAndSetThatDoesNotMatchEndsItsRetries() {
    run.after(1);
    request("cas", "n1", 7, Outcome.failed(), Map.of());
    assertThat(retried()).isNotEmpty();

    request("cas", "n1", 7, Outcome.ok(Value.of(false)), Map.of());
    assertThat(retried()).isEmpty();
  }

  private Map<Obligation, Request> retried() {
    return watch().failing(run.nanos());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOutageIsCertainOnlyForAKindOfRequestThatHasSucceeded(boolean hasWritten) {
    run = new RunScript();
    run.phase(Entry.Phase.LOAD);
    until(
        1,
        () ->
            request(
                "write",
                "n1",
                0,
                hasWritten ? Outcome.ok(Value.nil()) : Outcome.failed(),
                Map.of()));
    until(
        9,
        () -> {
          request("read", "n1", 0, Outcome.ok(Value.nil()), Map.of());
          request("write", "n1", 0, Outcome.failed(), Map.of());
        });
    run.finish();

    assertThat(watch().violation().isPresent()).isEqualTo(hasWritten);
  }

  private LivenessWatch watch() {
    LivenessWatch watch = new LivenessWatch(run.events());
    run.events().all().forEach(watch::accept);
    run.recorder().toRecord().history().requests().forEach(watch::accept);
    watch.update(run.nanos());
    return watch;
  }

  @Test
  void otherRunsDoNotMakeUpForAReplicaThatMayHaveBeenStuck() {
    run.follower("n2", 1);
    run.record(new Entry.Polled("n2", NodeState.RUNNING, Optional.empty()));
    until(9, this::serve);
    run.record(new Entry.Polled("n2", NodeState.RUNNING, Optional.empty()));
    until(10, this::serve);

    assertThat(result().isAnomaly()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1000, 1", "100, 0"})
  void remarksOnGrowthUnlessItLevelsOff(long limit, int remarks) {
    until(20, () -> useDescriptors(7, Math.min(limit, 20 * run.nanos() / RunScript.SECOND)));

    assertThat(DegradationTrend.of(run.recorder().toRecord())).hasSize(remarks);
  }

  @ParameterizedTest
  @CsvSource({"400, 0", "100, 1"})
  void measuresGrowthAfterARestartAgainstTheFirstProcess(long beforeRestart, int remarks) {
    until(5, () -> useDescriptors(7, beforeRestart));
    until(25, () -> useDescriptors(8, 20 * (run.nanos() / RunScript.SECOND - 4)));

    assertThat(DegradationTrend.of(run.recorder().toRecord())).hasSize(remarks);
  }

  @ParameterizedTest
  @CsvSource({"30, 0", "300, 1"})
  void memoryGrowsOnlyAfterTheWarmUp(int seconds, int remarks) {
    until(
        seconds,
        () ->
            run.record(
                new Entry.ResourcesUsed(
                    "n1", 7, new TreeMap<>(Map.of(Resource.MEMORY, run.nanos() / 100)))));

    assertThat(DegradationTrend.of(run.recorder().toRecord())).hasSize(remarks);
  }

  @ParameterizedTest
  @CsvSource({"true, INVALID", "false, VALID"})
  void replicaMustKeepReportingItsIndexIfFollowersHaveOne(
      boolean followersHaveOne, Status expected) {
    run.status("n2", new NodeStatus(true, 1, 5));
    run.status("n3", new NodeStatus(false, 1, followersHaveOne ? 5 : -1));
    run.after(0.1);
    until(
        9,
        () -> {
          serve();
          run.status("n1", new NodeStatus(true, 2, 6));
          run.follower("n2", 2);
          run.status("n3", new NodeStatus(false, 2, followersHaveOne ? 6 : -1));
        });

    assertThat(result().status()).isEqualTo(expected);
  }

  @Test
  void clusterThatNeverServedIsInconclusive() {
    run = new RunScript();
    until(
        9,
        () ->
            request(
                "write",
                "n1",
                0,
                Outcome.failed(),
                Map.of(RunHistory.ERROR, Value.of("no such table"))));

    assertThat(verdict(Status.INCONCLUSIVE))
        .isEqualTo("the cluster never served a request; 90 of 90 ended with: no such table");
    run.phase(Entry.Phase.FINAL_READS);
    run.after(6).audited(AuditStep.CLUSTER, "", 6, 0, 1);
    assertThat(run.check().conclusion().status()).isEqualTo(Status.INCONCLUSIVE);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, false"})
  void saysIfAnOutageBeganBeforeAnyFault(int lastServedSecond, boolean isEarlier) {
    until(lastServedSecond, this::serve);
    until(2, this::refuse);
    long pause = run.inject("n1", FaultEffect.PAUSES_PROCESS);
    until(3, this::refuse);
    run.heal(pause);
    until(10, this::refuse);

    assertThat(verdict(Status.INVALID).contains("that had begun at 1.00 s, before any fault"))
        .isEqualTo(isEarlier);
  }

  @Test
  void attemptsThatWaitedDuringStallsProveNothing() {
    for (int second = 1; second < 15; second++) {
      run.at(second).beginWrite(second);
      run.stall(second + 0.2, 0.4);
      run.at(second + 0.9).clients().unknown(second);
    }

    assertThat(result().status()).isEqualTo(Status.INCONCLUSIVE);
  }

  @ParameterizedTest
  @CsvSource({"0.05, INCONCLUSIVE, but the host was stalled for", "0.005, INVALID, no write"})
  void immediateFailuresBetweenStallsProveNothing(double seconds, Status expected, String reason) {
    until(
        30,
        () -> {
          refuse();
          run.stall((double) run.nanos() / RunScript.SECOND + 0.02, seconds);
        });

    assertThat(verdict(expected)).contains(reason);
  }

  private void useDescriptors(long process, long count) {
    run.record(
        new Entry.ResourcesUsed("n1", process, new TreeMap<>(Map.of(Resource.DESCRIPTORS, count))));
  }

  @Test
  void describesGrowthByItsMinima() {
    until(
        21,
        () -> {
          long second = run.nanos() / RunScript.SECOND;
          useDescriptors(7, second == 1 ? 900 : 20 * second);
        });

    assertThat(DegradationTrend.of(run.recorder().toRecord()).getFirst().remark())
        .matches("n1 grew steadily from 40 .* at 2.00 s to 320 .* at 16.00 s");
  }

  @ParameterizedTest
  @CsvSource({"1, 0, INVALID", "1, 9, INCONCLUSIVE", "1, 27, VACUOUS", "3, 0, VACUOUS"})
  void aRestartMustEndUnlessTheHostStallsOrThereIsNoMajority(
      int nodes, int stallSeconds, Status expected) {
    RunScript.NODES.reversed().stream()
        .limit(nodes)
        .forEach(node ->
            run.change(run.inject(node, FaultEffect.STOPS_PROCESS), FaultPhase.HEALING, ""));
    run.stall(2, stallSeconds);
    until(31, this::serve);
    run.record(new Entry.StartTimedOut("n5", RunScript.SECOND));
    until(32, this::serve);

    verdict(expected);
  }

  @ParameterizedTest
  @CsvSource({"0.5, 1", "0.01, 0"})
  void remarksOnAServiceThatStaysSlow(double latency, int remarks) {
    run.heal(run.inject("n1"));
    run.phase(Entry.Phase.QUIET);
    until(
        12,
        () -> {
          run.beginWrite(1);
          run.after(latency).clients().ok(1, Value.nil());
        });

    assertThat(DegradationTrend.of(run.recorder().toRecord())).hasSize(remarks);
  }

  private void until(int second, Runnable step) {
    for (; run.nanos() < second * RunScript.SECOND; run.after(0.1)) {
      step.run();
    }
  }

  private void serve() {
    Stream.of("write", "read")
        .forEach(function -> request(function, "n1", 0, Outcome.ok(Value.nil()), Map.of()));
  }

  private void refuse() {
    Stream.of("write", "read")
        .forEach(function -> request(function, "n1", 0, Outcome.failed(), Map.of()));
  }

  private void request(
      String function, String node, int key, Outcome outcome, Map<Value, Value> extras) {
    run.clients()
        .invoke(
            1,
            function,
            Value.of(key),
            Value.nil(),
            new Value.MapOf(Map.of(RunHistory.NODE, Value.of(node))));
    run.clients().complete(1, outcome, new Value.MapOf(extras));
  }

  private CheckResult result() {
    run.phase(Entry.Phase.QUIET);
    run.finish();
    List<CheckResult> results = LivenessCheck.check(run.recorder().toRecord());
    assertThat(results).hasSize(1);
    return results.getFirst();
  }

  private String verdict(Status expected) {
    CheckResult result = result();
    assertThat(result.status()).as(result.reason()).isEqualTo(expected);
    return result.reason();
  }
}
