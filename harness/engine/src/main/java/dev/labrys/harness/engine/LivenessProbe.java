package dev.labrys.harness.engine;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.excuse.HostStalls;
import dev.labrys.checker.run.liveness.LivenessCheck;
import dev.labrys.checker.run.liveness.LivenessWatch;
import dev.labrys.checker.run.liveness.Obligation;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Request;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecorder;
import dev.labrys.nemesis.Nemesis;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.workload.ClientPool;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Gathers the evidence that [LivenessCheck] needs: it retries the requests and transfers that are
/// failing in a window, and tells the run to keep the window open until they are decided.
final class LivenessProbe {
  private static final int ROUNDS_PER_BOUND = 50;

  /// A run waits for the decision of a window for at most this many bounds.
  private static final int MAX_BOUNDS = 3;

  /// The maximum additional time for which a run waits while the host stalls.
  private static final long MAX_STALLED_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final Duration MIN_CATCH_UP_LIMIT = Duration.ofMinutes(10);

  /// The longest wait for a status, which may delay the end of the run.
  private static final long MAX_POLL_NANOS = TimeUnit.SECONDS.toNanos(4);

  /// The number of writes after the faults, and of successes of each model, before a run may end
  /// early.
  private static final int MIN_QUIET_WRITES = 5;

  private static final int MIN_SUCCESSES = 20;

  private final RunEvents events;
  private final Timeline timeline;
  private final Nemesis nemesis;
  private final LivenessWatch watch;
  private final long boundNanos;
  private final long roundNanos;
  private final long retriesPerRound;
  private final Map<String, Integer> successes = new ConcurrentHashMap<>();
  private final AtomicInteger quietWrites = new AtomicInteger();

  /// The last retry of each failing obligation, the oldest first.
  private final SequencedMap<Obligation, CompletableFuture<Void>> retries = new LinkedHashMap<>();

  private Optional<ClientPool> clients = Optional.empty();
  private Future<?> transfer = CompletableFuture.completedFuture(null);
  private long nextRoundNanos;
  private long lastDecidedNanos;
  private long lastCatchUpNanos;
  private long catchUpNanosLeft;
  private long plannedEndNanos = Long.MAX_VALUE;
  private volatile boolean isQuiet;
  private volatile boolean holdsPlan;
  private volatile Set<String> lagging = Set.of();

  /// @param load its retries take at most half of this load's rate
  LivenessProbe(RunRecorder recorder, Timeline timeline, Nemesis nemesis, Experiment.Load load) {
    this.catchUpNanosLeft = catchUpLimit(load).toNanos();
    this.events = recorder.events();
    this.timeline = timeline;
    this.nemesis = nemesis;
    this.watch = new LivenessWatch(events);
    this.boundNanos = events.setup().recoveryNanos();
    long retryNanos = load.rate() == 0 ? 1 : Math.round(2e9 / load.rate());
    this.roundNanos = Math.max(retryNanos, boundNanos / ROUNDS_PER_BOUND);
    this.retriesPerRound = roundNanos / retryNanos;
    recorder.listen(entry -> {
      watch.accept(entry);
      if (entry.entry() instanceof Entry.PhaseStarted(Entry.Phase phase)) {
        isQuiet = phase == Entry.Phase.QUIET;
      }
    });
  }

  /// Returns for how long, in all, a run waits for replicas that are catching up.
  static Duration catchUpLimit(Experiment.Load load) {
    return MIN_CATCH_UP_LIMIT.plus(load.time());
  }

  void attachTo(ClientPool pool) {
    clients = Optional.of(pool);
    pool.onRequest(request -> {
      watch.accept(request);
      successes.merge(request.model(), request.isOk() ? 1 : 0, Integer::sum);
      if (isQuiet && request.hasChangedState()) {
        quietWrites.incrementAndGet();
      }
    });
  }

  /// Performs a round of retries, if one is due. Until the planned end, the load gets the first
  /// chance.
  void advance() {
    long nowNanos = timeline.nowNanos();
    if (nowNanos < nextRoundNanos) {
      return;
    }
    nextRoundNanos = nowNanos + roundNanos;
    watch.update(nowNanos);
    if (catchUpNanosLeft > 0 && watch.isCatchingUp()) {
      catchUpNanosLeft -= roundNanos;
      lastCatchUpNanos = nowNanos;
    }
    long overdueNanos = nowNanos - LivenessCheck.patienceNanos(boundNanos);
    if (watch.windowNanos() < boundNanos || !watch.isUndecided(overdueNanos)) {
      lastDecidedNanos = nowNanos;
    }
    holdsPlan = lastDecidedNanos < nowNanos && mayWait(lastDecidedNanos);
    // A retry begins as late as it can still succeed within the bound, so short windows have none.
    long dueNanos =
        nowNanos >= plannedEndNanos
            ? nowNanos
            : nowNanos - boundNanos + LivenessCheck.patienceNanos(boundNanos);
    retry(watch.failing(dueNanos));
    lagging = watch.lagging(dueNanos);
    if (watch.isRefusingTransfers(dueNanos) && transfer.isDone()) {
      transfer = nemesis.inject(nemesis.newEntry(), FaultKind.TRANSFER.on(Target.Role.ONE));
    }
  }

  /// Returns how long the next poll of a node should wait, if the node seems to be stuck. It may
  /// only be slow to report its status. Any thread may call this method.
  Optional<Duration> pollTimeout(NodeId node) {
    return lagging.contains(node.name())
        ? Optional.of(
            Duration.ofNanos(Math.min(MAX_POLL_NANOS, LivenessCheck.patienceNanos(boundNanos))))
        : Optional.empty();
  }

  private void retry(Map<Obligation, Request> failing) {
    retries
        .entrySet()
        .removeIf(retry -> retry.getValue().isDone() && !failing.containsKey(retry.getKey()));
    failing
        .keySet()
        .forEach(each -> retries.putIfAbsent(each, CompletableFuture.completedFuture(null)));
    for (Obligation due :
        retries.entrySet().stream()
            .filter(retry -> retry.getValue().isDone() && failing.containsKey(retry.getKey()))
            .map(Map.Entry::getKey)
            .limit(retriesPerRound)
            .toList()) {
      retries.putLast(due, clients.orElseThrow().retry(Objects.requireNonNull(failing.get(due))));
    }
  }

  /// Returns whether the next fault would end a judged window before it is decided. Any thread may
  /// call this method.
  boolean holdsPlan() {
    return holdsPlan;
  }

  /// See [LivenessWatch#violation].
  Optional<Violation> violation() {
    return watch.violation();
  }

  /// See [LivenessWatch#isStuck].
  boolean isStuck() {
    return watch.isStuck();
  }

  /// Returns whether the cluster has recovered, and enough operations have succeeded for a verdict.
  boolean hasRecovered() {
    if (quietWrites.get() < MIN_QUIET_WRITES
        || successes.values().stream().anyMatch(count -> count < MIN_SUCCESSES)) {
      return false;
    }
    watch.update(timeline.nowNanos());
    return watch.hasRecovered();
  }

  /// Returns whether the load must continue past its planned end, which is the time of the first
  /// call.
  boolean needsLoad() {
    long nowNanos = timeline.nowNanos();
    plannedEndNanos = Math.min(plannedEndNanos, nowNanos);
    watch.update(nowNanos);
    if (watch.windowNanos() == 0) {
      // The effect of a healed fault may not have ended yet.
      return nowNanos - plannedEndNanos < boundNanos;
    }
    return (watch.isUndecided(plannedEndNanos) || watch.awaitsLateRecovery())
        && mayWait(plannedEndNanos);
  }

  private boolean mayWait(long startNanos) {
    long sinceNanos = Math.max(startNanos, lastCatchUpNanos);
    long limitNanos = MAX_BOUNDS * boundNanos;
    long nanos = timeline.nowNanos() - sinceNanos;
    return nanos < limitNanos
        || (nanos < limitNanos + MAX_STALLED_NANOS
            && new HostStalls(events).calmNanos(sinceNanos, timeline.nowNanos()) < limitNanos);
  }
}
