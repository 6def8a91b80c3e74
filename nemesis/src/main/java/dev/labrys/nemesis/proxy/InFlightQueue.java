package dev.labrys.nemesis.proxy;

import dev.labrys.cluster.LinkState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// The bytes and messages that are on their way through one direction of a connection. Times are
/// those of [System#nanoTime].
final class InFlightQueue {
  private static final int MILLION = 1_000_000;

  /// The memory that each item takes besides its bytes.
  private static final int OVERHEAD_BYTES = 128;

  /// A reordered message waits until up to this many later ones have overtaken it.
  private static final int MAX_OVERTAKERS = 4;

  /// It waits no longer than this for them.
  private static final long MAX_REORDER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final RandomGenerator random;
  private final NavigableSet<Item> items =
      new TreeSet<>(Comparator.comparingLong(Item::dueNanos).thenComparingLong(Item::number));

  /// For each reordered message, how many more messages are to overtake it.
  private final Map<Item, Integer> waiting = new LinkedHashMap<>();

  private long count;
  private long bytes;
  private long lastInOrderNanos = Long.MIN_VALUE;

  /// @param number the position in the order of arrival
  // Items are never compared by their bytes.
  @SuppressWarnings("ArrayRecordComponent")
  private record Item(byte[] bytes, long number, long readNanos, long dueNanos) {}

  InFlightQueue(RandomGenerator random) {
    this.random = random;
  }

  /// Adds bytes that must follow the earlier such bytes. They are late if `state` is a delay.
  void addInOrder(byte[] data, long readNanos, Optional<LinkState> state) {
    long delay =
        state.orElse(null) instanceof LinkState.Delayed(long mean, long jitter)
            ? mean + random.nextLong(-jitter, jitter + 1)
            : 0;
    lastInOrderNanos = Math.max(lastInOrderNanos, readNanos + delay);
    add(new Item(data, count++, readNanos, lastInOrderNanos));
  }

  /// Drops a message, or adds it once or twice, perhaps behind later ones.
  void addMessage(byte[] message, long readNanos, LinkState.Unreliable faults) {
    if (happens(faults.chances().drop())) {
      return;
    }
    if (happens(faults.chances().duplicate())) {
      add(new Item(message, count++, readNanos, readNanos + delay(faults)));
    }
    long dueNanos = readNanos + delay(faults);
    if (happens(faults.chances().reorder())) {
      Item late = new Item(message, count++, readNanos, dueNanos + MAX_REORDER_NANOS);
      waiting.put(late, 1 + random.nextInt(MAX_OVERTAKERS));
      add(late);
    } else {
      add(new Item(message, count++, readNanos, dueNanos));
    }
  }

  private boolean happens(int partsPerMillion) {
    return random.nextInt(MILLION) < partsPerMillion;
  }

  private long delay(LinkState.Unreliable faults) {
    return random.nextLong(faults.minNanos(), faults.maxNanos() + 1);
  }

  private void add(Item item) {
    items.add(item);
    bytes += item.bytes().length + OVERHEAD_BYTES;
  }

  /// Restores the order of arrival, and gives everything the delay of another state.
  void reschedule(Optional<LinkState> state) {
    List<Item> all = items.stream().sorted(Comparator.comparingLong(Item::number)).toList();
    long nowNanos = System.nanoTime();
    items.clear();
    waiting.clear();
    bytes = 0;
    lastInOrderNanos = Long.MIN_VALUE;
    all.forEach(item -> addInOrder(item.bytes(), Math.min(item.readNanos(), nowNanos), state));
  }

  /// Returns the time until the next item is due; [Long#MAX_VALUE] if there is none.
  long nanosUntilDue(long nowNanos) {
    return items.isEmpty() ? Long.MAX_VALUE : items.first().dueNanos() - nowNanos;
  }

  /// Removes and returns the next item.
  byte[] take() {
    Item next = items.removeFirst();
    bytes -= next.bytes().length + OVERHEAD_BYTES;
    waiting.remove(next);
    waiting.replaceAll(
        (item, overtakers) -> item.number() < next.number() ? overtakers - 1 : overtakers);
    for (Item item :
        waiting.keySet().stream().filter(each -> waiting.getOrDefault(each, 0) == 0).toList()) {
      waiting.remove(item);
      items.remove(item);
      items.add(
          new Item(
              item.bytes(), item.number(), item.readNanos(), item.dueNanos() - MAX_REORDER_NANOS));
    }
    return next.bytes();
  }

  boolean isEmpty() {
    return items.isEmpty();
  }

  /// Returns the memory that the items take.
  long bytes() {
    return bytes;
  }
}
