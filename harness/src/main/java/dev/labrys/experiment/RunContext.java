package dev.labrys.experiment;

import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.workload.Workload;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/// The shared state of a run: its experiment, its progress, and whether it should stop early.
public final class RunContext {
  private final Experiment experiment;
  private final Workload workload;
  private final Progress progress = new Progress();
  private final Optional<ManualRun> manual;
  private final Queue<Notes.Note.Stalled> stalls = new ConcurrentLinkedQueue<>();
  private volatile boolean isConfirmingOutage;
  private volatile boolean isStopped;
  private volatile boolean isCancelled;
  private volatile boolean isViolated;
  private volatile boolean endsAtViolation;
  private volatile Consumer<PolledStatus> statusListener = _ -> {};

  RunContext(Experiment experiment) {
    this(experiment, Optional.empty());
  }

  RunContext(Experiment experiment, Optional<ManualRun> manual) {
    this.experiment = experiment;
    this.manual = manual;
    this.workload = experiment.load().resolvedWorkload();
  }

  public Experiment experiment() {
    return experiment;
  }

  /// Returns the controller of a run whose faults are injected manually.
  public Optional<ManualRun> manual() {
    return manual;
  }

  Workload workload() {
    return workload;
  }

  Progress progress() {
    return progress;
  }

  /// Returns the host stalls so far. Thread-safe.
  Queue<Notes.Note.Stalled> stalls() {
    return stalls;
  }

  void setStatusListener(Consumer<PolledStatus> listener) {
    statusListener = listener;
  }

  void onPolled(PolledStatus polled) {
    statusListener.accept(polled);
  }

  boolean isConfirmingOutage() {
    return isConfirmingOutage;
  }

  void setConfirmingOutage(boolean isConfirming) {
    isConfirmingOutage = isConfirming;
  }

  /// Requests the run to stop. Thread-safe.
  void stop() {
    isCancelled = true;
    isStopped = true;
  }

  void setEndsAtViolation(boolean enabled) {
    endsAtViolation = enabled;
  }

  /// Stops a fail-fast run, because a violation was found. Thread-safe.
  void onViolation() {
    if (endsAtViolation) {
      isViolated = true;
      isStopped = true;
    }
  }

  boolean endsAtViolation() {
    return endsAtViolation;
  }

  /// Returns whether [#stop] was called.
  boolean isCancelled() {
    return isCancelled;
  }

  boolean isViolated() {
    return isViolated;
  }

  boolean isStopped() {
    return isStopped;
  }
}
