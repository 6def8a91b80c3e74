package dev.labrys.harness.engine;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.history.record.Entry;
import dev.labrys.workload.ClientPool;
import dev.labrys.workload.Preload;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Writes the [Preload] of a run, and gives up if the cluster stops accepting it.
final class Preloading {
  /// The recovery bounds for which it waits for the next acknowledgment.
  private static final int MAX_BOUNDS = 3;

  private final Preload preload;
  private final Timeline timeline;
  private final long patienceNanos;
  private volatile String lastError = "no reply";
  private int written;
  private long writtenNanos;

  Preloading(Experiment experiment, Timeline timeline) {
    this.preload = preload(experiment.load());
    this.timeline = timeline;
    this.patienceNanos = MAX_BOUNDS * experiment.nemesis().recovery().toNanos();
  }

  private static Preload preload(Experiment.Load load) {
    return new Preload(load.preload(), load.valueSize());
  }

  /// Returns a time that suffices even for a slow cluster.
  static Duration timeout(Experiment.Load load) {
    return Duration.ofSeconds(2L * preload(load).count());
  }

  CompletableFuture<Void> start(ClientPool clients) {
    writtenNanos = timeline.nowNanos();
    clients.onRequest(request -> {
      if (!request.error().isEmpty()) {
        lastError = request.error();
      }
    });
    return clients.run(preload, () -> 0);
  }

  /// Returns whether no write has been acknowledged for too long. It must be called often.
  boolean isStuck() {
    if (preload.written() > written) {
      written = preload.written();
      writtenNanos = timeline.nowNanos();
    }
    return timeline.nowNanos() - writtenNanos > patienceNanos;
  }

  String describeProgress() {
    return "preloading: %,d of %,d values".formatted(preload.written(), preload.count());
  }

  Entry.Preloaded result() {
    return new Entry.Preloaded(preload.written(), preload.count(), lastError);
  }

  /// Returns the reads with which the audit samples the data.
  List<Action> sample() {
    return preload.finalReads().toList();
  }
}
