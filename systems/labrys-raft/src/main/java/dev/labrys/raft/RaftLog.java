package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import java.util.ArrayList;
import java.util.List;

/// A server's log: the position of its snapshot, and the entries after it.
final class RaftLog implements LogView {

  private LogPosition snapshot;

  /// Not a ring buffer, because reads are much more frequent than compactions.
  private final List<Entry> entries;

  RaftLog(LogPosition snapshot, List<Entry> stored) {
    this.snapshot = snapshot;
    this.entries = new ArrayList<>(stored);
  }

  @Override
  public LogPosition snapshot() {
    return snapshot;
  }

  @Override
  public LogPosition last() {
    return entries.isEmpty() ? snapshot : entries.getLast().position();
  }

  long lastIndex() {
    return snapshot.index() + entries.size();
  }

  @Override
  public long termAt(long index) {
    return index == snapshot.index() ? snapshot.term() : at(index).term();
  }

  LogPosition positionAt(long index) {
    return index == snapshot.index() ? snapshot : at(index).position();
  }

  @Override
  public Entry at(long index) {
    long slot = index - snapshot.index() - 1;
    if (slot < 0 || slot >= entries.size()) {
      throw new IndexOutOfBoundsException(
          "entry %d is outside the log %d..%d".formatted(index, snapshot.index() + 1, lastIndex()));
    }
    return entries.get((int) slot);
  }

  /// Returns at most `max` entries starting at `first`. Their commands total at most `maxBytes`,
  /// unless only one entry is returned.
  List<Entry> from(long first, int max, int maxBytes) {
    long end = Math.min(lastIndex(), first + max - 1);
    if (end == first) {
      return List.of(at(first));
    }
    List<Entry> batch = new ArrayList<>();
    long bytes = 0;
    for (long index = first; index <= end; index++) {
      Entry entry = at(index);
      bytes += entry.content() instanceof Content.Command(Bytes command) ? command.length() : 0;
      if (bytes > maxBytes && !batch.isEmpty()) {
        break;
      }
      batch.add(entry);
    }
    return List.copyOf(batch);
  }

  /// Appends `newEntries`, overwriting any entries at or after the index of the first one.
  void append(List<Entry> newEntries) {
    if (newEntries.isEmpty()) {
      return;
    }
    long slot = newEntries.getFirst().index() - snapshot.index() - 1;
    if (slot < 0 || slot > entries.size()) {
      throw new IllegalArgumentException(
          "cannot append entry %d to the log %d..%d"
              .formatted(newEntries.getFirst().index(), snapshot.index() + 1, lastIndex()));
    }
    entries.subList((int) slot, entries.size()).clear();
    entries.addAll(newEntries);
  }

  /// Discards the entries up to `newSnapshot`, and keeps later ones.
  void compactTo(LogPosition newSnapshot) {
    entries
        .subList(0, (int) Math.min(entries.size(), newSnapshot.index() - snapshot.index()))
        .clear();
    snapshot = newSnapshot;
  }

  /// Discards the whole log in favor of a snapshot.
  void replaceBy(LogPosition newSnapshot) {
    entries.clear();
    snapshot = newSnapshot;
  }
}
