package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.Symptom;
import dev.labrys.checker.run.review.WorkloadExamination;
import dev.labrys.cluster.AsyncClient;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.history.record.Setup;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.OperationRecorder;
import dev.labrys.workload.WorkloadPlan;
import dev.labrys.workload.Workloads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the workloads `revision` and `watch` against a [VersionedStore], with requests that are
/// concurrent, lost, or applied long after their timeout.
final class VersionedWorkloadsTest {
  private static final int CLIENTS = 8;
  private static final int SEEDS = 12;
  private static final int MILLISECOND = 1_000_000;

  @ParameterizedTest
  @ValueSource(strings = {"revision", "watch"})
  @Tag("night-random")
  void correctStoreIsValid(String workload) {
    assertThat(results(workload, VersionedStore.Bug.NONE))
        .allSatisfy(
            result -> assertThat(result.status()).as(result.reason()).isEqualTo(Status.VALID))
        .filteredOn(result -> result.qualifier() != CheckResult.Qualifier.UNCHECKED)
        .hasSize(SEEDS);
  }

  @ParameterizedTest
  @CsvSource({
    "revision, IGNORES_CONDITIONS, INCONSISTENT_HISTORY",
    "revision, COMMITS_DESPITE_COMPACTED_READ, ABORTED_READ",
    "watch, COMPACTS_LAST_DELETION, MISSED_EVENT",
    "watch, STARTS_FUTURE_WATCH_NOW, UNORDERED_EVENT",
    "watch, PROGRESS_OVERTAKES_EVENTS, MISSED_EVENT",
    "watch, SKIPS_COMPACTED_EVENTS, MISSED_EVENT"
  })
  void exposesBug(String workload, VersionedStore.Bug bug, Symptom symptom) {
    assertThat(results(workload, bug).flatMap(result -> result.violation().stream()).findFirst())
        .map(Symptom::of)
        .contains(symptom);
  }

  private static Stream<CheckResult> results(String workload, VersionedStore.Bug bug) {
    return IntStream.range(0, SEEDS)
        .mapToObj(seed -> run(Workloads.BUILT_IN.named(workload), bug, seed))
        .flatMap(record ->
            new WorkloadExamination(
                    record,
                    workload,
                    Workloads.BUILT_IN.named(workload).checks().get(workload),
                    SearchBudget.standard())
                .results().stream());
  }

  private static RunRecord run(WorkloadPlan workload, VersionedStore.Bug bug, long seed) {
    Agenda time = new Agenda();
    RandomGenerator random = new Seed(seed).stream("test");
    VersionedStore store = new VersionedStore(bug);
    AsyncClient client =
        (action, callback) -> {
          if (random.nextInt(20) == 0) {
            if (random.nextBoolean()) {
              time.after(random.nextInt(200 * MILLISECOND), () -> store.apply(action));
            }
            callback.accept(Reply.unknown("timed-out"));
            return;
          }
          time.after(
              random.nextInt(20 * MILLISECOND),
              () -> {
                Reply reply = new Reply(store.apply(action), "");
                time.after(random.nextInt(20 * MILLISECOND), () -> callback.accept(reply));
              });
        };
    List<Setup.ModelCheck> checks =
        List.of(new Setup.ModelCheck(workload.name(), Setup.ModelCheck.GUARANTEES));
    RunRecorder recorder =
        RunRecorder.inMemory(
            new Setup(
                List.of("n1"),
                checks,
                List.of(Guarantee.values()),
                1,
                1,
                Setup.FaultSource.NONE,
                Map.of(),
                true,
                List.of(),
                false),
            time::nowNanos);
    try (ClientPool pool =
        ClientPool.simulated(
            Collections.nCopies(CLIENTS, client),
            time,
            new OperationRecorder(recorder.operations(), false),
            (_, _, _) -> {})) {
      time.finish(pool.run(workload.load().limit(1_500), random));
      recorder.record(new Entry.PhaseStarted(Entry.Phase.FINAL_READS));
      time.finish(pool.run(pool.finalReads(), random));
    }
    return recorder.toRecord();
  }

  /// Runs tasks in virtual time.
  private static final class Agenda implements Timeline {
    private final NavigableMap<Long, List<Runnable>> tasks = new TreeMap<>();
    private long now;

    @Override
    public long nowNanos() {
      return now;
    }

    @Override
    public void at(long nanos, Runnable task) {
      tasks.computeIfAbsent(Math.max(now, nanos), _ -> new ArrayList<>()).add(task);
    }

    @Override
    public void perform(
        String name, long timeoutNanos, Timeline.Work work, Consumer<Optional<Exception>> done) {
      throw new UnsupportedOperationException("clients do not block");
    }

    void after(long nanos, Runnable task) {
      at(now + nanos, task);
    }

    void finish(CompletableFuture<Void> work) {
      while (!work.isDone()) {
        now = tasks.firstKey();
        tasks.pollFirstEntry().getValue().forEach(Runnable::run);
      }
      work.join();
    }
  }
}
