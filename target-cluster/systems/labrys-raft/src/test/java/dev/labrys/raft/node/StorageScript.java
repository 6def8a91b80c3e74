package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.raft.Configuration;
import dev.labrys.raft.Content;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Effect.SaveSnapshot;
import dev.labrys.raft.Entry;
import dev.labrys.raft.HardState;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// Generates random but valid sequences of a server's writes.
final class StorageScript {
  private static final int MAX_ENTRIES = 6;

  private final RandomGenerator random;

  StorageScript(RandomGenerator random) {
    this.random = random;
  }

  /// Returns the next write for a server with the given state.
  Effect next(PersistentState stored) {
    return switch (random.nextInt(20)) {
      case 0 -> new Persist(voted(stored.state(), 0), List.of());
      case 1 -> new Persist(voted(stored.state(), 1 + random.nextInt(3)), List.of());
      case 2, 3 -> persist(anyIndex(stored), voted(stored.state(), 1));
      case 4 -> persist(anyIndex(stored), stored.state());
      case 5, 6 -> takeSnapshot(stored);
      case 7 -> installSnapshot(stored);
      default -> persist(lastIndex(stored) + 1, stored.state());
    };
  }

  private HardState voted(HardState state, int moreTerms) {
    return new HardState(state.term() + moreTerms, new ServerId(random.nextInt(6)));
  }

  private static long lastIndex(PersistentState stored) {
    return StoredOracle.last(stored).index();
  }

  /// Returns an index at which an entry may be written.
  private long anyIndex(PersistentState stored) {
    long base = stored.snapshot().last().index();
    return base + 1 + random.nextLong(lastIndex(stored) - base + 1);
  }

  private Effect persist(long first, HardState state) {
    HardState electing = state.term() == 0 ? voted(state, 1) : state;
    List<Entry> entries = new ArrayList<>();
    int count = 1 + random.nextInt(MAX_ENTRIES);
    for (long index = first; index < first + count; index++) {
      entries.add(new Entry(index, electing.term(), content()));
    }
    return new Persist(electing, entries);
  }

  private Content content() {
    return switch (random.nextInt(40)) {
      case 0 -> new Content.Noop();
      case 1 -> new Content.Membership(configuration());
      case 2, 3, 4 -> new Content.Command(bytes(random.nextInt(3_000)));
      case 5, 6, 7, 8 -> new Content.Command(bytes(random.nextInt(60)));
      // Most entries have the same size, so that new records align with old ones.
      default -> new Content.Command(bytes(20));
    };
  }

  private Configuration configuration() {
    Configuration voters = Configuration.ofVoters(1 + random.nextInt(5));
    return new Configuration(voters.voters(), List.of(), List.of(new ServerId(7)));
  }

  private Bytes bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.copyOf(bytes);
  }

  /// Returns a snapshot of the server's own log.
  private Effect takeSnapshot(PersistentState stored) {
    if (stored.entries().isEmpty()) {
      return persist(lastIndex(stored) + 1, stored.state());
    }
    Entry last = stored.entries().get(random.nextInt(stored.entries().size()));
    return new SaveSnapshot(snapshot(last.position()));
  }

  /// Returns a snapshot from a leader, whose last entry is missing from the log or conflicts with
  /// it.
  private Effect installSnapshot(PersistentState stored) {
    long term = stored.state().term();
    if (term == 0) {
      return persist(lastIndex(stored) + 1, stored.state());
    }
    for (Entry entry : stored.entries()) {
      if (entry.term() < term && random.nextInt(3) == 0) {
        return new SaveSnapshot(snapshot(new LogPosition(entry.index(), term)));
      }
    }
    long ahead = 1L + random.nextInt(20);
    return new SaveSnapshot(snapshot(new LogPosition(lastIndex(stored) + ahead, term)));
  }

  private Snapshot snapshot(LogPosition last) {
    return new Snapshot(last, configuration(), bytes(random.nextInt(2_000)));
  }
}
