package dev.labrys.harness.engine;

import dev.labrys.history.Outcome;
import dev.labrys.nemesis.FaultIncident;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/// The progress of a run. This class is thread-safe.
public final class Progress {
  private final LongAdder ok = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final LongAdder unknown = new LongAdder();
  private final Map<Long, String> faults = new ConcurrentSkipListMap<>();
  private volatile String step = "";
  private volatile long loadStartNanos;
  private volatile boolean hasLoadStarted;
  private volatile String anomaly = "";
  private volatile Supplier<String> leader = () -> "leader not known";

  /// A snapshot of the progress.
  ///
  /// @param step the current step, for display
  /// @param loadNanos the elapsed time of the load; 0 before it starts
  /// @param leader the leader, for display
  /// @param faults the active faults
  /// @param anomaly the most recent warning; empty if there is none
  public record Snapshot(
      String step,
      long loadNanos,
      long ok,
      long failed,
      long unknown,
      String leader,
      List<String> faults,
      String anomaly) {}

  public Snapshot snapshot() {
    return new Snapshot(
        step,
        hasLoadStarted ? System.nanoTime() - loadStartNanos : 0,
        ok.sum(),
        failed.sum(),
        unknown.sum(),
        leader.get(),
        List.copyOf(faults.values()),
        anomaly);
  }

  void step(String text) {
    step = text;
  }

  void startLoad(Supplier<String> leaderDescription) {
    leader = leaderDescription;
    loadStartNanos = System.nanoTime();
    hasLoadStarted = true;
  }

  void count(Outcome outcome) {
    switch (outcome) {
      case Outcome.Ok _ -> ok.increment();
      case Outcome.Failed _ -> failed.increment();
      case Outcome.Unknown _ -> unknown.increment();
    }
  }

  /// Returns how many operations have completed.
  long completed() {
    return ok.sum() + failed.sum() + unknown.sum();
  }

  void onIncident(FaultIncident incident) {
    switch (incident.phase()) {
      case BEGINS -> faults.put(incident.entry(), incident.fault().toString());
      case HEALED -> faults.remove(incident.entry());
      case FAILED -> anomaly("fault failed: " + incident.fault() + ": " + incident.detail());
      case MISSED, IN_FORCE, HEALING -> {}
    }
  }

  void anomaly(String text) {
    anomaly = text;
  }
}
