package dev.labrys.harness.engine.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Judgment;
import dev.labrys.checker.run.audit.AuditCheck;
import dev.labrys.checker.run.consistency.LostWriteFinder;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.Samples;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.Value;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultDescription;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Setup;
import dev.labrys.history.record.Tolerance;
import dev.labrys.sdk.node.Feature;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.Generator;
import dev.labrys.workload.KeyPlan;
import dev.labrys.workload.KeyedScript;
import dev.labrys.workload.OperationRecorder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Audits and checks a cluster to which 500 keys were written, one after the other. The recovery
/// bound is five seconds.
final class AuditTest {

  private static final long SECOND = 1_000_000_000L;
  private static final int KEYS = 500;

  private final ToyCluster cluster = new ToyCluster();
  private Experiment experiment = Samples.simulated("register", "kill", 1);
  private boolean toleratesCorruption;
  private boolean isStopped;
  private boolean isCancelled;

  /// Writes its own number to each key.
  private record Writes() implements KeyedScript {
    @Override
    public Action next(KeyedScript.KeyContext context, RandomGenerator random) {
      return new Action("register", "write", Value.of(context.key()), Value.of(context.key()));
    }

    @Override
    public List<Action> finalReads(long key) {
      return List.of(new Action("register", "read", Value.of(key), Value.nil()));
    }
  }

  private record Audited(RunRecord record, List<CheckResult> results) {

    List<String> violations() {
      return CheckResult.violations(results).stream().map(Violation::describe).toList();
    }

    void assertViolation(String... parts) {
      assertThat(violations()).singleElement().asString().contains(parts);
    }

    void assertAudit(Status status, String ending) {
      assertThat(violations()).isEmpty();
      assertThat(results)
          .filteredOn(result -> result.checker().equals("audit"))
          .singleElement()
          .satisfies(result -> assertThat(result.reason()).endsWith(ending))
          .returns(status, CheckResult::status);
    }

    void assertLost(String replica, Long... keys) {
      assertThat(LostWriteFinder.of(record, results))
          .hasSize(1)
          .hasEntrySatisfying(
              replica,
              writes ->
                  assertThat(writes)
                      .extracting(write -> write.key().asLong())
                      .containsExactly(keys));
    }
  }

  /// Performs the load, `damage`, and the audit.
  private Audited audit(Consumer<RunRecorder> damage) throws InterruptedException {
    RunRecorder recorder =
        RunRecorder.inMemory(
            new Setup(
                List.of("n1", "n2", "n3"),
                List.of(new Setup.ModelCheck("register", "linearizable")),
                List.of(),
                5 * SECOND,
                SECOND,
                Setup.FaultSource.NONE,
                Map.of(),
                true,
                toleratesCorruption ? List.of(Tolerance.CORRUPT_FILES) : List.of(),
                false),
            cluster::nowNanos);
    ClientPool clients =
        cluster.connect(
            Collections.nCopies(experiment.load().clients(), NodeId.numbered(1)),
            Client.Routing.LEADER,
            new OperationRecorder(recorder.operations(), false),
            (_, _, _) -> {});
    poll(recorder);
    CompletableFuture<Void> load =
        clients.run(
            Generator.keyed(KeyPlan.of(1, KeyPlan.ALL, 1), new Writes()).limit(KEYS),
            new SplittableRandom(1));
    cluster.advance(SECOND);
    assertThat(load).isCompleted();
    damage.accept(recorder);
    cluster.advance(SECOND);
    new Audit(
            experiment,
            cluster,
            cluster,
            recorder,
            cluster,
            cluster::advance,
            new Audit.Load(
                clients, clients.finalReads().toList(), KEYS, () -> isStopped, () -> isCancelled))
        .perform();
    cluster.advance(SECOND);
    RunRecord record = recorder.toRecord();
    return new Audited(
        record,
        Judgment.of(record, Optional.empty(), Map.of(), SearchBudget.standard()).checkResults());
  }

  private void poll(RunRecorder recorder) {
    cluster
        .nodes()
        .forEach(node ->
            recorder.record(
                new Entry.Polled(node.name(), cluster.state(node), cluster.status(node))));
    recorder.record(new Entry.HostMonitored(cluster.nowNanos(), 0));
    cluster.at(cluster.nowNanos() + SECOND / 10, () -> poll(recorder));
  }

  private static void corrupt(RunRecorder recorder, String node) {
    FaultDescription fault =
        new FaultDescription(
            "corrupt", "corrupt", List.of(node), List.of(), Set.of(FaultEffect.CORRUPTS_DATA), 0);
    recorder.record(new Entry.FaultChanged(1, FaultPhase.BEGINS, Optional.of(fault), ""));
    recorder.record(new Entry.Damaged(node, FaultEffect.CORRUPTS_DATA));
    recorder.record(new Entry.FaultChanged(1, FaultPhase.HEALED, Optional.empty(), ""));
  }

  /// Makes n3 lack its last `writes`, and apply one of them every `seconds`.
  private void lag(int writes, int seconds) {
    for (int i = 1; i <= writes; i++) {
      long key = KEYS - i;
      Value value = cluster.n3.values.remove(key);
      cluster.n3.applied--;
      cluster.at(
          cluster.nowNanos() + SECOND * i * seconds,
          () -> {
            cluster.n3.values.put(key, value);
            cluster.n3.applied++;
          });
    }
  }

  @Test
  void cancelledRunDoesNotReadBeforeItsWritesMustBeVisible(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("store.yaml"),
            """
            name: store
            start: store {id} {peer} {client-port} {data} {others}
            election-timeout: 1s
            level: serializable
            """);
    ClusterPlan plan = new ClusterPlan(file.toString(), Deployment.PROCESSES, 3, Settings.NONE);
    experiment = experiment.toBuilder().cluster(plan).build();
    isStopped = true;
    isCancelled = true;

    audit(_ -> {}).assertAudit(Status.INCONCLUSIVE, "the run ended during the final reads");
  }

  @Test
  void cancelledRunDoesNotCallAMissingWriteLost() throws InterruptedException {
    isStopped = true;
    isCancelled = true;

    audit(_ -> cluster.n1.values.remove(7L)).assertViolation("stale read: key 7");
  }

  @Test
  void runThatEndsAtAViolationTellsALostWriteFromALateOne() throws InterruptedException {
    isStopped = true;

    Audited audited =
        audit(_ -> {
          cluster.n1.values.remove(7L);
          Value late = cluster.n1.values.remove(9L);
          cluster.at(cluster.nowNanos() + 4 * SECOND, () -> cluster.n1.values.put(9L, late));
        });

    audited.assertLost("", 7L);
  }

  @Test
  void doesNotAuditAWitness() throws InterruptedException {
    cluster.offers.add(AuditStep.LOCAL);
    Audited audited = audit(_ -> cluster.n3.isWitness = true);

    assertThat(audited.record().events().entries(Entry.ReplicaAbsent.class))
        .containsExactly(new Entry.ReplicaAbsent("n3"));
    audited.assertAudit(Status.VALID, "");
  }

  @ParameterizedTest
  @CsvSource({
    "LOCAL, 'n1, n2, n3: read locally'",
    "TRANSFER, 'n1, n2, n3: read as the leader'",
    "HASH, 'n1: read as the leader and compared by hash; n2, n3: compared by hash'"
  })
  void saysHowEachReplicaWasAudited(AuditStep offer, String text) throws InterruptedException {
    cluster.offers.add(offer);
    Audited audited = audit(_ -> {});

    audited.assertAudit(Status.VALID, "500 final reads; " + text);
    assertThat(AuditCheck.coversAllReplicas(audited.record())).isTrue();
    assertThat(Coverage.of(audited.record().events()).leaderChanges()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void saysWhichReplicasAreOutOfReach(boolean followersRefuseReads) throws InterruptedException {
    cluster.followersRefuseReads = followersRefuseReads;

    Audited audited = audit(_ -> {});

    assertThat(AuditCheck.coversAllReplicas(audited.record())).isFalse();
    audited.assertAudit(Status.VALID, "n2, n3: not audited (no way to read or hash the replica)");
    assertThat(cluster.nowNanos()).isLessThan(5 * SECOND);
  }

  @Test
  void findsLossOfAnyRetiredKey() throws InterruptedException {
    Audited audited = audit(_ -> cluster.n1.values.remove(7L));

    audited.assertViolation("lost write: key 7");
    audited.assertLost("", 7L);
  }

  @ParameterizedTest
  @CsvSource({
    "LOCAL, the replica of n3 lacks 2 acknowledged writes",
    "TRANSFER, neither does any final read with n3 as the leader"
  })
  void findsLossOnOneFollower(AuditStep offer, String text) throws InterruptedException {
    cluster.offers.add(offer);
    Audited audited = audit(_ -> cluster.n3.values.keySet().removeAll(Set.of(7L, 9L)));

    audited.assertViolation(text);
    audited.assertLost("n3", 7L, 9L);
  }

  @ParameterizedTest
  @CsvSource({
    "LOCAL, it has -1 instead of 7",
    "HASH, 'the hash of n2 differs from that of n1, n3'"
  })
  void findsChangedValueOnOneFollower(AuditStep offer, String text) throws InterruptedException {
    cluster.offers.add(offer);

    audit(_ -> cluster.n2.values.put(7L, Value.of(-1))).assertViolation("diverged replica", text);
  }

  @ParameterizedTest
  @CsvSource({"3, true", "2, false"})
  void saysIfAllReplicasLackTheSameWrites(int losing, boolean isSaid) throws InterruptedException {
    cluster.offers.add(AuditStep.LOCAL);

    cluster.at(
        3 * SECOND,
        () ->
            Stream.of(cluster.n3, cluster.n2, cluster.n1)
                .limit(losing)
                .forEach(node -> node.values.remove(7L)));

    Audited audited =
        audit(_ -> {
          // This key keeps the final reads going until the other is lost.
          cluster.n1.unreadable.add(9L);
          cluster.at(4 * SECOND, cluster.n1.unreadable::clear);
        });

    assertThat(CheckResult.violations(audited.results()))
        .filteredOn(each -> each.kind() == Violation.Kind.DIVERGED_REPLICA)
        .isNotEmpty()
        .allMatch(each -> each.describe().contains("as do all other replicas") == isSaid);
  }

  @Test
  void emptyFollowersDoNotVouchForEachOther() throws InterruptedException {
    cluster.offers.add(AuditStep.HASH);

    Audited audited =
        audit(_ ->
            List.of(cluster.n2, cluster.n3)
                .forEach(node -> {
                  node.values.clear();
                  node.applied = 0;
                }));

    assertThat(AuditCheck.coversAllReplicas(audited.record())).isFalse();
  }

  @Test
  void findsKeyWhoseReadsFail() throws InterruptedException {
    audit(_ -> cluster.n1.unreadable.add(7L))
        .assertViolation("1 of 500 final reads", "key 7: bad checksum");
  }

  @Test
  void retriesFailedReads() throws InterruptedException {
    cluster.offers.add(AuditStep.LOCAL);
    cluster.at(6 * SECOND, cluster.n1.unreadable::clear);

    audit(_ -> cluster.n1.unreadable.add(7L)).assertAudit(Status.VALID, "n1, n2, n3: read locally");
  }

  @Test
  void stalledHostMakesFailedReadsInconclusive() throws InterruptedException {
    audit(
            recorder -> {
              cluster.n1.unreadable.add(7L);
              recorder.record(new Entry.HostStalled(0, 100 * SECOND, "swapping"));
            })
        .assertAudit(Status.INCONCLUSIVE, "(read of key 7: bad checksum)");
  }

  @ParameterizedTest
  @CsvSource({"LOCAL", "TRANSFER"})
  void findsKeyThatOneFollowerCannotRead(AuditStep offer) throws InterruptedException {
    cluster.offers.add(offer);

    audit(_ -> cluster.n3.unreadable.add(7L))
        .assertViolation("stuck replica: n3", "failed 1 of 500");
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, false"})
  void findsFollowerThatHangs(boolean hasStatus, boolean followersRefuseReads)
      throws InterruptedException {
    cluster.hasStatus = hasStatus;
    cluster.followersRefuseReads = followersRefuseReads;

    audit(_ -> cluster.n3.hangs = true).assertViolation("stuck replica: n3", "served no read");
  }

  @ParameterizedTest
  @CsvSource({"LOCAL, 'n2, n3: read locally'", "HASH, 'n2, n3: compared by hash'"})
  void waitsForReplicaThatIsCatchingUp(AuditStep offer, String text) throws InterruptedException {
    cluster.offers.add(offer);

    audit(_ -> lag(10, 4)).assertAudit(Status.VALID, text);
  }

  @Test
  void replicaThatNeverCatchesUpIsStuckAndHasLostNothing() throws InterruptedException {
    cluster.offers.add(AuditStep.LOCAL);
    Audited audited = audit(_ -> lag(1, 1000));

    audited.assertViolation("stuck replica: n3", "did not catch up");
    assertThat(LostWriteFinder.of(audited.record(), audited.results())).isEmpty();
  }

  @Test
  void toleratesUnknownWriteThatTakesEffectDuringAudit() throws InterruptedException {
    cluster.offers.add(AuditStep.LOCAL);
    cluster.at(3 * SECOND, () -> cluster.put(7, Value.of(-1)));

    audit(
            recorder -> {
              recorder.operations().invoke(999, "write", Value.of(7), Value.of(-1));
              // This key keeps the final reads going until the write has taken effect.
              cluster.n1.unreadable.add(9L);
              cluster.at(4 * SECOND, cluster.n1.unreadable::clear);
            })
        .assertAudit(Status.VALID, "n1, n2, n3: read locally");
  }

  @Test
  void requestsNoTransfersOfLeadersThatOnlyResign() throws InterruptedException {
    cluster.offers.add(AuditStep.TRANSFER);
    cluster.ignoresTransfers = true;

    audit(recorder ->
            recorder.record(new Entry.FeaturesDeclared(new TreeSet<>(Set.of(Feature.RESIGNS)))))
        .assertAudit(Status.VALID, "n2, n3: not audited (no way to read or hash the replica)");
  }

  @Test
  void isIncompleteIfTransfersFail() throws InterruptedException {
    cluster.offers.add(AuditStep.TRANSFER);
    cluster.ignoresTransfers = true;

    audit(_ -> {}).assertAudit(Status.INCONCLUSIVE, "the transfer was requested)");
  }

  @ParameterizedTest
  @CsvSource({"n3, VALID", "n2, INCONCLUSIVE"})
  void onlyDamagedNodeMayBeDown(String damaged, Status status) throws InterruptedException {
    audit(
            recorder -> {
              corrupt(recorder, damaged);
              cluster.n3.state = NodeState.STOPPED;
            })
        .assertAudit(status, "n3: not audited (down)");
  }

  @ParameterizedTest
  @CsvSource({
    "LOCAL, true, n3, 1",
    "LOCAL, false, n3, 0",
    "LOCAL, false, n2, 1",
    "HASH, true, n3, 1",
    "HASH, false, n3, 0",
    "HASH, false, n2, 1"
  })
  void corruptionExcusesDivergenceOnlyIfNotTolerated(
      AuditStep offer, boolean isTolerated, String damaged, int violations)
      throws InterruptedException {
    toleratesCorruption = isTolerated;
    cluster.offers.add(offer);
    Audited audited =
        audit(recorder -> {
          corrupt(recorder, damaged);
          cluster.n3.values.remove(7L);
        });

    assertThat(audited.violations()).hasSize(violations);
  }

  @Test
  void damagedNodeMayRefuseReads() throws InterruptedException {
    toleratesCorruption = true;
    cluster.offers.add(AuditStep.LOCAL);

    audit(
            recorder -> {
              corrupt(recorder, "n3");
              cluster.n3.unreadable.add(7L);
            })
        .assertAudit(Status.VALID, "bad checksum)");
  }
}
