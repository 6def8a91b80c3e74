package dev.labrys.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// The leader's view of a peer's replication progress.
final class Progress {
  final ServerId peer;

  /// The first round sent to this member. Replies to earlier rounds date from before the server was
  /// removed and added again.
  private final long firstRound;

  private Mode mode = Mode.PROBE;
  private long matchIndex;
  private long nextIndex;
  private boolean isProbeInFlight;

  /// The maximum number of in-flight messages. It is halved on each rejection and grows by one on
  /// each acceptance, because entries that arrive out of order are wasted.
  private int window = Integer.MAX_VALUE / 2;

  /// The first round sent since replication was last restarted.
  private long restartRound;

  /// The last index of each in-flight message, oldest first.
  private final Deque<Long> inFlight = new ArrayDeque<>();

  private long lastContactNanos;
  private long ackedRound;
  private long lastRound;

  /// The round whose send time becomes the start of the lease when it is acknowledged.
  private long sampleRound;

  private long sampleNanos;
  private long leaseStartNanos = Long.MIN_VALUE;

  private @Nullable OutgoingSnapshot snapshot;

  /// How entries are sent to the peer.
  private enum Mode {
    /// The match index is unknown, so one message is sent at a time.
    PROBE,
    /// The logs match, so messages are sent without waiting for replies.
    PIPELINE,
    /// The entries that the peer needs have been compacted.
    SNAPSHOT
  }

  Progress(ServerId peer, long nextIndex, long firstRound, long nowNanos) {
    this.peer = peer;
    this.nextIndex = nextIndex;
    this.firstRound = firstRound;
    this.lastRound = firstRound - 1;
    this.lastContactNanos = nowNanos;
  }

  /// Returns the highest index known to be stored on the peer.
  long matchIndex() {
    return matchIndex;
  }

  /// Returns the index of the entry to send next.
  long nextIndex() {
    return nextIndex;
  }

  /// Returns the time of the peer's last reply.
  long lastContactNanos() {
    return lastContactNanos;
  }

  /// Returns the highest round that the peer has replied to.
  long ackedRound() {
    return ackedRound;
  }

  /// Returns the last round sent to the peer.
  long lastRound() {
    return lastRound;
  }

  /// Returns a lower bound on the time at which the peer last heard from this leader, and so began
  /// to reject other candidates.
  long leaseStartNanos() {
    return leaseStartNanos;
  }

  @Nullable OutgoingSnapshot snapshot() {
    return snapshot;
  }

  /// Returns whether entries may be sent now.
  boolean maySend(int pipeline) {
    window = Math.min(window, pipeline);
    return switch (mode) {
      case PROBE -> !isProbeInFlight;
      case PIPELINE -> inFlight.size() < window;
      case SNAPSHOT -> false;
    };
  }

  /// Records that `round` was sent.
  void onSent(long round, long nowNanos) {
    lastRound = round;
    if (sampleRound <= ackedRound) {
      sampleRound = round;
      sampleNanos = nowNanos;
    }
    isProbeInFlight = true;
  }

  /// Records that the entries up to `lastIndex` were sent.
  void onEntriesSent(long lastIndex) {
    if (mode == Mode.PIPELINE) {
      nextIndex = lastIndex + 1;
      inFlight.add(lastIndex);
    }
  }

  /// Returns whether a reply to `round` belongs to this leader and to the peer's current
  /// membership.
  boolean isCurrentReply(long round) {
    return round >= firstRound && round <= lastRound;
  }

  /// Records a reply to `round`, whether it accepts or rejects.
  void onReply(long round, long nowNanos) {
    lastContactNanos = nowNanos;
    ackedRound = Math.max(ackedRound, round);
    if (sampleRound <= ackedRound) {
      leaseStartNanos = sampleNanos;
    }
  }

  /// Records that the peer has all entries up to `index`. Replies may be reordered, so the match
  /// index never decreases.
  ///
  /// @return whether the match index advanced
  boolean onAccepted(long index) {
    while (!inFlight.isEmpty() && inFlight.getFirst() <= index) {
      inFlight.removeFirst();
    }
    boolean hasAdvanced = index > matchIndex;
    window += hasAdvanced ? 1 : 0;
    matchIndex = Math.max(matchIndex, index);
    nextIndex = Math.max(nextIndex, matchIndex + 1);
    switch (mode) {
      case PROBE -> {
        mode = Mode.PIPELINE;
        nextIndex = matchIndex + 1;
      }
      case PIPELINE -> {}
      case SNAPSHOT -> {
        if (snapshot != null && matchIndex >= snapshot.lastIndex()) {
          probeFrom(matchIndex + 1);
        }
      }
    }
    return hasAdvanced;
  }

  /// Returns whether a rejection of `previousIndex` in reply to `round` requires action. It is
  /// stale if the message was reordered or was sent before replication restarted. When one message
  /// is delayed, all later ones are rejected, and reacting to each rejection would resend them all
  /// every time.
  boolean isNewRejection(long previousIndex, long round) {
    return round >= restartRound
        && switch (mode) {
          case PROBE -> previousIndex == nextIndex - 1;
          case PIPELINE -> previousIndex > matchIndex;
          case SNAPSHOT -> false;
        };
  }

  /// Records a rejection, with `index` as the next index to try.
  void onRejected(long index) {
    window = Math.max(1, window / 2);
    probeFrom(index);
  }

  /// Restarts replication at `index`, one message at a time.
  private void probeFrom(long index) {
    mode = Mode.PROBE;
    snapshot = null;
    nextIndex = Math.max(matchIndex + 1, index);
    isProbeInFlight = false;
    restartRound = lastRound + 1;
    inFlight.clear();
  }

  /// Starts sending `newSnapshot`, and suspends the sending of entries.
  OutgoingSnapshot startSnapshot(Snapshot newSnapshot) {
    mode = Mode.SNAPSHOT;
    inFlight.clear();
    snapshot = new OutgoingSnapshot(newSnapshot);
    return snapshot;
  }
}
