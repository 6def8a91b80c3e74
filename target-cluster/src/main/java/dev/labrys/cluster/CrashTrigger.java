package dev.labrys.cluster;

import java.util.EnumSet;
import java.util.Set;

/// Makes a node crash once, right after one of its own actions, and restart immediately.
///
/// @param after the kind of action
/// @param chanceMillionths the probability that an action of that kind triggers the crash
/// @param loss what the node loses
/// @param point if positive, the trigger counts only the writes that are crash points, and fires at
///   this one
public record CrashTrigger(After after, long chanceMillionths, Loss loss, int point) {
  public CrashTrigger(After after, long chanceMillionths, Loss loss) {
    this(after, chanceMillionths, loss, 0);
  }

  public static CrashTrigger atPoint(int point, Loss loss) {
    return new CrashTrigger(After.WRITE, 1_000_000, loss, point);
  }

  /// Returns the capabilities that this trigger needs.
  public Set<Capability> needs() {
    Set<Capability> needs = EnumSet.copyOf(after.needs());
    if (point > 0) {
      needs.add(Capability.OBSERVE_FILES);
    }
    if (loss == Loss.POWER_LOSS) {
      needs.add(Capability.LOSE_UNSYNCED_WRITES);
    }
    return needs;
  }

  /// A kind of action.
  public enum After {
    /// Any message to another node.
    SEND,
    /// Any reply to a client.
    REPLY,
    /// Any change to a file.
    WRITE,
    /// Any message or reply while the node has unsynced writes.
    UNSYNCED_SEND,
    VOTE_REQUEST,
    /// A response that grants a vote.
    VOTE,
    APPEND_REQUEST,
    /// A response that accepts entries.
    APPEND_ACK,
    /// A request to install a snapshot, or its response.
    SNAPSHOT_MESSAGE,
    /// One of the first writes after the node has reported a new term.
    TERM_WRITE,
    /// One of the first writes after the node has reported a truncation, a configuration, or a
    /// snapshot from another node.
    RARE_WRITE;

    private Set<Capability> needs() {
      return switch (this) {
        case SEND, REPLY -> Set.of(Capability.TRIGGER_CRASHES);
        case WRITE, UNSYNCED_SEND, TERM_WRITE, RARE_WRITE ->
            Set.of(Capability.TRIGGER_CRASHES, Capability.OBSERVE_WRITES);
        case VOTE_REQUEST, VOTE, APPEND_REQUEST, APPEND_ACK, SNAPSHOT_MESSAGE ->
            Set.of(Capability.TRIGGER_CRASHES, Capability.CLASSIFY_MESSAGES);
      };
    }
  }

  /// The kind of crash.
  public enum Loss {
    /// The node loses its memory.
    KILL,
    /// The node also loses unsynced writes.
    POWER_LOSS
  }
}
