package dev.labrys.harness.engine.host;

import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecorder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// Records the stalls and shortages of this machine, and the resources and traffic of the nodes,
/// until it is closed.
public final class HostMonitor implements AutoCloseable {
  /// The interval between measurements, and thus the delay with which stalls are recorded.
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// The shortest stall that is recorded.
  private static final long MIN_STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /// The free memory or disk space below which the host is exhausted.
  private static final long MIN_FREE_BYTES = 128 << 20;

  private final Cluster cluster;
  private final Path history;
  private final RunRecorder recorder;
  private final long originNanos;

  private final StallWatch host = StallWatch.start();
  private final Queue<HostStall> lags = new ConcurrentLinkedQueue<>();
  private final CpuWait wait = new CpuWait();
  private final Thread thread;
  private Future<?> measurement = CompletableFuture.completedFuture(true);
  private long recordedUntilNanos = host.report().fromNanos();
  private volatile boolean isClosed;

  /// The time from which a machine of the nodes has been unreachable.
  private final AtomicLong lostNanos = new AtomicLong(Long.MAX_VALUE);

  /// Starts monitoring.
  ///
  /// @param history the file that `recorder` writes
  /// @param originNanos the value of [System#nanoTime] at the start of the run
  /// @param onHostLost ends the run, because a machine of its nodes is unreachable

  public HostMonitor(
      Cluster cluster, Path history, RunRecorder recorder, long originNanos, Runnable onHostLost) {
    this.cluster = cluster;
    this.history = history;
    this.recorder = recorder;
    this.originNanos = originNanos;
    cluster
        .find(Cluster.Remote.class)
        .ifPresent(remote -> remote.watchHosts(new RemoteHosts(onHostLost)));
    cluster
        .find(Cluster.Monitored.class)
        .ifPresent(local -> {
          local.onLinkLag(this::addLag);
          // A node must be seen once while it runs.
          countTraffic(local);
        });
    this.thread = Thread.ofPlatform().name("host monitor").start(this::watch);
  }

  /// Records the condition of the other machines, while this monitor is open.
  private final class RemoteHosts implements Cluster.HostListener {
    private final Runnable onLost;

    RemoteHosts(Runnable onLost) {
      this.onLost = onLost;
    }

    @Override
    public void stalled(String name, long startNanos, long nanos) {
      if (!isClosed && nanos >= MIN_STALL_NANOS) {
        recorder.record(
            new Entry.HostStalled(
                Math.max(0, startNanos - originNanos),
                nanos,
                name + " or the network to it was slow"));
      }
    }

    @Override
    public void lost(long sinceNanos, String reason) {
      if (!isClosed) {
        lostNanos.accumulateAndGet(Math.max(0, sinceNanos - originNanos), Math::min);
        recorder.record(new Entry.HostLost(reason));
        onLost.run();
      }
    }
  }

  /// Records measurements periodically, so that they survive if the runner is killed.
  private void watch() {
    try {
      while (!isClosed) {
        LockSupport.parkNanos(INTERVAL_NANOS);
        sync();
        recordReport(host.report());
        recordExhaustion(recorder, history);
        if (cluster instanceof Cluster.Monitored local) {
          // A host that hangs must not keep this machine from being monitored.
          if (measurement.isDone()) {
            measurement =
                CompletableFuture.runAsync(
                    () -> {
                      countTraffic(local);
                      cluster.nodes().forEach(node -> measure(local, node));
                    },
                    task -> Thread.ofPlatform().daemon().name("resource meter").start(task));
          }
        }
      }
    } catch (UncheckedIOException _) {
      // The record cannot be written, which the run reports when it closes the recorder.
    }
  }

  /// Keeps a lag for the next report, because a proxy must not wait for the recorder.
  private void addLag(long startNanos, long nanos) {
    if (!isClosed && nanos >= MIN_STALL_NANOS) {
      lags.add(new HostStall(startNanos, nanos, StallCause.PROXIES));
    }
  }

  private void countTraffic(Cluster.Monitored local) {
    SortedMap<String, Long> counts = new TreeMap<>();
    try {
      for (NodeId node : cluster.nodes()) {
        local.receivedBytes(node).ifPresent(bytes -> counts.put(node.name(), bytes));
      }
    } catch (IOException _) {
      // The next count includes these bytes.
    }
    if (counts.size() == cluster.nodes().size() && !isClosed) {
      recorder.record(new Entry.TrafficCounted(counts));
    }
  }

  private void measure(Cluster.Monitored local, NodeId node) {
    try {
      local
          .measure(node)
          .ifPresent(used -> {
            if (!isClosed) {
              recorder.record(used);
            }
          });
    } catch (IOException _) {
      // The chart has a gap.
    }
  }

  /// Records whether this machine is out of memory, or of space on the disk of `file`.
  public static void recordExhaustion(RunRecorder recorder, Path file) {
    try {
      if (file.toFile().getUsableSpace() < MIN_FREE_BYTES) {
        recorder.record(new Entry.HostExhausted("disk space"));
      }
      if (Files.readAllLines(Path.of("/proc/meminfo")).stream()
          .anyMatch(line ->
              line.startsWith("MemAvailable:")
                  && Long.parseLong(line.replaceAll("\\D", "")) < MIN_FREE_BYTES >> 10)) {
        recorder.record(new Entry.HostExhausted("memory"));
      }
    } catch (IOException _) {
      // Without a measurement, the host is not blamed.
    }
  }

  /// Syncs the history to disk, as nodes do with their logs, and records a slow sync as a stall.
  private void sync() {
    long start = System.nanoTime();
    try (FileChannel file = FileChannel.open(history, StandardOpenOption.WRITE)) {
      file.force(false);
      record(new HostStall(start, System.nanoTime() - start, StallCause.DISK));
    } catch (IOException e) {
      // The recorder reports it.
    }
  }

  /// Records the stalls since the last report, and the time until which the machine was monitored.
  private void recordReport(HostReport report) {
    report.stalls().stream()
        .filter(stall -> stall.startNanos() - recordedUntilNanos >= 0)
        .forEach(this::record);
    while (!lags.isEmpty()) {
      record(lags.remove());
    }
    wait.next(
            Stream.concat(
                Stream.of(ProcessHandle.current()),
                cluster instanceof Cluster.Monitored local
                    ? local.processes()
                    : ProcessHandle.current().descendants()))
        .ifPresent(this::record);
    recordedUntilNanos = report.toNanos();
    recorder.record(
        new Entry.HostMonitored(
            Math.max(0, recordedUntilNanos - originNanos), report.longestDelayNanos()));
  }

  private void record(HostStall stall) {
    record(recorder, stall.startNanos() - originNanos, stall.nanos(), stall.cause());
  }

  /// Records a delay of `nanos`, unless it is too short.
  public static void record(RunRecorder recorder, long fromNanos, long nanos, StallCause cause) {
    if (nanos >= MIN_STALL_NANOS) {
      recorder.record(new Entry.HostStalled(Math.max(0, fromNanos), nanos, cause.meaning()));
    }
  }

  /// Stops, and records the last measurements.
  @Override
  public void close() {
    isClosed = true;
    LockSupport.unpark(thread);
    StallWatch.join(thread);
    host.close();
    // An interrupt must not abort the last measurements.
    boolean isInterrupted = Thread.interrupted();
    recordReport(host.report());
    if (lostNanos.get() != Long.MAX_VALUE) {
      // No outage since then can be blamed on the system.
      recorder.record(
          new Entry.HostStalled(
              lostNanos.get(),
              System.nanoTime() - originNanos - lostNanos.get(),
              "a host was unreachable"));
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
