package dev.labrys.cluster.machine;

import dev.labrys.cluster.Bridge;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Delays and throttles packets on a bridge: it sends copies of them later, while a [PacketFilter]
/// drops the originals. Unlike netem, which many kernels lack, this survives the restart of a
/// container.
final class DelayLine implements AutoCloseable {
  /// The maximum total size of the delayed packets. Further packets are dropped, as by a router
  /// whose buffer is full.
  private static final int MAX_HELD_BYTES = 64 << 20;

  /// A throttled link drops the packets that would wait for longer, which slows their sender down.
  private static final long MAX_QUEUED_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final int MAX_WAIT_MILLIS = 50;

  private final Thread thread;
  private final RandomGenerator random;
  private final CompletableFuture<Boolean> opened = new CompletableFuture<>();
  private volatile Map<AddressPair, Shaping> delays = Map.of();
  private volatile boolean isClosed;
  private volatile @Nullable Throwable failure;

  private final long originNanos = System.nanoTime();
  private final PriorityQueue<Held> held =
      new PriorityQueue<>(Comparator.comparingLong(Held::dueNanos));
  private final Map<AddressPair, Long> lastDueNanos = new HashMap<>();
  private final Map<AddressPair, Long> busyUntilNanos = new HashMap<>();
  private int heldBytes;

  private record Held(long dueNanos, ByteBuffer frame) {}

  private DelayLine(Bridge bridge, RandomGenerator random) {
    this.random = random;
    this.thread = Thread.ofPlatform().daemon().name("delay-line").unstarted(() -> run(bridge));
  }

  /// Starts a line that delays nothing yet.
  static DelayLine start(Bridge bridge, RandomGenerator random) throws IOException {
    DelayLine line = new DelayLine(bridge, random);
    line.thread.start();
    try {
      line.opened.join();
      return line;
    } catch (CompletionException e) {
      throw new IOException("can't delay packets: " + e.getCause(), e);
    }
  }

  /// Sets the delay of the packets that arrive from now on.
  void set(Map<AddressPair, Shaping> newDelays) throws IOException {
    if (!thread.isAlive()) {
      throw new IOException("the thread that delays packets has failed: " + failure, failure);
    }
    delays = Map.copyOf(newDelays);
  }

  private void run(Bridge bridge) {
    try (BridgeTap socket = BridgeTap.open(bridge)) {
      opened.complete(true);
      while (!isClosed) {
        Optional<byte[]> frame = socket.receive(sendDue(socket));
        if (frame.isPresent()) {
          hold(frame.get());
        }
      }
    } catch (IOException | RuntimeException | LinkageError e) {
      failure = e;
      opened.completeExceptionally(e);
    }
  }

  /// Sends the frames that are due, and returns how many milliseconds the next one can wait.
  private int sendDue(BridgeTap socket) {
    while (!held.isEmpty()) {
      long remainingNanos = held.element().dueNanos() - nowNanos();
      if (remainingNanos > 0) {
        return Math.clamp(Math.ceilDiv(remainingNanos, 1_000_000), 1, MAX_WAIT_MILLIS);
      }
      byte[] frame = held.remove().frame().array();
      heldBytes -= frame.length;
      socket.send(frame);
    }
    return MAX_WAIT_MILLIS;
  }

  private void hold(byte[] frame) throws IOException {
    AddressPair pair = BridgeTap.addresses(frame);
    Shaping delay = delays.get(pair);
    long queuedNanos = Math.max(0, busyUntilNanos.getOrDefault(pair, 0L) - nowNanos());
    if (delay != null && heldBytes < MAX_HELD_BYTES && queuedNanos < MAX_QUEUED_NANOS) {
      long sentNanos =
          nowNanos()
              + queuedNanos
              + TimeUnit.SECONDS.toNanos(frame.length) / delay.bytesPerSecond();
      busyUntilNanos.put(pair, sentNanos);
      long drawn =
          sentNanos
              + delay.delayNanos()
              + random.nextLong(-delay.jitterNanos(), delay.jitterNanos() + 1);
      // Jitter must not reorder packets, which TCP would mistake for loss.
      long due = lastDueNanos.merge(pair, drawn, (last, next) -> Math.max(last + 1, next));
      held.add(new Held(due, ByteBuffer.wrap(frame)));
      heldBytes += frame.length;
    }
  }

  private long nowNanos() {
    return System.nanoTime() - originNanos;
  }

  @Override
  public void close() {
    isClosed = true;
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
