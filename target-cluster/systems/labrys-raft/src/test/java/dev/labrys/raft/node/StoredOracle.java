package dev.labrys.raft.node;

import dev.labrys.raft.Effect;
import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Effect.SaveSnapshot;
import dev.labrys.raft.Entry;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.Snapshot;
import java.util.ArrayList;
import java.util.List;

/// Computes the contents of a fault-free disk.
final class StoredOracle {
  private StoredOracle() {}

  /// Returns the intermediate states of `write` in order, ending with the complete write.
  static List<PersistentState> after(PersistentState stored, Effect write) {
    return switch (write) {
      case Persist persist ->
          List.of(
              new PersistentState(persist.state(), stored.snapshot(), stored.entries()),
              new PersistentState(
                  persist.state(),
                  stored.snapshot(),
                  replaceEnd(stored.entries(), persist.entries())));
      case SaveSnapshot(Snapshot snapshot) ->
          List.of(
              new PersistentState(stored.state(), snapshot, entriesAfter(stored, snapshot.last())));
      default -> throw new IllegalArgumentException(write + " is no write");
    };
  }

  private static List<Entry> replaceEnd(List<Entry> entries, List<Entry> end) {
    if (end.isEmpty()) {
      return entries;
    }
    List<Entry> replaced = new ArrayList<>(entries);
    replaced.removeIf(entry -> entry.index() >= end.getFirst().index());
    replaced.addAll(end);
    return replaced;
  }

  private static List<Entry> entriesAfter(PersistentState stored, LogPosition last) {
    boolean isContinued =
        stored.snapshot().last().equals(last)
            || stored.entries().stream().anyMatch(entry -> entry.position().equals(last));
    return isContinued
        ? stored.entries().stream().filter(entry -> entry.index() > last.index()).toList()
        : List.of();
  }

  /// The end of the log.
  static LogPosition last(PersistentState stored) {
    return stored.entries().isEmpty()
        ? stored.snapshot().last()
        : stored.entries().getLast().position();
  }
}
