package dev.labrys.raft;

import java.util.ArrayList;
import java.util.List;

/// The configurations in a log, in order. The last one is in effect, whether or not it is committed
/// (§6).
final class Memberships {
  private final List<Change> history = new ArrayList<>();

  /// A configuration and the index of the entry that introduced it.
  private record Change(long index, Configuration configuration) {}

  Memberships(Snapshot snapshot, List<Entry> entries) {
    history.add(new Change(snapshot.last().index(), snapshot.configuration()));
    append(entries);
  }

  /// Returns the configuration at the end of the log.
  Configuration current() {
    return history.getLast().configuration();
  }

  /// Returns the index of the entry with the current configuration.
  long currentIndex() {
    return history.getLast().index();
  }

  /// Returns the configuration at the entry `index`, which must not precede the snapshot.
  Configuration asOf(long index) {
    int i = history.size() - 1;
    while (history.get(i).index() > index) {
      i--;
    }
    return history.get(i).configuration();
  }

  /// Returns whether `server` votes in the current configuration, or in an earlier one that may
  /// still be in effect because no later one is known to be committed.
  boolean mayBeVoter(ServerId server, long commitIndex) {
    int i = history.size() - 1;
    while (i > 0
        && history.get(i).index() > commitIndex
        && !history.get(i).configuration().isVoter(server)) {
      i--;
    }
    return history.get(i).configuration().isVoter(server);
  }

  /// Mirrors [RaftLog#append].
  void append(List<Entry> entries) {
    if (entries.isEmpty()) {
      return;
    }
    while (history.getLast().index() >= entries.getFirst().index()) {
      history.removeLast();
    }
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      if (entry.content() instanceof Content.Membership(Configuration configuration)) {
        history.add(new Change(entry.index(), configuration));
      }
    }
  }

  /// Mirrors [RaftLog#compactTo].
  void compactTo(long index) {
    while (history.size() > 1 && history.get(1).index() <= index) {
      history.removeFirst();
    }
  }

  /// Mirrors [RaftLog#replaceBy].
  void replaceBy(Snapshot snapshot) {
    history.clear();
    history.add(new Change(snapshot.last().index(), snapshot.configuration()));
  }
}
