package dev.labrys.raft;

import java.util.ArrayList;
import java.util.List;

/// The persisted state of a server, which is all that survives a crash.
final class TestDisk {
  private HardState state;
  private Snapshot snapshot;
  private final List<Entry> entries;

  TestDisk(PersistentState stored) {
    state = stored.state();
    snapshot = stored.snapshot();
    entries = new ArrayList<>(stored.entries());
  }

  PersistentState stored() {
    return new PersistentState(state, snapshot, entries);
  }

  HardState state() {
    return state;
  }

  long lastIndex() {
    return snapshot.last().index() + entries.size();
  }

  /// Returns whether `entry` is in the log or covered by the snapshot.
  boolean has(Entry entry) {
    long place = entry.index() - snapshot.last().index() - 1;
    return place < 0 || (place < entries.size() && entries.get((int) place).equals(entry));
  }

  /// Applies an [Effect.Persist].
  void write(Effect.Persist write) {
    state = write.state();
    if (!write.entries().isEmpty()) {
      long first = write.entries().getFirst().index();
      entries.removeIf(entry -> entry.index() >= first);
      entries.addAll(write.entries());
    }
  }

  /// Applies an [Effect.SaveSnapshot].
  void write(Snapshot newer) {
    boolean isKept =
        entries.stream().anyMatch(entry -> entry.position().equals(newer.last()))
            || snapshot.last().equals(newer.last());
    snapshot = newer;
    entries.removeIf(entry -> !isKept || entry.index() <= newer.last().index());
  }
}
