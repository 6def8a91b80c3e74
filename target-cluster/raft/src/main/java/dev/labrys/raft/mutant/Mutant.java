package dev.labrys.raft.mutant;

import static dev.labrys.raft.mutant.HeldOutFlaws.doing;
import static dev.labrys.raft.mutant.HeldOutFlaws.hearing;
import static dev.labrys.raft.mutant.HeldOutFlaws.recovering;
import static dev.labrys.raft.mutant.MutantReplica.ruledBy;
import static dev.labrys.raft.mutant.MutantReplica.with;

import dev.labrys.raft.Entry;
import dev.labrys.raft.ReplicaFactory;
import dev.labrys.raft.Rules;
import dev.labrys.raft.StateMachine;
import dev.labrys.raft.Stored;
import dev.labrys.raft.store.RaftVariant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// A mistake that implementations of Raft have had, planted in the correct one.
///
/// @param name for the option `mutant`
/// @param description the mistake, as a sentence without its full stop
/// @param options options of Raft that belong to it
/// @param kind what it is used for
public record Mutant(
    String name, String description, List<String> options, RaftVariant variant, Kind kind) {
  private static final List<Mutant> ALL = new ArrayList<>();

  static {
    // Elections and terms
    rules("votes-twice", "Votes more than once in a term", MutantRules.VOTES_TWICE);
    replica("vote-not-stored", "Does not store its vote", with(MutantFlaws.ForgetsVote::new));
    replica(
        "term-not-stored",
        "Does not store its term",
        with((Stored stored) -> new MutantFlaws.ForgetsTerm(stored.state())));
    replica(
        "vote-stored-late",
        "Stores term and vote by two writes",
        with((Stored stored) -> new ElectionFlaws.StoresVoteLate(stored.state().term())));
    replica("answers-first", "Answers before it has stored", with(MutantFlaws.AnswersFirst::new));
    rules(
        "votes-for-any-log",
        "Votes for candidates that lack entries",
        MutantRules.NO_UP_TO_DATE_CHECK);
    rules("longest-log-wins", "Compares only the length of logs", MutantRules.LONGEST_LOG_WINS);
    rules(
        "both-must-be-larger",
        "Refuses a log with a later term that is shorter",
        MutantRules.BOTH_MUST_BE_LARGER);
    rules("half-elects", "Is elected by half of the voters", MutantRules.HALF_ELECTS);
    replica("counts-refusals", "Counts a refused vote", with(MutantFlaws.CountsRefusals::new));
    replica(
        "counts-late-votes",
        "Counts votes of earlier terms",
        with(MutantFlaws.CountsLateVotes::new));
    replica(
        "counts-votes-twice",
        "Counts a repeated vote as another one",
        with(MutantFlaws.CountsVotesTwice::new));
    replica(
        "ignores-later-terms",
        "Leads on though it hears of a later term",
        with(ElectionFlaws.IgnoresLaterTerms::new));
    replica(
        "adopts-term-late",
        "Refuses entries before it has looked at their term",
        with(ElectionFlaws.AdoptsTermLate::new));
    replica(
        "speaks-in-later-term",
        "Sends heartbeats with its new term after it was deposed",
        with(MutantFlaws.LeadsOn::new));
    replica(
        "restarts-timer-always",
        "Restarts its election timer with any message",
        ElectionFlaws.restartingTimerAlways());
    rules("same-timeout", "Does not draw its election timeout", MutantRules.SAME_TIMEOUT);
    replica(
        "asks-one-by-one",
        "Asks a voter only after the one before has answered",
        with(ElectionFlaws.AsksOneByOne::new));
    options(
        "no-pre-vote",
        "Deposes leaders whenever it can't hear them",
        "pre-vote=false",
        "check-quorum=false",
        "reads=index");
    options(
        "no-check-quorum", "Leads on though it hears nobody", "check-quorum=false", "reads=index");

    // Logs
    rules("no-previous-check", "Takes entries after any other ones", MutantRules.NO_PREVIOUS_CHECK);
    replica(
        "wrong-previous-term",
        "Sends its own term as that of the previous entry",
        with(MutantFlaws.SendsWrongPreviousTerm::new));
    rules("truncates-always", "Truncates without a conflict", MutantRules.TRUNCATES_ALWAYS);
    rules("truncates-never", "Keeps conflicting entries", MutantRules.TRUNCATES_NEVER);
    replica(
        "takes-acceptance-for-all",
        "Takes a follower that accepts some entries to have all",
        with(MutantFlaws.TakesAcceptanceForAll::new));
    replica(
        "counts-old-copies",
        "Counts copies that were acknowledged in an earlier term",
        with(MutantFlaws.CountsOldCopies::new));
    replica("log-not-stored", "Does not store its log", with(MutantFlaws.ForgetsLog::new));
    replica(
        "truncates-memory-only",
        "Truncates its log in memory, but not on disk",
        with((Stored stored) -> new MutantFlaws.TruncatesMemoryOnly(last(stored))));
    options("never-syncs", "Does not wait for the disk", "fsync=never");

    // Commitment
    rules(
        "commits-old-terms",
        "Commits entries of earlier terms by counting copies (Figure 8)",
        MutantRules.COMMITS_OLD_TERMS);
    rules("minority-commits", "Commits what a minority has", MutantRules.MINORITY_COMMITS);
    replica(
        "commits-unverified",
        "Commits as far as the leader, whatever its own log has",
        ruledBy(MutantRules::commitsUnverified));
    replica(
        "counts-itself-early", "Counts its own copy before that is stored", MutantReplica.hasty());
    replica("applies-twice", "Applies some entries twice", with(MutantFlaws.AppliesTwice::new));
    replica("skips-entries", "Does not apply some entries", with(MutantFlaws.SkipsEntries::new));

    // Reads
    options("reads-locally", "Answers reads from its own state", "reads=local");
    replica(
        "reads-at-once",
        "Answers reads without asking the others",
        with(MutantFlaws.AnswersReadsAtOnce::new));
    rules(
        "reads-early",
        "Answers reads as a new leader before it knows what is committed",
        MutantRules.READS_EARLY);
    new Builder("long-lease", "Has leases that are too long")
        .options("reads=lease", "check-quorum=true")
        .add(RaftVariant.of(ReplicaFactory.withRules(MutantRules.LONG_LEASE)));
    replica(
        "takes-late-answers-for-new",
        "Confirms reads by answers to earlier messages",
        with(MutantFlaws.TakesLateAnswersForNew::new));

    // Snapshots
    replica(
        "starts-without-snapshot",
        "Starts with an empty state machine",
        with(MutantFlaws.ForgetsSnapshot::new));
    rules(
        "keeps-any-suffix",
        "Keeps entries that conflict with a snapshot",
        MutantRules.KEEPS_ANY_SUFFIX);
    rules("drops-suffix", "Drops entries that are newer than a snapshot", MutantRules.DROPS_SUFFIX);
    rules("takes-old-snapshots", "Installs old snapshots", MutantRules.TAKES_OLD_SNAPSHOTS);

    // Members
    rules(
        "new-cluster-elects",
        "Is elected by the new members alone during a change",
        MutantRules.NEW_CLUSTER_ELECTS);
    rules(
        "new-cluster-commits",
        "Commits what the new members have during a change",
        MutantRules.NEW_CLUSTER_COMMITS);
    rules("learners-count", "Counts the copies of learners", MutantRules.LEARNERS_COUNT);

    // Sessions
    sessions(
        "executes-every-copy", "Executes repeated requests again", MutantSessions::withoutMemory);
    sessions(
        "sessions-not-in-snapshots",
        "Leaves executed requests out of snapshots",
        MutantSessions::withMemoryOutsideSnapshots);
    replica(
        "waits-for-index",
        "Answers a request with whatever got to its index",
        with(MutantFlaws.WaitsForIndex::new));

    // Held out
    heldOut("votes-by-stored-log", "Votes without regard to entries that it is writing")
        .add(with(HeldOutFlaws.VotesByStoredLog::new));
    heldOut("stands-once", "Has no timeout as a candidate").add(hearing(HeldOutFlaws::standsOnce));
    heldOut("ignores-refused-pre-votes", "Does not learn the term from a refused pre-vote")
        .add(hearing(HeldOutFlaws::ignoresRefusedPreVotes));
    heldOut("clears-vote", "Clears its vote when it hears a leader")
        .add(ruledBy(HeldOutRules.ClearsVote::new));
    heldOut("follows-old-leaders", "Takes entries from leaders of earlier terms")
        .add(hearing(HeldOutFlaws::followsOldLeaders));
    heldOut("looks-up-compacted", "Looks up a previous entry that a snapshot has replaced")
        .add(ruledBy(HeldOutRules.LooksUpCompacted::new));
    heldOut("searches-past-snapshot", "Searches for a conflict beyond the start of its log")
        .add(ruledBy(HeldOutRules.SearchesPastSnapshot::new));
    heldOut("no-first-entry", "Commits nothing as a new leader until a client asks")
        .options("no-op=false", "reads=log")
        .add(RaftVariant.CORRECT);
    heldOut("commits-at-start", "Takes its whole log for committed when it starts")
        .add(with(HeldOutFlaws.CommitsAtStart::new));
    heldOut("forgets-own-copy", "Does not count its own copy")
        .add(hearing(HeldOutFlaws::forgetsOwnCopy));
    heldOut("loses-vote-with-log", "Loses term and vote if a snapshot has emptied its log")
        .add(recovering(HeldOutFlaws::losesVoteWithLog));
    heldOut("drops-last-entry", "Takes its last stored entry for a torn one")
        .add(recovering(HeldOutFlaws::dropsLastEntry));
    heldOut("accepts-from-memory", "Confirms unstored entries in answer to a heartbeat")
        .add(with(HeldOutFlaws.AcceptsFromMemory::new));
    heldOut("leader-reads-alone", "Answers reads for as long as it believes that it leads")
        .add(with(HeldOutFlaws.LeaderReadsAlone::new));
    heldOut("keeps-lease", "Keeps its lease when it hands over")
        .options("reads=lease", "check-quorum=true")
        .add(with(HeldOutFlaws.KeepsLease::new));
    heldOut("reads-before-applying", "Does not wait for the index of a read as a follower")
        .add(hearing(HeldOutFlaws::readsBeforeApplying));
    heldOut("sends-no-snapshots", "Sends no snapshot to a follower that needs one")
        .add(doing(HeldOutFlaws::sendsNoSnapshots));
    heldOut("mislabels-snapshots", "Reads the index of a snapshot later than its state")
        .add(hearing(HeldOutFlaws::mislabelsSnapshots));
    heldOut("loses-snapshot-term", "Starts without the term of its snapshot")
        .add(recovering(HeldOutFlaws::losesSnapshotTerm));
    heldOut("saves-latest-members", "Stores uncommitted members with a snapshot")
        .add(doing(HeldOutFlaws::savesLatestMembers));
    heldOut("old-cluster-elects", "Is elected by the old members alone during a change")
        .add(ruledBy(HeldOutRules.OldClusterElects::new));
    heldOut("leaves-early", "Stops standing for election before its removal is committed")
        .add(hearing(HeldOutFlaws::leavesEarly));
    heldOut("denies-open-requests", "Reports waiting requests as failed when it is deposed")
        .add(doing(HeldOutFlaws::deniesOpenRequests));
    heldOut("executes-late-copies", "Executes a request again once its answer is forgotten")
        .add(sessionsWith(HeldOutSessions.Mistake.LATE_COPIES));
    heldOut("reuses-session-numbers", "Numbers sessions by a counter that is in no snapshot")
        .add(sessionsWith(HeldOutSessions.Mistake.REUSED_NUMBERS));

    // Variants that are right
    right("votes-once", "Does not repeat a vote").add(rule(MutantRules.VOTES_ONCE));
    right("sends-twice", "Sends each message twice")
        .add(variant(with(MutantFlaws.SendsTwice::new)));
    right("goes-back-by-one", "Goes back by one entry a refusal")
        .add(rule(MutantRules.GOES_BACK_BY_ONE));
    right("reads-through-the-log", "Appends an entry for each read")
        .options("reads=log")
        .add(RaftVariant.CORRECT);
    right("one-message-at-a-time", "Waits for each answer, with one entry a message")
        .options("batch-entries=1", "pipeline=1")
        .add(RaftVariant.CORRECT);
  }

  public Mutant {
    options = List.copyOf(options);
  }

  /// The use of a mutant.
  public enum Kind {
    /// A mistake with which hunts were tuned.
    TUNING,
    /// A mistake that was planted without knowledge of hunts, to measure them.
    HELD_OUT,
    /// A variant that only looks like a mistake.
    CORRECT
  }

  /// Returns whether it only looks like a mistake, so that no test may report it.
  public boolean isRight() {
    return kind == Kind.CORRECT;
  }

  /// Collects the properties of a mutant.
  private static final class Builder {
    private final String name;
    private final String description;
    private List<String> options = List.of();
    private Kind kind = Kind.TUNING;

    private Builder(String name, String description) {
      this.name = name;
      this.description = description;
    }

    Builder options(String... given) {
      options = List.of(given);
      return this;
    }

    void add(ReplicaFactory replicas) {
      add(variant(replicas));
    }

    void add(RaftVariant variant) {
      ALL.add(new Mutant(name, description, options, variant, kind));
    }
  }

  private static Builder right(String name, String description) {
    Builder builder = new Builder(name, description);
    builder.kind = Kind.CORRECT;
    return builder;
  }

  private static Builder heldOut(String name, String description) {
    Builder builder = new Builder(name, description);
    builder.kind = Kind.HELD_OUT;
    return builder;
  }

  private static RaftVariant sessionsWith(HeldOutSessions.Mistake mistake) {
    return new RaftVariant(ReplicaFactory.RAFT, inside -> new HeldOutSessions(inside, mistake));
  }

  private static RaftVariant rule(Rules rules) {
    return variant(ReplicaFactory.withRules(rules));
  }

  private static RaftVariant variant(ReplicaFactory replicas) {
    return RaftVariant.of(replicas);
  }

  private static void rules(String name, String description, Rules rules) {
    new Builder(name, description).add(rule(rules));
  }

  private static void replica(String name, String description, ReplicaFactory replicas) {
    new Builder(name, description).add(variant(replicas));
  }

  private static void options(String name, String description, String... options) {
    new Builder(name, description).options(options).add(RaftVariant.CORRECT);
  }

  private static void sessions(
      String name, String description, UnaryOperator<StateMachine> sessions) {
    new Builder(name, description).add(new RaftVariant(ReplicaFactory.RAFT, sessions));
  }

  private static long last(Stored stored) {
    List<Entry> entries = stored.entries();
    return entries.isEmpty() ? stored.snapshot().last().index() : entries.getLast().index();
  }

  /// Returns all mutants, also those that are right.
  public static List<Mutant> all() {
    return Collections.unmodifiableList(ALL);
  }

  /// Returns the mutant with the given name.
  ///
  /// @throws IllegalArgumentException if there is none, naming those there are
  public static Mutant named(String name) {
    return ALL.stream()
        .filter(mutant -> mutant.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no mutant '%s'; there are %s"
                    .formatted(
                        name, ALL.stream().map(Mutant::name).collect(Collectors.joining(", ")))));
  }
}
