package dev.labrys.history.record;

import dev.labrys.history.PublicApi;
import java.util.Locale;

/// What a fault does to its targets. Checks know faults only by their effects.
@PublicApi
public enum FaultEffect {
  /// The process is terminated, and starts again when the fault is healed.
  STOPS_PROCESS,
  /// The process is terminated and restarted at once if a trigger fires, which may never happen.
  MAY_RESTART_PROCESS,
  /// The process may exit, and is then restarted when the fault is healed.
  MAY_CRASH,
  /// The process is suspended until the fault is healed.
  PAUSES_PROCESS,
  /// The fault is expected to cause an election if it hits the leader. Delays and stalled timers
  /// are not, because client requests also reset the followers' election timers.
  MAY_DEPOSE_LEADER,
  /// Writes that were not synced are lost. Raft must tolerate this.
  LOSES_UNSYNCED_DATA,
  /// A file is damaged in a way that the node can detect: a flipped bit or a torn write.
  CORRUPTS_DATA,
  /// Synced data is lost in a way that the node can't detect: files are truncated, deleted or
  /// rolled back. Raft does not tolerate this.
  LOSES_DURABLE_DATA,
  /// Writes or syncs fail or hang, so the node may exit.
  FAILS_WRITES,
  /// Syncs hang. Such a fault also has the effect [#FAILS_WRITES].
  STALLS_WRITES,

  /// Syncs are slow, but complete.
  DELAYS_WRITES,
  /// The links carry nothing.
  CUTS_LINKS,
  /// The links deliver every message in order, but late.
  DELAYS_MESSAGES,
  /// Clients can't reach the node, but other nodes can.
  CUTS_OFF_CLIENTS,
  /// The wall clock is wrong. Raft does not depend on it.
  SHIFTS_CLOCK,

  /// The node is added to the membership or removed from it. It may then shut down, and may rejoin
  /// without its data.
  CHANGES_MEMBERSHIP,
  /// The node loses its vote, but must still receive all entries.
  MAKES_LEARNER,
  /// The node is removed for good, so nothing more is expected of it.
  RETIRES_NODE,
  /// The leader is asked to hand over to the node.
  TRANSFERS_LEADERSHIP,
  /// The node runs another version from its next start.
  CHANGES_VERSION,
  /// The fault is a command of the system file. It has its other effects only if it succeeds.
  RUNS_COMMAND,
  /// The fault is a single request, and leaves nothing to heal.
  INSTANTANEOUS;

  /// Returns the name that files and reports use, such as `stops-process`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
