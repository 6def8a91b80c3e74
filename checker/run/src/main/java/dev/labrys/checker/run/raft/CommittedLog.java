package dev.labrys.checker.run.raft;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The entries that any node has considered committed.
final class CommittedLog {
  private final Map<Long, Event.Entry> entries;

  /// The last index that was committed in each term.
  private final TreeMap<Long, Long> lastByTerm = new TreeMap<>();

  private long lastIndex;

  CommittedLog(Set<Feature> features) {
    this.entries = EntryMaps.create(features);
  }

  long lastIndex() {
    return lastIndex;
  }

  /// Returns the last index that was committed in `term` or before.
  long lastIndexBy(long term) {
    Map.Entry<Long, Long> last = lastByTerm.floorEntry(term);
    return last == null ? 0 : last.getValue();
  }

  /// Returns a committed entry; null if no node has reported it.
  Event.@Nullable Entry entry(long index) {
    return entries.get(index);
  }

  boolean contains(Position position) {
    Event.Entry entry = entries.get(position.index());
    return entry != null && entry.term() == position.term();
  }

  /// Commits the entries of `log` up to `index` in `term`.
  void advance(LogView log, long index, long term) {
    for (long next = Math.max(lastIndex, log.snapshot().index()) + 1;
        next <= Math.min(index, log.lastIndex());
        next++) {
      entries.put(next, log.entry(next));
    }
    lastIndex = index;
    lastByTerm.put(lastByTerm.isEmpty() ? term : Math.max(term, lastByTerm.lastKey()), index);
  }

  /// Returns the length of the prefix of `log`, at most `limit`, that is known to be committed.
  long prefixOf(LogView log, long limit) {
    long index = Math.min(limit, Math.min(lastIndex, log.lastIndex()));
    while (index > log.snapshot().index() && !(entries.containsKey(index) && isIn(log, index))) {
      index--;
    }
    return index;
  }

  /// Returns whether `log` has the committed entry at `index`, as far as that entry is known.
  boolean isIn(LogView log, long index) {
    Event.Entry entry = entries.get(index);
    return entry == null ? index <= log.lastIndex() : log.covers(new Position(index, entry.term()));
  }
}
