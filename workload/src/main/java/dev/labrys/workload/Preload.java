package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Fills the store before the load. It writes a number to each of many registers that the load does
/// not use, and retries each until a write is acknowledged. Clients pad those numbers.
///
/// Unlike other generators, it is mutable, because it runs only once. This class is thread-safe.
public final class Preload implements Generator {
  /// The name and the model of the workload whose check covers the preloaded registers.
  public static final String WORKLOAD = "register";

  /// The minimum size of a preloaded value, so that much data needs few operations.
  public static final int MIN_VALUE_BYTES = 64 << 10;

  private static final String KEY_PREFIX = "preload-";
  private static final int CONCURRENCY = 4;
  private static final int SAMPLES = 32;

  /// The clients of a node that is down fail at once, so only many failures call for a pause.
  private static final int MAX_PROMPT_RETRIES = 20;

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final int count;
  private final Deque<Value> failed = new ArrayDeque<>();
  private final List<Value> written = new ArrayList<>();
  private int started;
  private long attempts;
  private int failuresInARow;
  private long nextRetryNanos;

  /// Prepares writes that add up to `bytes`.
  ///
  /// @param valueBytes the size of the values of the load
  public Preload(long bytes, int valueBytes) {
    this.count = Math.toIntExact(Math.ceilDiv(bytes, Math.max(valueBytes, MIN_VALUE_BYTES)));
  }

  /// Returns whether an action concerns a preloaded register.
  public static boolean owns(Action action) {
    return action.key() instanceof Value.Text(String key) && key.startsWith(KEY_PREFIX);
  }

  @Override
  public synchronized Choice next(Context context, RandomGenerator random) {
    if (isComplete()) {
      return new Done();
    }
    if (started - written.size() - failed.size() == CONCURRENCY
        || (failed.isEmpty() && started == count)) {
      return new Wait(NO_TIME, this);
    }
    if (failuresInARow >= MAX_PROMPT_RETRIES && context.timeNanos() < nextRetryNanos) {
      return new Wait(nextRetryNanos, this);
    }
    nextRetryNanos = context.timeNanos() + RETRY_NANOS;
    return write(failed.isEmpty() ? Value.of(KEY_PREFIX + ++started) : failed.remove());
  }

  /// The checks rely on unique values, and those of the load are positive.
  private Act write(Value key) {
    attempts++;
    return new Act(new Action(WORKLOAD, "write", key, Value.of(-attempts)), this);
  }

  @Override
  public synchronized Generator completed(int client, Action action, Outcome outcome) {
    if (outcome instanceof Outcome.Ok) {
      written.add(action.key());
      failuresInARow = 0;
    } else {
      failed.add(action.key());
      failuresInARow++;
    }
    return this;
  }

  /// Returns reads of a sample of the registers, from the first that was written to the last.
  @Override
  public synchronized Generator finalReads() {
    int samples = Math.min(SAMPLES, written.size());
    return Generator.each(
        IntStream.range(0, samples)
            .mapToObj(i -> written.get(i * (written.size() - 1) / Math.max(1, samples - 1)))
            .map(key -> new Action(WORKLOAD, "read", key, Value.nil()))
            .toList());
  }

  /// Returns the number of values to write.
  public int count() {
    return count;
  }

  /// Returns the number of writes that have been acknowledged.
  public synchronized int written() {
    return written.size();
  }

  public boolean isComplete() {
    return written() == count;
  }
}
