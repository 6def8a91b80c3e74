package dev.labrys.simulator;

import dev.labrys.cluster.NodeConditions;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.sdk.node.Output;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// The files of one node. Writes reach the disk when they are synced, or else in order after a
/// delay.
public final class SimDisk {
  private static final long MIN_SYNC_NANOS = 50_000;
  private static final long MAX_SYNC_NANOS = 500_000;

  /// The time after which the operating system writes unsynced data back.
  private static final long WRITEBACK_NANOS = 5_000_000_000L;

  private static final long MAX_BYTES = 256L << 20;

  private final Simulation simulation;
  private final RandomGenerator random;
  private final Map<String, ByteArrayOutputStream> durable = new TreeMap<>();
  private final ArrayDeque<Cached> cached = new ArrayDeque<>();
  private final ArrayDeque<PendingSync> syncs = new ArrayDeque<>();
  private SortedMap<String, byte[]> atLastStart = new TreeMap<>();
  private NodeConditions.Disk condition = NodeConditions.Disk.HEALTHY;
  private long syncDelayNanos;
  private long bytes;
  private boolean isWritebackScheduled;

  private long writes;

  /// A write that is not durable, and the number of those before it.
  private record Cached(long number, Output.Write write) {}

  /// A sync in progress.
  ///
  /// @param writes the number of writes that precede it
  private record PendingSync(long writes, String file, long dueNanos, Runnable done) {
    boolean covers(Cached each) {
      return each.number() < writes && (file.isEmpty() || file.equals(each.write().file()));
    }
  }

  SimDisk(Simulation simulation, RandomGenerator random) {
    this.simulation = simulation;
    this.random = random;
  }

  /// Sets the disk's condition, and an extra delay for later syncs.
  public void set(NodeConditions.Disk condition, long syncDelayNanos) {
    if (this.condition == NodeConditions.Disk.STALLED) {
      simulation.after(0, this::completeSyncs);
    }
    this.condition = condition;
    this.syncDelayNanos = syncDelayNanos;
  }

  boolean hasUnsyncedWrites() {
    return !cached.isEmpty();
  }

  boolean failsOnlySyncs() {
    return condition == NodeConditions.Disk.FAILING;
  }

  boolean isFailing() {
    return condition != NodeConditions.Disk.HEALTHY && condition != NodeConditions.Disk.STALLED;
  }

  /// Returns the files for a starting node. Whatever it can read is durable, as if it had synced
  /// its files during recovery.
  SortedMap<String, byte[]> open() {
    atLastStart = files();
    return files();
  }

  SortedMap<String, byte[]> atLastStart() {
    return new TreeMap<>(atLastStart);
  }

  /// Flushes all writes and returns a copy of the files.
  SortedMap<String, byte[]> files() {
    flush(cached.size());
    SortedMap<String, byte[]> files = new TreeMap<>();
    durable.forEach((name, content) -> files.put(name, content.toByteArray()));
    return files;
  }

  /// Replaces all files of a stopped node.
  public void restore(Map<String, byte[]> files) {
    cached.clear();
    durable.clear();
    bytes = 0;
    files.forEach(this::append);
  }

  void write(Output.Write write) {
    cached.add(new Cached(writes++, write));
    if (!isWritebackScheduled) {
      isWritebackScheduled = true;
      simulation.after(WRITEBACK_NANOS, this::writeBack);
    }
  }

  private void writeBack() {
    isWritebackScheduled = false;
    if (condition != NodeConditions.Disk.STALLED) {
      flush(cached.size());
    }
  }

  /// Calls `done` when the writes so far are durable.
  ///
  /// @param file the only file to sync; empty for all
  void sync(String file, Runnable done) {
    long due =
        simulation.queue().now()
            + Randoms.between(random, MIN_SYNC_NANOS, MAX_SYNC_NANOS)
            + syncDelayNanos;
    syncs.add(new PendingSync(writes, file, due, done));
    simulation.queue().schedule(due, this::completeSyncs);
  }

  private void completeSyncs() {
    while (condition != NodeConditions.Disk.STALLED
        && !syncs.isEmpty()
        && syncs.element().dueNanos() <= simulation.queue().now()) {
      PendingSync sync = syncs.remove();
      cached.stream().filter(sync::covers).forEach(each -> store(each.write()));
      cached.removeIf(sync::covers);
      sync.done().run();
    }
  }

  void cancelSyncs() {
    syncs.clear();
  }

  /// Half of the time, loses all unsynced writes. Otherwise keeps a random prefix of them, which
  /// may end in the middle of an append.
  ///
  /// @return whether anything was lost
  boolean losePower() {
    if (!cached.isEmpty() && random.nextBoolean()) {
      flush(Randoms.between(random, 0, cached.size()));
      if (cached.peek() instanceof Cached(_, Output.Append(String file, byte[] data))
          && data.length > 0) {
        append(file, Arrays.copyOf(data, Randoms.index(random, data.length)));
      }
    }
    boolean isLost = !cached.isEmpty();
    cached.clear();
    return isLost;
  }

  private void flush(long count) {
    for (long i = 0; i < count; i++) {
      store(cached.remove().write());
    }
  }

  private void store(Output.Write write) {
    switch (write) {
      case Output.Append(String file, byte[] data) -> append(file, data);
      case Output.Replace(String file, byte[] data) -> {
        delete(file);
        append(file, data);
      }
      case Output.Delete(String file) -> delete(file);
    }
  }

  private void append(String file, byte[] data) {
    bytes += data.length;
    if (bytes > MAX_BYTES) {
      throw new AdapterException(
          "a node has stored more than %d MiB, most recently in the file '%s'"
              .formatted(MAX_BYTES >> 20, file));
    }
    durable.computeIfAbsent(file, _ -> new ByteArrayOutputStream()).writeBytes(data);
  }

  private void delete(String file) {
    ByteArrayOutputStream content = durable.remove(file);
    bytes -= content == null ? 0 : content.size();
  }
}
