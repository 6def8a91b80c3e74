package dev.labrys.harness.experiment;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.host.Await;
import dev.labrys.harness.experiment.spec.Experiment;
import dev.labrys.harness.experiment.store.RunFolder;
import dev.labrys.harness.report.RunReport;
import dev.labrys.history.record.FaultPhase;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.Incident;
import dev.labrys.nemesis.Nemesis;
import dev.labrys.nemesis.Plan;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// A background run into which the caller, typically a test, injects faults one at a time. Not
/// thread-safe.
///
/// A simulated run advances only while the caller waits in one of these methods. The two threads
/// take turns, so the run is deterministic.
public final class ManualRun {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final Run run;
  private final CompletableFuture<Started> started = new CompletableFuture<>();
  private final CompletableFuture<RunReport> report = new CompletableFuture<>();
  private final List<Integer> active = new ArrayList<>();
  private final Map<Long, Fault> faults = new HashMap<>();
  private final boolean hasVirtualTime;
  private final Semaphore callersTurn = new Semaphore(0);
  private final Semaphore simulationsTurn = new Semaphore(0);
  private long virtualNanos;
  private volatile boolean isFinished;

  private record Started(Cluster cluster, Nemesis nemesis) {}

  private ManualRun(Experiment experiment, RunFolder folder, Drivers drivers) {
    this.run = new Run(experiment, folder, drivers, Optional.of(this));
    this.hasVirtualTime = experiment.cluster().deployment().has(Guarantee.VIRTUAL_TIME);
  }

  /// Starts a run and waits until its clients have started.
  ///
  /// @param experiment an experiment without faults, whose time is the maximum duration of the run
  /// @throws IOException if the cluster can't be started
  public static ManualRun start(Experiment experiment, RunFolder folder, Drivers drivers)
      throws IOException {
    ManualRun manual = new ManualRun(experiment, folder, drivers);
    Thread.ofPlatform().daemon().name("run").start(manual::perform);
    if (manual.hasVirtualTime) {
      manual.callersTurn.acquireUninterruptibly();
    }
    try {
      manual.result(manual.started);
      return manual;
    } catch (IOException | RuntimeException e) {
      manual.run.stop();
      throw e;
    }
  }

  private void perform() {
    try {
      report.complete(run.perform());
    } catch (IOException | RuntimeException | Error e) {
      report.completeExceptionally(e);
    } finally {
      callersTurn.release();
    }
  }

  /// Blocks the simulation's thread until the caller waits for it to advance by `nanos`.
  void awaitTurn(long nanos) {
    callersTurn.release();
    simulationsTurn.acquireUninterruptibly();
    virtualNanos += nanos;
  }

  /// Lets the simulation take one step.
  private void advance() throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("interrupted");
    }
    simulationsTurn.release();
    callersTurn.acquireUninterruptibly();
  }

  private long nowNanos() {
    return hasVirtualTime ? virtualNanos : System.nanoTime();
  }

  /// Called when the clients start.
  public void begins(Cluster cluster, Nemesis nemesis) {
    started.complete(new Started(cluster, nemesis));
  }

  /// Returns whether the caller has finished injecting faults.
  boolean isOver() {
    return isFinished;
  }

  /// Returns the cluster, for inspection only.
  public Cluster cluster() {
    return started.join().cluster();
  }

  /// Waits until `count` more operations have succeeded.
  ///
  /// @throws IOException if the run ends first or no operation succeeds within the timeout
  public void awaitOperations(long count) throws IOException {
    long ok = run.progress().snapshot().ok();
    long expected = ok + count;
    long deadline = nowNanos() + TIMEOUT_NANOS;
    while (ok < expected) {
      pause(deadline, "no operation has succeeded for 30 s");
      long now = run.progress().snapshot().ok();
      if (now > ok) {
        ok = now;
        deadline = nowNanos() + TIMEOUT_NANOS;
      }
    }
  }

  private void pause(long deadline, String timeoutMessage) throws IOException {
    if (nowNanos() > deadline) {
      throw new IOException(timeoutMessage);
    }
    if (report.isDone()) {
      throw new IOException("the run has ended");
    }
    if (hasVirtualTime) {
      advance();
    } else if (!Await.sleep(POLL_INTERVAL)) {
      throw new InterruptedIOException("interrupted");
    }
  }

  /// Injects a fault and waits until it is active. If it targets the leader, first waits for one to
  /// be elected.
  ///
  /// @throws IOException if the injection fails
  /// @throws UnsupportedOperationException if the cluster does not support the fault
  public void inject(Fault fault) throws IOException {
    fault.needs().forEach(cluster().capabilities()::require);
    long deadline = nowNanos() + TIMEOUT_NANOS;
    while (fault.needsLeader()
        && cluster().leader().isEmpty()
        && cluster().topology().isSingleGroup()) {
      pause(deadline, fault + ": no leader was elected within 30 s");
    }
    int entry = started.join().nemesis().newEntry();
    faults.put((long) entry, fault);
    active.add(entry);
    Incident incident = result(started.join().nemesis().inject(entry, fault));
    if (incident.fault().isEvent() || incident.phase() == FaultPhase.MISSED) {
      active.removeLast();
    }
    require(FaultPhase.IN_FORCE, incident);
  }

  /// Returns a plan of the faults of this run as they were requested.
  Plan plan(List<RecordedFault> recorded) {
    return Plan.replay(
        recorded, fault -> faults.getOrDefault(fault.id(), Fault.parse(fault.fault().text())));
  }

  /// Heals all faults and waits for completion.
  ///
  /// @throws IOException if a fault cannot be healed
  public void heal() throws IOException {
    List<Incident> results = new ArrayList<>();
    while (!active.isEmpty()) {
      results.add(result(started.join().nemesis().heal(active.removeLast())));
    }
    for (Incident incident : results) {
      require(FaultPhase.HEALED, incident);
    }
  }

  private static void require(FaultPhase expected, Incident incident) throws IOException {
    if (incident.phase() != expected) {
      throw new IOException("%s: %s".formatted(incident.fault(), incident.detail()));
    }
  }

  /// Heals all faults, waits for the cluster to recover or time out, and judges the run.
  public RunReport end() throws IOException {
    isFinished = true;
    return result(report);
  }

  /// Waits for `future`, and fails if the run ends first.
  private <T> T result(CompletableFuture<T> future) throws IOException {
    while (hasVirtualTime && !future.isDone() && !report.isDone()) {
      advance();
    }
    try {
      CompletableFuture.anyOf(future, report).get();
      if (!future.isDone()) {
        throw new IOException("the run has ended");
      }
      return future.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }
}
