package dev.labrys.simulator.protocol;

import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.api.Nodes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The child processes of one command. Each hosts one run at a time, and is then reused.
///
/// This class is thread-safe. Children never outlive the JVM, even if the pool is not closed.
public final class ChildPool implements Adapter {
  /// A step normally takes microseconds, so that even an overloaded machine stays far below this.
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

  /// An idle child costs memory and processor time, which add up in a JVM that tests many programs.
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  /// The longest wait for a busy child, so that a run that hangs does not hold up the others.
  private static final Duration TURN_TIMEOUT = Duration.ofSeconds(30);

  private final List<String> command;
  private final Map<String, String> environment;
  private final Duration stepTimeout;
  private final Executor afterIdleTimeout;
  private final AtomicLong releases = new AtomicLong();
  private final Deque<Child> idle = new ConcurrentLinkedDeque<>();
  private final Map<Long, Child.Exhausted> hangs = new ConcurrentHashMap<>();
  private Optional<Semaphore> turns = Optional.empty();
  private @Nullable Set<Feature> features;

  /// @param environment variables to add to those of this process
  public ChildPool(List<String> command, Map<String, String> environment) {
    this(command, environment, STEP_TIMEOUT);
  }

  public ChildPool(List<String> command, Map<String, String> environment, Duration stepTimeout) {
    this(
        command,
        environment,
        stepTimeout,
        CompletableFuture.delayedExecutor(
            IDLE_TIMEOUT.toSeconds(),
            TimeUnit.SECONDS,
            task -> Thread.ofPlatform().daemon().name("simulator-idle").start(task)));
  }

  ChildPool(
      List<String> command,
      Map<String, String> environment,
      Duration stepTimeout,
      Executor afterIdleTimeout) {
    this.command = List.copyOf(command);
    this.environment = Map.copyOf(environment);
    this.stepTimeout = stepTimeout;
    this.afterIdleTimeout = afterIdleTimeout;
  }

  /// Makes further runs wait while `children` are busy, and returns this pool, which must not have
  /// been used yet. That suits a child that needs many seconds to warm up.
  public ChildPool limitedTo(int children) {
    turns = Optional.of(new Semaphore(children, true));
    return this;
  }

  /// Returns the features that the adapter declares. The first call starts a child.
  @Override
  public synchronized Set<Feature> features() throws IOException {
    if (features == null) {
      Child child = acquire();
      features = child.features();
      release(child);
    }
    return features;
  }

  @Override
  public Nodes open() throws IOException {
    Runnable endTurn = awaitTurn();
    try {
      return new ChildNodes(this, acquire(), endTurn);
    } catch (IOException | RuntimeException e) {
      endTurn.run();
      throw e;
    }
  }

  /// Returns the action that ends the turn.
  private Runnable awaitTurn() throws InterruptedIOException {
    try {
      return turns.isPresent()
              && turns.get().tryAcquire(TURN_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
          ? turns.get()::release
          : () -> {};
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /// Remembers a confirmed hang by the fingerprint of the steps that have led to it.
  void rememberHang(long fingerprint, Child.Exhausted hang) {
    hangs.put(fingerprint, hang);
  }

  Optional<Child.Exhausted> hangAt(long fingerprint) {
    return Optional.ofNullable(hangs.get(fingerprint));
  }

  void release(Child child) {
    long release = releases.incrementAndGet();
    idle.push(child);
    afterIdleTimeout.execute(() -> {
      if (releases.get() == release) {
        disconnect();
      }
    });
  }

  private Child acquire() throws IOException {
    for (Child child = idle.poll(); child != null; child = idle.poll()) {
      if (child.isReusable()) {
        child.clearOutput();
        return child;
      }
      child.close();
    }
    return start();
  }

  /// Starts a child that no earlier run has affected.
  Child start() throws IOException {
    return Child.start(command, environment, stepTimeout);
  }

  /// Lets the idle children exit. It also waits for those that are already exiting because they
  /// were idle.
  @Override
  public synchronized void disconnect() {
    for (Child child = idle.poll(); child != null; child = idle.poll()) {
      child.disconnect();
    }
  }

  @Override
  public void close() {
    for (Child child = idle.poll(); child != null; child = idle.poll()) {
      child.close();
    }
  }
}
