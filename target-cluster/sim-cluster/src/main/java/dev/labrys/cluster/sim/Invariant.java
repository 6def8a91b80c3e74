package dev.labrys.cluster.sim;

/// A property that a Raft cluster must keep under any fault.
///
/// The first five are the guarantees of Figure 3.2 of the thesis, which may break long after the
/// mistake. The others are the properties they rest on, which break at the mistake itself.
public enum Invariant {
  /// At most one server is elected in a term, by a majority.
  ELECTION_SAFETY("Election Safety", "§5.2, thesis §3.4"),
  /// A leader never overwrites or deletes entries in its log; it only appends new ones.
  LEADER_APPEND_ONLY("Leader Append-Only", "§5.3, thesis §3.5"),
  /// If two logs have an entry with the same index and term, they are equal up to it.
  LOG_MATCHING("Log Matching", "§5.3, thesis §3.5"),
  /// An entry committed in a term is in the logs of the leaders of all later terms.
  LEADER_COMPLETENESS("Leader Completeness", "§5.4, thesis §3.6"),
  /// No two servers apply different entries at the same index.
  STATE_MACHINE_SAFETY("State Machine Safety", "§5.4.3, thesis §3.6.3"),
  /// An entry that a leader considers committed is stored by a majority of the voters.
  COMMITMENT("Commitment", "§5.3 and §5.4.2, thesis §3.6.2"),
  /// A leader commits by counting copies only entries of its own term, and with them earlier ones.
  OWN_TERM_COMMITMENT("Own-Term Commitment", "§5.4.2 and Figure 8, thesis §3.6.2"),
  /// The commit index of a running server never decreases.
  MONOTONE_COMMIT_INDEX("Monotone Commit Index", "Figure 2, commitIndex"),
  /// The term of a server never decreases, even after a restart.
  MONOTONE_TERM("Monotone Term", "§5.1 and Figure 2, currentTerm"),
  /// A message of an earlier term is refused or ignored: it commits nothing, confirms no read, and
  /// does not put off an election.
  STALE_TERM_REJECTION("Stale Term Rejection", "§5.1 and Figure 2, Rules for Servers"),
  /// A server votes for at most one candidate in a term, even after a restart.
  VOTE_DURABILITY("Vote Durability", "§5.2 and Figure 2, votedFor"),
  /// A server that has not voted in a term votes for a candidate if, and only if, that has an
  /// up-to-date log.
  VOTE_GRANTING("Vote Granting", "Figure 2, RequestVote RPC, and §5.4.1"),
  /// A server has stored, and keeps, the entries that it has acknowledged.
  LOG_DURABILITY("Log Durability", "Figure 2, log[]; thesis §3.8"),
  /// A server applies every entry once, in the order of the log.
  APPLY_ORDER("Apply Order", "Figure 2, lastApplied; §7"),
  /// A read sees everything committed before it was requested.
  LINEARIZABLE_READS("Linearizable Reads", "§8, thesis §6.4"),
  /// A request is answered with its own result, not that of another.
  ANSWERS_MATCH_REQUESTS("Answers Match Requests", "§8, thesis §6.3"),
  /// A command sent more than once takes effect once.
  EXACTLY_ONCE("Exactly Once", "§8, thesis §6.3"),
  /// A server handles every input without crashing.
  NO_CRASH("No Crash", "Figure 2, Rules for Servers");

  private final String title;
  private final String section;

  Invariant(String title, String section) {
    this.title = title;
    this.section = section;
  }

  /// Returns the name in the thesis, or one in its style.
  public String title() {
    return title;
  }

  /// Returns the section of the paper or the thesis.
  public String section() {
    return section;
  }
}
