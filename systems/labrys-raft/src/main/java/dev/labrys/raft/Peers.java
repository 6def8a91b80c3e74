package dev.labrys.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The replication progress of every other member of the cluster, ordered by server ID.
final class Peers {
  private final ServerId self;
  private List<Progress> all = List.of();

  Peers(ServerId self) {
    this.self = self;
  }

  /// Updates the peers after a membership change. New members start at `nextIndex` and round
  /// `firstRound`.
  void update(Configuration configuration, long nextIndex, long firstRound, long nowNanos) {
    List<Progress> members = new ArrayList<>();
    for (ServerId member : configuration.members()) {
      if (!member.equals(self)) {
        Progress existing = find(member);
        members.add(
            existing != null ? existing : new Progress(member, nextIndex, firstRound, nowNanos));
      }
    }
    all = List.copyOf(members);
  }

  List<Progress> all() {
    return all;
  }

  @Nullable Progress find(ServerId peer) {
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).peer.equals(peer)) {
        return all.get(i);
      }
    }
    return null;
  }

  /// Returns a function that maps this server to `own`, and every other member to `ofPeer` applied
  /// to its progress.
  ToLongFunction<ServerId> values(long own, ToLongFunction<Progress> ofPeer) {
    return member -> {
      if (member.equals(self)) {
        return own;
      }
      Progress progress = find(member);
      return progress == null ? Long.MIN_VALUE : ofPeer.applyAsLong(progress);
    };
  }
}
