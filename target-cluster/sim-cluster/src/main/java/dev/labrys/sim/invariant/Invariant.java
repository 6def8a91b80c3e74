package dev.labrys.sim.invariant;

import dev.labrys.sim.ViolationException;
import java.util.List;

/// A safety property of Raft. The first five are the guarantees in Figure 3 of the paper. The
/// others are the rules that those depend on, which usually break closer to the bug.
public enum Invariant {
  /// A term has at most one leader, who was elected by a majority.
  ELECTION_SAFETY("Election Safety", "§5.2", "state"),
  /// A leader never overwrites or deletes its entries.
  LEADER_APPEND_ONLY("Leader Append-Only", "§5.3", "state", "entry"),
  /// Logs that share an index and term are identical up to that entry.
  LOG_MATCHING("Log Matching", "§5.3", "entry"),
  /// A committed entry is in the log of every later leader.
  LEADER_COMPLETENESS("Leader Completeness", "§5.4", "commit index", "entry"),
  /// No two nodes apply different entries at the same index.
  STATE_MACHINE_SAFETY("State Machine Safety", "§5.4.3", "apply"),
  /// Only a leader commits an entry, and only after a majority has stored it.
  COMMITMENT("Commitment", "§5.3", "commit index", "entry"),
  /// A leader counts replicas only for entries of its own term.
  OWN_TERM_COMMITMENT("Own-Term Commitment", "§5.4.2, Figure 8", "commit index", "entry"),
  /// The commit index of a running node never decreases.
  MONOTONE_COMMIT_INDEX("Monotone Commit Index", "Figure 2", "commit index"),
  /// A node's term never decreases, even across a restart.
  MONOTONE_TERM("Monotone Term", "§5.1", "state"),
  /// A node votes for at most one candidate per term, even across a restart.
  VOTE_DURABILITY("Vote Durability", "§5.2", "message summary"),
  /// A node votes only for a candidate whose log is at least as up to date as its own.
  VOTE_GRANTING("Vote Granting", "§5.4.1", "entry", "message summary"),
  /// A node has stored, and keeps, the entries that it acknowledges.
  LOG_DURABILITY("Log Durability", "Figure 2", "state", "entry", "message summary"),
  /// A node applies every entry once, in log order.
  APPLY_ORDER("Apply Order", "Figure 2", "apply"),
  /// A read reflects every entry that was committed before it was requested.
  LINEARIZABLE_READS("Linearizable Reads", "§8", "commit index", "apply", "read"),
  /// A retried command is executed once.
  EXACTLY_ONCE("Exactly Once", "§8", "execute");

  private final String title;
  private final String section;

  // Immutable: created by List.of.
  @SuppressWarnings("ImmutableEnumChecker")
  private final List<String> events;

  Invariant(String title, String section, String... events) {
    this.title = title;
    this.section = section;
    this.events = List.of(events);
  }

  public String title() {
    return title;
  }

  /// Returns the protocol's names of the events that the check needs.
  List<String> events() {
    return events;
  }

  /// Returns a violation of this invariant.
  ///
  /// @param nodes the nodes involved, the one at fault first
  ViolationException violated(String evidence, NodeView... nodes) {
    return new ViolationException(
        title,
        List.of(nodes).stream().map(NodeView::number).toList(),
        "%s (Raft paper, %s)".formatted(evidence, section));
  }
}
