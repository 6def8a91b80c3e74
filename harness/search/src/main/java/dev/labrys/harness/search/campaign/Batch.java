package dev.labrys.harness.search.campaign;

import dev.labrys.cluster.host.Await;
import dev.labrys.history.record.Guarantee;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// The threads of one call of [Campaign#perform].
///
/// Simulated runs are counted in their order, not as they finish, so the parallelism affects
/// neither which run shows a finding first nor where a campaign stops.
final class Batch {
  private static final long POLL_MILLIS = 20;
  private static final Duration ADMISSION_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MAX_OUTAGE_WAIT = Duration.ofMinutes(2);

  private final Campaign campaign;
  private final RunExecutor executor;
  private final Iterator<PlannedRun> runs;
  private final Budget budget;
  private final Deadline deadline;

  /// Limits the workers that may start a run; empty if all may.
  private final Optional<Admission> admission;

  /// The new findings that have not been passed to the listener.
  private final BlockingQueue<Finding> unreported = new LinkedBlockingQueue<>();

  /// The runs that have started but are not counted yet, in order, with their results once they
  /// have finished.
  private final SequencedMap<PlannedRun, Optional<Campaign.Attempt>> pending =
      new LinkedHashMap<>();

  private long runsLeft;
  private volatile boolean isStopped;

  Batch(Campaign campaign, Iterator<PlannedRun> runs, Budget budget) {
    this.campaign = campaign;
    this.executor = campaign.executor();
    this.runs = runs;
    this.budget = budget;
    this.admission =
        executor.adaptsToLoad()
            ? Optional.of(Admission.toThisMachine(executor.parallel()))
            : Optional.empty();
    this.runsLeft = budget.maxRuns();
    this.isStopped = budget.isEnough().test(campaign.tally());
    this.deadline = budget.deadline().or(() -> isStopped);
  }

  void perform(Campaign.Listener listener) throws IOException {
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("campaign-", 0).factory())) {
      report(
          IntStream.range(0, executor.parallel())
              .mapToObj(number -> CompletableFuture.runAsync(() -> work(number), threads))
              .toList(),
          listener);
    }
  }

  private void report(List<CompletableFuture<Void>> workers, Campaign.Listener listener)
      throws IOException {
    try {
      while (!workers.stream().allMatch(CompletableFuture::isDone) || !unreported.isEmpty()) {
        Finding finding = unreported.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        if (finding != null) {
          listener.found(finding);
        }
      }
      // A worker that has died must not look like one that has finished.
      workers.forEach(CompletableFuture::join);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } finally {
      isStopped = true;
    }
  }

  /// Executes runs until none may start. None starts while another is confirming an outage, so that
  /// our own load can't hide a liveness bug.
  ///
  /// @param number the number of this worker, from 0
  private void work(int number) {
    try (Worker worker = executor.worker()) {
      while (mayStart()) {
        if (admission.isPresent() && number >= admission.get().clusters()) {
          Await.untilUninterruptibly(ADMISSION_INTERVAL, () -> !mayStart());
          continue;
        }
        Await.untilUninterruptibly(
            MAX_OUTAGE_WAIT, () -> !mayStart() || !executor.isConfirmingOutage());
        start().ifPresent(run -> finish(run, campaign.execute(run, worker, deadline)));
      }
    }
  }

  private synchronized boolean mayStart() {
    return runsLeft > 0
        && !deadline.isOver()
        && !budget.lastStart().isOver()
        && !campaign.isAborted();
  }

  private synchronized Optional<PlannedRun> start() {
    Optional<PlannedRun> next = mayStart() ? campaign.next(runs) : Optional.empty();
    runsLeft = next.isPresent() ? runsLeft - 1 : 0;
    next.ifPresent(run -> pending.put(run, Optional.empty()));
    return next;
  }

  private synchronized void finish(PlannedRun run, Campaign.Attempt result) {
    if (!executor.has(Guarantee.REPEATABLE)) {
      admission.ifPresent(Admission::runFinished);
      pending.remove(run);
      count(result);
      return;
    }
    pending.put(run, Optional.of(result));
    while (!isStopped && !pending.isEmpty() && pending.firstEntry().getValue().isPresent()) {
      count(pending.pollFirstEntry().getValue().orElseThrow());
    }
  }

  private void count(Campaign.Attempt result) {
    unreported.addAll(campaign.add(result));
    if (budget.isEnough().test(campaign.tally())) {
      isStopped = true;
    }
  }
}
