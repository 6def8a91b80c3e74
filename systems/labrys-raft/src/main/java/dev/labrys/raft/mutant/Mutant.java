package dev.labrys.raft.mutant;

import static dev.labrys.raft.mutant.MutantReplica.onEffect;
import static dev.labrys.raft.mutant.MutantReplica.onInput;
import static dev.labrys.raft.mutant.MutantReplica.onRecovery;
import static dev.labrys.raft.mutant.MutantReplica.with;
import static dev.labrys.raft.mutant.MutantReplica.withStatefulRules;
import static dev.labrys.raft.mutant.MutantReplica.withStored;

import dev.labrys.cluster.keyvalue.store.StateMachine;
import dev.labrys.raft.ReplicaFactory;
import dev.labrys.raft.Rules;
import dev.labrys.raft.store.RaftVariant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// A bug from real Raft implementations, injected into the correct implementation.
///
/// @param name the value of the `mutant` option
/// @param description the bug, as a sentence without a final period
/// @param options the Raft options that the mutant requires
/// @param kind what the mutant is used for
public record Mutant(
    String name, String description, List<String> options, RaftVariant variant, Kind kind) {
  private static final List<Mutant> ALL = new ArrayList<>();

  static {
    // Elections and terms
    tuning("votes-twice", "Votes more than once in a term").add(new MutantRules.VotesTwice());
    tuning("vote-not-persisted", "Does not persist its vote").add(onEffect(Mutations::forgetsVote));
    tuning("term-not-persisted", "Does not persist its term")
        .add(withStored(Mutations::forgetsTerm));
    tuning("vote-persisted-late", "Persists term and vote in separate writes")
        .add(withStored(ElectionMutations.StoresVoteLate::new));
    tuning("replies-before-persisting", "Replies before it has persisted its state")
        .add(with(Mutations.RepliesBeforePersisting::new));
    tuning("no-up-to-date-check", "Votes for candidates with outdated logs")
        .add(new MutantRules.NoUpToDateCheck());
    tuning("longest-log-wins", "Compares logs by length alone")
        .add(new MutantRules.LongestLogWins());
    tuning("up-to-date-check-too-strict", "Rejects a shorter log with a later term")
        .add(new MutantRules.RejectsShorterLog());
    tuning("election-without-majority", "Treats half of the voters as a majority")
        .add(new MutantRules.ElectionWithoutMajority());
    tuning("counts-rejected-votes", "Counts a denied vote as granted")
        .add(onInput(Mutations::countsRejectedVotes));
    tuning("counts-stale-votes", "Counts votes from earlier terms")
        .add(onInput(Mutations::countsStaleVotes));
    tuning("counts-duplicate-votes", "Counts a duplicate vote twice")
        .add(with(Mutations.CountsVotesTwice::new));
    tuning("leader-ignores-higher-term", "Stays leader after seeing a later term")
        .add(onInput(ElectionMutations::ignoresLaterTerms));
    tuning("checks-log-before-term", "Rejects entries before checking their term")
        .add(with(ElectionMutations.ChecksLogBeforeTerm::new));
    tuning("heartbeats-after-step-down", "Sends heartbeats with its new term after being deposed")
        .add(with(Mutations.HeartbeatsAfterDeposed::new));
    tuning("always-resets-election-timer", "Resets its election timer on any message")
        .add(ElectionMutations.alwaysResetsElectionTimer());
    tuning("fixed-election-timeout", "Does not randomize its election timeout")
        .add(new MutantRules.FixedTimeout());
    tuning("sequential-vote-requests", "Requests votes sequentially")
        .add(with(ElectionMutations.RequestsVotesSequentially::new));
    tuning("no-pre-vote", "Deposes leaders that it cannot hear from")
        .options("pre-vote=false", "check-quorum=false", "reads=index")
        .add(RaftVariant.CORRECT);
    tuning("no-check-quorum", "Stays leader without contact with a quorum")
        .options("check-quorum=false", "reads=index")
        .add(RaftVariant.CORRECT);

    // Logs
    tuning("no-prev-log-term-check", "Does not check the term of the previous entry")
        .add(new MutantRules.NoPrevLogTermCheck());
    tuning("wrong-prev-log-term", "Sends its current term as the previous entry's term")
        .add(onEffect(Mutations::sendsWrongPreviousTerm));
    tuning("truncates-without-conflict", "Truncates its log without a conflict")
        .add(new MutantRules.TruncatesWithoutConflict());
    tuning("keeps-conflicting-entries", "Keeps conflicting entries")
        .add(new MutantRules.KeepsConflictingEntries());
    tuning("overestimates-match-index", "Assumes that any acceptance covers its whole log")
        .add(onInput(Mutations::overestimatesMatchIndex));
    tuning("counts-stale-acks", "Counts acknowledgments from an earlier term")
        .add(with(Mutations.CountsStaleAcks::new));
    tuning("log-not-persisted", "Does not persist its log").add(onEffect(Mutations::forgetsLog));
    tuning("truncation-not-persisted", "Truncates its log in memory, but not on disk")
        .add(withStored(Mutations.TruncatesMemoryOnly::new));
    tuning("no-fsync", "Does not sync its writes").options("fsync=never").add(RaftVariant.CORRECT);

    // Commitment
    tuning("commits-old-terms", "Commits entries of earlier terms by counting replicas (Figure 8)")
        .add(new MutantRules.CommitsOldTerms());
    tuning("commit-without-majority", "Commits entries stored on a minority")
        .add(new MutantRules.MinorityCommits());
    tuning("commits-unmatched-entries", "Adopts the leader's commit index without a log match")
        .add(withStatefulRules(MutantRules.CommitsUnmatchedEntries::new));
    tuning("counts-own-unsynced-entries", "Counts its own replica before it is durable")
        .add(MutantReplica.withEagerPersist());
    tuning("applies-twice", "Applies some entries twice").add(onEffect(Mutations::appliesTwice));
    tuning("skips-entries", "Skips some entries when applying")
        .add(onEffect(Mutations::skipsEntries));

    // Reads
    tuning("reads-locally", "Serves reads from local state")
        .options("reads=local")
        .add(RaftVariant.CORRECT);
    tuning("reads-skip-read-index", "Serves reads without confirming leadership")
        .add(with(Mutations.ServesReadsLocally::new));
    tuning("reads-before-own-term-commit", "Serves reads before committing an entry of its term")
        .add(new MutantRules.ReadsBeforeOwnTermCommit());
    tuning("lease-too-long", "Uses leases that are too long")
        .options("reads=lease", "check-quorum=true")
        .add(new MutantRules.LongLease());
    tuning("stale-acks-confirm-reads", "Confirms reads with stale replies")
        .add(with(Mutations.TrustsStaleReplies::new));

    // Snapshots
    tuning("snapshot-not-restored", "Starts with an empty state machine")
        .add(with(Mutations.ForgetsSnapshot::new));
    tuning("snapshot-keeps-conflicting-log", "Keeps entries that conflict with a snapshot")
        .add(new MutantRules.KeepsConflictingSuffix());
    tuning("snapshot-drops-matching-log", "Discards entries that follow a snapshot")
        .add(new MutantRules.DropsMatchingSuffix());
    tuning("installs-stale-snapshots", "Installs outdated snapshots")
        .add(new MutantRules.InstallsStaleSnapshots());

    // Membership
    tuning(
            "joint-election-new-quorum-only",
            "Is elected by the new configuration alone in joint consensus")
        .add(new MutantRules.NewQuorumElects());
    tuning(
            "joint-commit-new-quorum-only",
            "Commits with the new configuration alone in joint consensus")
        .add(new MutantRules.NewQuorumCommits());
    tuning("counts-learners-in-quorum", "Counts learners toward the commit quorum")
        .add(new MutantRules.CountsLearners());

    // Sessions
    tuning("no-request-deduplication", "Executes retried requests again")
        .addSessions(store -> new MutantSessions(store, false));
    tuning("sessions-not-in-snapshots", "Omits sessions from snapshots")
        .addSessions(store -> new MutantSessions(store, true));
    tuning("matches-results-by-index", "Matches results to requests by index alone")
        .add(with(Mutations.MatchesRequestsByIndex::new));

    // Held out
    heldOut("vote-ignores-unsynced-entries", "Ignores unsynced entries when voting")
        .add(with(ElectionMutations.VotesByStoredLog::new));
    heldOut("candidate-never-times-out", "Never times out as a candidate")
        .add(onInput(ElectionMutations::neverRetriesElection));
    heldOut("ignores-pre-vote-reply-term", "Ignores the term of a rejected pre-vote")
        .add(onInput(ElectionMutations::ignoresRejectedPreVotes));
    heldOut("clears-vote-within-term", "Clears its vote when it hears from a leader")
        .add(withStatefulRules(MutantRules.ClearsVote::new));
    heldOut("accepts-stale-leaders", "Accepts entries from leaders of earlier terms")
        .add(onInput(ElectionMutations::acceptsStaleLeaders));
    heldOut("looks-up-compacted-entry", "Looks up a previous entry that has been compacted")
        .add(withStatefulRules(MutantRules.LooksUpCompacted::new));
    heldOut("conflict-search-past-snapshot", "Searches for a conflict beyond the start of its log")
        .add(withStatefulRules(MutantRules.SearchesPastSnapshot::new));
    heldOut("omits-leader-no-op", "Does not append a no-op entry as a new leader")
        .options("no-op=false", "reads=log")
        .add(RaftVariant.CORRECT);
    heldOut("commits-log-on-restart", "Treats its whole log as committed at startup")
        .add(with(Mutations.CommitsAtStart::new));
    heldOut("leader-omits-self-from-quorum", "Does not count its own replica")
        .add(new MutantRules.OmitsSelf());
    heldOut("snapshot-loses-term-and-vote", "Loses term and vote if a snapshot empties its log")
        .add(onRecovery(Mutations::losesVoteWithLog));
    heldOut("drops-last-entry", "Discards its last stored entry as a torn write")
        .add(onRecovery(Mutations::dropsLastEntry));
    heldOut("acks-unsynced-entries", "Acknowledges unsynced entries on a heartbeat")
        .add(with(Mutations.AcksUnsyncedEntries::new));
    heldOut("leader-reads-without-quorum", "Serves reads as long as it believes it is the leader")
        .add(with(Mutations.LeaderReadsWithoutQuorum::new));
    heldOut("keeps-lease-during-transfer", "Keeps its lease during a leadership transfer")
        .options("reads=lease", "check-quorum=true")
        .add(with(Mutations.KeepsLease::new));
    heldOut("reads-before-applying", "Serves follower reads before applying the read index")
        .add(onInput(Mutations::readsBeforeApplying));
    heldOut("never-sends-snapshots", "Never sends a snapshot to a follower that needs one")
        .add(onEffect(Mutations::sendsNoSnapshots));
    heldOut("wrong-snapshot-index", "Labels a snapshot with a later index than its state")
        .add(onInput(Mutations::snapshotsWithWrongIndex));
    heldOut("loses-snapshot-term", "Starts without the term of its snapshot")
        .add(onRecovery(Mutations::losesSnapshotTerm));
    heldOut("snapshots-uncommitted-config", "Stores an uncommitted configuration in a snapshot")
        .add(onEffect(Mutations::snapshotsUncommittedConfig));
    heldOut(
            "joint-election-old-quorum-only",
            "Is elected by the old configuration alone in joint consensus")
        .add(withStatefulRules(MutantRules.OldQuorumElects::new));
    heldOut("removed-voter-stops-early", "Stops campaigning before its removal is committed")
        .add(onInput(ElectionMutations::removedVoterNeverCampaigns));
    heldOut("fails-indeterminate-requests", "Reports pending requests as failed when it is deposed")
        .add(onEffect(Mutations::reportsIndeterminateAsFailed));
    heldOut("reexecutes-evicted-requests", "Executes a request again once its response is evicted")
        .addSessions(store -> new SessionMutations(store, SessionMutations.Bug.REEXECUTES_EVICTED));
    heldOut("reuses-session-ids", "Reuses session IDs after restoring a snapshot")
        .addSessions(store -> new SessionMutations(store, SessionMutations.Bug.REUSES_IDS));

    // Correct variants
    correct("never-resends-vote", "Does not repeat a vote").add(new MutantRules.NeverResendsVote());
    correct("duplicates-messages", "Sends each message twice").add(onEffect(Mutations::sendsTwice));
    correct("decrements-next-index", "Backs up by one entry per rejection")
        .add(new MutantRules.DecrementsNextIndex());
    correct("reads-via-log", "Appends an entry for each read")
        .options("reads=log")
        .add(RaftVariant.CORRECT);
    correct("no-batching-or-pipelining", "Sends one entry at a time, without pipelining")
        .options("batch-entries=1", "pipeline=1")
        .add(RaftVariant.CORRECT);
  }

  public Mutant {
    options = List.copyOf(options);
  }

  /// The purpose of a mutant.
  public enum Kind {
    /// A bug that was used to tune hunts.
    TUNING,
    /// A bug that was planted without knowledge of how hunts work, to evaluate them.
    HELD_OUT,
    /// A variant that looks like a bug but is correct.
    CORRECT
  }

  /// Returns whether this is a correct variant, which no test should flag as faulty.
  public boolean isCorrect() {
    return kind == Kind.CORRECT;
  }

  /// A mutant that lacks only its implementation.
  private record Builder(Kind kind, String name, String description, List<String> required) {

    Builder options(String... values) {
      return new Builder(kind, name, description, List.of(values));
    }

    void add(Rules rules) {
      add(ReplicaFactory.withRules(rules));
    }

    void add(ReplicaFactory replicas) {
      add(RaftVariant.of(replicas));
    }

    void add(RaftVariant variant) {
      ALL.add(new Mutant(name, description, required, variant, kind));
    }

    void addSessions(UnaryOperator<StateMachine> sessions) {
      add(new RaftVariant(ReplicaFactory.RAFT, sessions));
    }
  }

  private static Builder tuning(String name, String description) {
    return new Builder(Kind.TUNING, name, description, List.of());
  }

  private static Builder heldOut(String name, String description) {
    return new Builder(Kind.HELD_OUT, name, description, List.of());
  }

  private static Builder correct(String name, String description) {
    return new Builder(Kind.CORRECT, name, description, List.of());
  }

  /// Returns all mutants, including the correct variants.
  public static List<Mutant> all() {
    return Collections.unmodifiableList(ALL);
  }

  /// Returns the mutant with the given name.
  ///
  /// @throws IllegalArgumentException if there is none; the message lists the valid names
  public static Mutant named(String name) {
    return ALL.stream()
        .filter(mutant -> mutant.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown mutant '%s'; valid mutants: %s"
                    .formatted(
                        name, ALL.stream().map(Mutant::name).collect(Collectors.joining(", ")))));
  }
}
