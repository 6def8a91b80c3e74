package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.WallClock;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.BestEffort;
import dev.labrys.cluster.host.FileTrees;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// The adjustable wall clocks of a cluster's nodes.
final class AdjustableClocks implements Closeable {

  /// The update interval of drifting clocks. A shorter interval would have little observable
  /// effect.
  private static final long TICK_MILLIS = 50;

  /// The maximum difference between two readings of correct clocks, in milliseconds.
  private static final long TOLERANCE_MILLIS = 20;

  private static final int MAX_ATTEMPTS = 40;
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);
  private static final double NANOS_PER_MILLI = 1e6;

  private final Path folder;
  private final Faketime faketime = Faketime.find();
  private final Map<NodeId, AdjustableClock> clocks = new ConcurrentHashMap<>();

  /// Nodes whose time has not been checked since the last change.
  private final Set<NodeId> unverified = ConcurrentHashMap.newKeySet();

  private final ScheduledExecutorService ticker =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("adjustable-clocks").factory());
  private volatile String failure = "";

  /// @param folder the run folder, which holds the clock files until [#close]
  AdjustableClocks(Path folder) {
    this.folder = folder;
    var _ = ticker.scheduleAtFixedRate(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    for (AdjustableClock clock : clocks.values()) {
      if (!clock.isSteady()) {
        try {
          clock.tick();
        } catch (IOException e) {
          failure = e.toString();
        }
      }
    }
  }

  /// Returns the files and folders that must be visible to a node.
  Set<Path> mountPaths(NodeId node) throws IOException {
    return Set.of(faketime.library(), clockFor(node).folder());
  }

  /// Returns the environment for a node.
  ///
  /// @param toNodePath maps a host path to the path seen by the node
  SortedMap<String, String> environment(NodeId node, UnaryOperator<Path> toNodePath)
      throws IOException {
    return Faketime.environment(
        toNodePath.apply(faketime.library()), toNodePath.apply(clockFor(node).folder()));
  }

  private AdjustableClock clockFor(NodeId node) throws IOException {
    AdjustableClock clock = clocks.get(node);
    if (clock == null) {
      clock = new AdjustableClock(folder.resolve(node.name() + ".clock"));
      clocks.put(node, clock);
    }
    return clock;
  }

  /// Sets the offset and drift of a node's clock. [#check] verifies that it took effect.
  void set(NodeId node, WallClock desired) throws IOException {
    clockFor(node).set(desired);
    unverified.add(node);
  }

  /// Checks the time of a running node, if it has changed since the last check.
  ///
  /// @param readClock reads the node's clock in epoch milliseconds
  /// @throws IOException if the node's clock differs from the expected time
  void check(NodeId node, Supplier<OptionalLong> readClock) throws IOException {
    if (!unverified.contains(node)) {
      return;
    }
    String mismatch = "";
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      if (!failure.isEmpty()) {
        throw new IOException("the clock of %s can't be set: %s".formatted(node, failure));
      }
      mismatch = mismatch(clockFor(node), readClock);
      if (mismatch.isEmpty()) {
        unverified.remove(node);
        return;
      }
      if (!Await.sleep(RETRY_INTERVAL)) {
        throw new InterruptedIOException("interrupted");
      }
    }
    throw new IOException("%s has the wrong time: %s".formatted(node, mismatch));
  }

  /// Describes how the node's clock differs from the expected time; empty if it matches.
  private static String mismatch(AdjustableClock clock, Supplier<OptionalLong> readClock) {
    long offsetBefore = clock.offsetNanos();
    long before = System.currentTimeMillis();
    OptionalLong reported = readClock.get();
    long after = System.currentTimeMillis();
    long offsetAfter = clock.offsetNanos();
    if (reported.isEmpty()) {
      return "it does not report its time";
    }
    double min = before + Math.min(offsetBefore, offsetAfter) / NANOS_PER_MILLI - TOLERANCE_MILLIS;
    double max = after + Math.max(offsetBefore, offsetAfter) / NANOS_PER_MILLI + TOLERANCE_MILLIS;
    return reported.getAsLong() >= min && reported.getAsLong() <= max
        ? ""
        : "it is ahead by %d ms, expected %d ms"
            .formatted(reported.getAsLong() - before, Math.round(offsetAfter / NANOS_PER_MILLI));
  }

  /// Stops all clocks and removes their files.
  @Override
  public void close() throws IOException {
    ticker.shutdown();
    Await.untilUninterruptibly(Duration.ofSeconds(1), ticker::isTerminated);
    BestEffort.forEach(clocks.values(), clock -> FileTrees.delete(clock.folder()));
  }
}
