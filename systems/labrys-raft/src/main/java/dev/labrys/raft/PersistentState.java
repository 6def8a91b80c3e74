package dev.labrys.raft;

import java.util.List;

/// The persistent state that a server recovers when it starts.
///
/// @param entries the entries after the snapshot, without gaps
public record PersistentState(HardState state, Snapshot snapshot, List<Entry> entries) {
  public PersistentState {
    entries = List.copyOf(entries);
    long expected = snapshot.last().index() + 1;
    for (Entry entry : entries) {
      if (entry.index() != expected) {
        throw new IllegalArgumentException(
            "expected entry %d after %d, found %d"
                .formatted(expected, expected - 1, entry.index()));
      }
      expected++;
    }
  }

  /// Returns the state of a new server that starts in `configuration`. A server that joins an
  /// existing cluster starts in [Configuration#NONE] and learns the configuration from its leader.
  public static PersistentState initial(Configuration configuration) {
    return new PersistentState(HardState.INITIAL, Snapshot.initial(configuration), List.of());
  }
}
