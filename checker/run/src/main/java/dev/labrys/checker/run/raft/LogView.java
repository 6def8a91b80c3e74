package dev.labrys.checker.run.raft;

import dev.labrys.sdk.node.Event;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A node's log, as it has reported it.
final class LogView {
  /// The term of an entry that is compacted or missing.
  static final long UNKNOWN = -1;

  private final List<Event.Entry> entries = new ArrayList<>();
  private Position snapshot = Position.ZERO;

  Position snapshot() {
    return snapshot;
  }

  long lastIndex() {
    return snapshot.index() + entries.size();
  }

  Position last() {
    return at(lastIndex());
  }

  Position at(long index) {
    return new Position(index, termAt(index));
  }

  Event.@Nullable Entry entry(long index) {
    return index > snapshot.index() && index <= lastIndex()
        ? entries.get((int) (index - snapshot.index() - 1))
        : null;
  }

  long termAt(long index) {
    Event.Entry entry = entry(index);
    if (entry != null) {
      return entry.term();
    }
    return index == snapshot.index() ? snapshot.term() : UNKNOWN;
  }

  /// Returns whether the log contains this entry, or has compacted its index.
  boolean covers(Position position) {
    return position.index() < snapshot.index() || termAt(position.index()) == position.term();
  }

  void append(Event.Entry entry) {
    entries.add(entry);
  }

  /// Removes the entries from `index` on, which must be after the snapshot.
  void truncate(long index) {
    entries.subList((int) (index - snapshot.index() - 1), entries.size()).clear();
  }

  /// Replaces the entries up to `position`, which must be after the snapshot.
  void compact(Position position) {
    entries
        .subList(0, covers(position) ? (int) (position.index() - snapshot.index()) : entries.size())
        .clear();
    snapshot = position;
  }
}
