package dev.labrys.sdk.node;

import java.util.Set;

/// An optional part of the protocol that an adapter implements.
public enum Feature {
  /// Reports every change of its [Event.State].
  STATE,
  /// Reports every change of its log: [Event.Entry], [Event.Truncate] and [Event.Snapshot].
  LOG,
  /// Reports [Event.Apply] for every entry, and [Event.Restore].
  APPLY,
  /// Reports [Event.Durable].
  DURABLE,
  /// Gives every vote and append message a [Summary].
  MESSAGES,
  /// For a server without [#STATE] and [#MESSAGES]: may report the [Event.State] that it has
  /// recovered, and the messages with which it requests and grants votes.
  VOTES,
  /// For a server with [#VOTES]: reports every vote that it grants, every acknowledgment of
  /// entries, and every configuration that it proposes.
  ACKNOWLEDGMENTS,
  /// Handles [Input.SetMembers], and reports [Event.Members].
  MEMBERS,
  /// Handles the learners of [Input.SetMembers].
  LEARNERS,
  /// Reports [Event.Config], and uses a configuration as soon as it is in its log.
  CONFIG_AT_APPEND,
  /// Reports [Event.Config], and uses a configuration once it knows it to be committed.
  CONFIG_AT_COMMIT,
  /// Reports [Event.Config], and uses a configuration once it has applied it.
  CONFIG_AT_APPLY,
  /// Handles [Input.Campaign].
  CAMPAIGN,
  /// Handles [Input.Transfer].
  TRANSFER,
  /// Handles [Input.Transfer] by stepping down, without choosing the successor.
  RESIGNS,
  /// Confirms each [Event.Read] with a majority after it has arrived, and so uses no lease.
  READ_INDEX,
  /// Answers every client and admin request in the end, unless the node stops.
  ALWAYS_REPLIES,
  /// Keeps running when a write fails. That write and all later ones are lost, each [Output.Sync]
  /// ends with [Input.Synced#FAILED], and the node may then crash. [Output.Fsync] kills it.
  DISK_ERRORS,
  /// Handles [Input.TakeSnapshot].
  SNAPSHOT,
  /// Detects corruption in files whose names start with `log`, `snapshot` or `vote`, and then
  /// refuses to start with an [Output.Crash].
  CHECKSUMS,
  /// Commits with half of an even number of voters, as in Flexible Paxos. This is safe because
  /// elections still need a majority.
  FLEXIBLE,
  /// The events come from the files of real nodes. They are ordered only within each node, and any
  /// may be missing before a restart. Adapters do not declare this.
  UNORDERED,
  /// The nodes are server processes on a simulated operating system: their messages are packets,
  /// their status is polled, and their driver decides what a power loss loses. Adapters do not
  /// declare this.
  PROCESS,

  /// Can't guarantee that a seed repeats a run.
  INEXACT;

  /// The warning about a system that declares [#INEXACT].
  public static final String INEXACT_REPLAY =
      "replay is by chance, because this system's runtime is not fully deterministic; 'labrys"
          + " systems check' shows whether seeds repeat";

  /// Returns whether faults and situations can rely on this feature. A polled status stands in for
  /// [#STATE].
  public boolean isAvailableWith(Set<Feature> declared) {
    return declared.contains(this) || (this == STATE && declared.contains(PROCESS));
  }
}
