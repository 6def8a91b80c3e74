package dev.labrys.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The operations of a run in invocation order, with its faults and notes on the same timeline.
/// Immutable. Use [HistoryBuilder] to build one; it rejects ill-formed histories.
///
/// @param operations all operations, including failed ones, in invocation order
/// @param annotations faults and notes, in journal order
public record History(List<Operation> operations, List<Event> annotations) {
  public History {
    operations = ListView.copyOf(operations);
    annotations = List.copyOf(annotations);
  }

  public History(List<Operation> operations) {
    this(operations, List.of());
  }

  public int size() {
    return operations.size();
  }

  /// Returns the events of this history in order: invocations, completions and annotations.
  ///
  /// Annotations have no position of their own. They are placed in the gaps between operation
  /// positions, which a [HistoryBuilder] always leaves, or else by time.
  public List<Event> journal() {
    long[] packedEvents = packedEvents();
    List<Event> journal = new ArrayList<>(packedEvents.length + annotations.size());
    int annotation = 0;
    for (long packed : packedEvents) {
      Event event = eventAt(packed, journal.isEmpty() ? 0 : journal.getLast().time());
      while (annotation < annotations.size()
          && precedes(annotations.get(annotation), event, packed >>> 32, journal.size())) {
        journal.add(annotations.get(annotation++));
      }
      journal.add(event);
    }
    journal.addAll(annotations.subList(annotation, annotations.size()));
    return List.copyOf(journal);
  }

  private static boolean precedes(Event annotation, Event event, long position, int next) {
    return annotation.time() < event.time()
        || (annotation.time() == event.time() && position > next);
  }

  /// Returns every invocation and completion in order, as `position << 32 | operation << 1 |
  /// isReturn`.
  private long[] packedEvents() {
    long[] packedEvents = new long[operations.size() * 2];
    int size = 0;
    for (int i = 0; i < operations.size(); i++) {
      Operation operation = operations.get(i);
      packedEvents[size++] = (long) operation.callPosition() << 32 | (long) i << 1;
      if (operation.returnPosition() != Operation.NEVER
          || !(operation.outcome() instanceof Outcome.Unknown)) {
        packedEvents[size++] = (long) operation.returnPosition() << 32 | (long) i << 1 | 1;
      }
    }
    Arrays.sort(packedEvents, 0, size);
    return Arrays.copyOf(packedEvents, size);
  }

  private Event eventAt(long packed, long previousTime) {
    Operation operation = operations.get((int) (packed >>> 1) & Integer.MAX_VALUE);
    if ((packed & 1) != 0) {
      boolean isTimed = operation.returnTime() != Operation.NEVER_TIME;
      return new Event.Completed(
          operation.process(),
          operation.outcome(),
          isTimed ? operation.returnTime() : previousTime);
    }
    return new Event.Invoked(
        operation.process(),
        operation.function(),
        operation.key(),
        operation.input(),
        operation.callTime());
  }
}
