package dev.labrys.checker.run.raft;

import dev.labrys.checker.result.Violation;
import dev.labrys.history.record.node.ViolationException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A safety property of Raft. The first five are the guarantees in Figure 3 of the paper. The
/// others are the rules that those depend on, which usually break closer to the bug.
public enum Invariant {
  ELECTION_SAFETY(
      "Election Safety",
      "§5.2",
      "A term has at most one leader, who was elected by a majority",
      "state"),
  LEADER_APPEND_ONLY(
      "Leader Append-Only",
      "§5.3",
      "A leader never overwrites or deletes its entries",
      "state",
      "entry"),
  LOG_MATCHING(
      "Log Matching",
      "§5.3",
      "Logs that share an index and term are identical up to that entry",
      "entry"),
  LEADER_COMPLETENESS(
      "Leader Completeness",
      "§5.4",
      "A committed entry is in the log of every later leader",
      "commit index",
      "entry"),
  STATE_MACHINE_SAFETY(
      "State Machine Safety",
      "§5.4.3",
      "No two nodes apply different entries at the same index",
      "apply"),
  COMMITMENT(
      "Commitment",
      "§5.3",
      "Only a leader commits an entry, and only after a majority has stored it",
      "commit index",
      "entry"),
  OWN_TERM_COMMITMENT(
      "Own-Term Commitment",
      "§5.4.2, Figure 8",
      "A leader counts replicas only for entries of its own term",
      "commit index",
      "entry"),
  CONFIRMED_COMMITMENT(
      "Confirmed Commitment",
      "Figure 2",
      "A leader counts only the acknowledgments that it has received in its current term",
      "commit index",
      "entry",
      "acknowledgment with an index"),
  MONOTONE_COMMIT_INDEX(
      "Monotone Commit Index",
      "Figure 2",
      "The commit index of a running node never decreases",
      "commit index"),
  MONOTONE_TERM(
      "Monotone Term", "§5.1", "A node's term never decreases, even across a restart", "state"),
  VOTE_DURABILITY(
      "Vote Durability",
      "§5.2",
      "A node votes for at most one candidate per term, even across a restart",
      "vote summary"),
  VOTE_GRANTING(
      "Vote Granting",
      "§5.4.1",
      "A node votes only for a candidate whose log is at least as up to date as its own",
      "entry",
      "message summary"),
  LOG_DURABILITY(
      "Log Durability",
      "Figure 2",
      "A node acknowledges only entries of its leader that it has stored, and keeps them",
      "state",
      "entry",
      "message summary"),
  APPLY_ORDER("Apply Order", "Figure 2", "A node applies every entry once, in log order", "apply"),
  LINEARIZABLE_READS(
      Violation.LINEARIZABLE_READS,
      "§8",
      "A read reflects every entry that was committed before it was requested",
      "commit index",
      "apply",
      "read"),
  READ_QUORUM(
      Violation.READ_QUORUM,
      "§8",
      "A read is served only after at least half of the voters have confirmed the leader since it"
          + " arrived",
      "state",
      "read with read-index"),
  CURRENT_VOTERS(
      "Current Voters",
      "§6",
      "A node counts votes among the voters of the configuration in its log",
      "state",
      "config with config-at-*"),
  MEMBERSHIP_OVERLAP(
      "Membership Overlap",
      "§6",
      "The quorums of all configurations that may be in use intersect",
      "commit index",
      "config"),
  EXACTLY_ONCE("Exactly Once", "§8", "A retried command is executed once", "execute");

  private final String title;
  private final String section;
  private final String rule;

  // Immutable: created by List.of.
  @SuppressWarnings("ImmutableEnumChecker")
  private final List<String> events;

  Invariant(String title, String section, String rule, String... events) {
    this.title = title;
    this.section = section;
    this.rule = rule;
    this.events = List.of(events);
  }

  public String title() {
    return title;
  }

  /// Returns the invariant with this title.
  public static Optional<Invariant> titled(String title) {
    return Stream.of(values()).filter(invariant -> invariant.title.equals(title)).findFirst();
  }

  /// Returns the rule as a sentence, with its source.
  public String rule() {
    return "%s (Raft paper, %s).".formatted(rule, section);
  }

  /// Returns the protocol's names of the events that the check needs.
  public List<String> events() {
    return events;
  }

  /// Returns a violation of this invariant.
  ///
  /// @param nodes the nodes involved, the one at fault first
  ViolationException violated(String evidence, NodeView... nodes) {
    return new ViolationException(
        title, List.of(nodes).stream().map(NodeView::number).toList(), evidence);
  }
}
