package dev.labrys.experiment.events;

import dev.labrys.cluster.NodeId;
import dev.labrys.experiment.events.ClusterSnapshot.Leader;
import dev.labrys.experiment.events.LivenessVerdict.Satisfied;
import dev.labrys.experiment.events.LivenessVerdict.Undecided;
import dev.labrys.experiment.events.LivenessVerdict.Violated;
import dev.labrys.record.NodeStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides from snapshots whether a cluster made progress and, if not, where it stalled: electing a
/// leader, committing, applying, or responding.
///
/// The verdict depends only on the snapshots, so this works for simulated and real clusters alike.
/// A gap in the snapshots, for example from a host stall, restarts the timeout.
public final class Liveness {
  private static final double NANOS_PER_SECOND = 1e9;

  /// The number of term increments that a healthy cluster may need: one election and one retry.
  private static final int TOLERATED_TERMS = 2;

  private final Requirement requirement;
  private final List<ClusterSnapshot> snapshots;

  private Liveness(Requirement requirement, List<ClusterSnapshot> snapshots) {
    this.requirement = requirement;
    this.snapshots = snapshots;
  }

  /// Checks a cluster from its snapshots, which are in chronological order.
  public static LivenessVerdict judge(Requirement requirement, List<ClusterSnapshot> snapshots) {
    return judge(requirement, snapshots, false);
  }

  /// Checks a cluster's snapshots. If `areClientsWaiting` is true, the requirement counts as unmet
  /// regardless of the snapshots.
  public static LivenessVerdict judge(
      Requirement requirement, List<ClusterSnapshot> snapshots, boolean areClientsWaiting) {
    List<ClusterSnapshot> relevantSnapshots =
        snapshots.stream().filter(snapshot -> snapshot.nanos() >= requirement.fromNanos()).toList();
    return new Liveness(requirement, relevantSnapshots).judge(areClientsWaiting);
  }

  private LivenessVerdict judge(boolean areClientsWaiting) {
    Optional<Leader> last = lastLeader();
    if (!areClientsWaiting && last.isPresent() && hasApplied(initialLastIndex(last.get()))) {
      return new Satisfied(
          last.get().node(), last.get().status().term(), completionNanos(last.get()));
    }
    long start = continuousSince();
    long observed = snapshots.isEmpty() ? 0 : snapshots.getLast().nanos() - start;
    if (observed < requirement.nanos()) {
      String gap = start > requirement.fromNanos() ? ", after a gap in the observations" : "";
      return new Undecided(
          "the cluster was observed for %s of the required %s%s"
              .formatted(seconds(observed), seconds(requirement.nanos()), gap));
    }
    long middle = snapshots.getLast().nanos() - requirement.nanos() / 2;
    return last.filter(leader -> hasLedSince(leader, middle))
        .map(leader -> diagnoseStuckLeader(leader, middle))
        .orElseGet(() -> diagnoseNoLeader(start));
  }

  private Optional<Leader> lastLeader() {
    return leaders(snapshots.reversed()).findFirst();
  }

  private Stream<Leader> leaders(List<ClusterSnapshot> among) {
    return among.stream().flatMap(snapshot -> snapshot.leader(requirement.healthy()).stream());
  }

  private List<ClusterSnapshot> since(long nanos) {
    return snapshots.stream().filter(snapshot -> snapshot.nanos() >= nanos).toList();
  }

  /// Returns the start of the last period in which no gap between snapshots exceeded half an
  /// election timeout.
  private long continuousSince() {
    long start = requirement.fromNanos();
    long before = start;
    for (ClusterSnapshot snapshot : snapshots) {
      if (snapshot.nanos() - before > requirement.electionNanos() / 2) {
        start = snapshot.nanos();
      }
      before = snapshot.nanos();
    }
    return start;
  }

  // Requirements

  /// Returns the last log index of `leader` when it was first observed as the leader.
  private long initialLastIndex(Leader leader) {
    return leaders(snapshots)
        .filter(leader::isSame)
        .findFirst()
        .map(first -> Math.max(first.status().log().last(), first.status().log().applied()))
        .orElse(0L);
  }

  /// Returns whether all healthy nodes have applied entry `index`. Nodes that do not report their
  /// applied index are assumed to have applied it.
  private boolean hasApplied(long index) {
    return requirement.healthy().stream()
        .allMatch(node -> latest(node).filter(status -> hasApplied(status, index)).isPresent());
  }

  private static boolean hasApplied(NodeStatus status, long index) {
    NodeStatus.Log log = status.log();
    return log.applied() < 0
        || (log.applied() >= index && (log.committed() < 0 || log.committed() >= index));
  }

  /// Returns the last reported status of `node`.
  private Optional<NodeStatus> latest(NodeId node) {
    return snapshots.reversed().stream()
        .flatMap(snapshot -> snapshot.of(node).stream())
        .findFirst();
  }

  /// Returns the time that the cluster took to meet the requirement.
  private long completionNanos(Leader leader) {
    long index = initialLastIndex(leader);
    return requirement.healthy().stream()
            .mapToLong(node -> appliedNanos(node, leader, index))
            .max()
            .orElseThrow()
        - requirement.fromNanos();
  }

  /// Returns the time at which `node` was first observed to have applied entry `index` under
  /// `leader`.
  private long appliedNanos(NodeId node, Leader leader, long index) {
    return snapshots.stream()
        .dropWhile(
            snapshot -> snapshot.leader(requirement.healthy()).filter(leader::isSame).isEmpty())
        .filter(
            snapshot -> snapshot.of(node).filter(status -> hasApplied(status, index)).isPresent())
        .findFirst()
        .map(ClusterSnapshot::nanos)
        .orElse(requirement.fromNanos());
  }

  // Reasons for a violation

  /// Returns whether `leader` has been the only leader since `nanos`, and appears in more than half
  /// of the snapshots since then.
  private boolean hasLedSince(Leader leader, long nanos) {
    List<ClusterSnapshot> since = since(nanos);
    List<Leader> leaders =
        leaders(since)
            .filter(candidate -> candidate.status().term() >= leader.status().term())
            .toList();
    return leaders.size() * 2 > since.size() && leaders.stream().allMatch(leader::isSame);
  }

  /// Diagnoses a cluster that has a stable leader but has not finished work that was pending at
  /// `middle`.
  private LivenessVerdict diagnoseStuckLeader(Leader leader, long middle) {
    NodeStatus.Log earlierLog =
        leaders(since(middle)).filter(leader::isSame).findFirst().orElse(leader).status().log();
    if (earlierLog.isKnown() && leader.status().log().committed() < earlierLog.last()) {
      return new Violated(
          LivenessFailure.LEADER_WITHOUT_COMMIT, describeUncommitted(leader, earlierLog.last()));
    }
    return requirement.healthy().stream()
        .flatMap(node -> describeUnapplied(node, earlierLog).stream())
        .findFirst()
        .map(reason -> new Violated(LivenessFailure.COMMIT_WITHOUT_APPLY, reason))
        .orElseGet(() -> new Violated(LivenessFailure.CLIENT_STUCK, describeUnanswered(leader)));
  }

  /// Describes the entries that were committed in `earlierLog` but that `node` has not applied.
  private Optional<String> describeUnapplied(NodeId node, NodeStatus.Log earlierLog) {
    long committed = Math.max(earlierLog.committed(), earlierLog.applied());
    Optional<NodeStatus.Log> log =
        latest(node)
            .map(NodeStatus::log)
            .filter(own -> own.applied() >= 0 && own.applied() < committed);
    return log.map(own ->
        "entry %d is committed, but %s has only applied up to entry %d%s"
            .formatted(
                committed,
                node,
                own.applied(),
                own.committed() >= 0 && own.committed() < committed
                    ? "; its commit index is stale"
                    : ""));
  }

  private static String describeUnanswered(Leader leader) {
    return "%s leads term %d and all responding nodes have applied its entries, but progress has stopped"
        .formatted(leader.node(), leader.status().term());
  }

  private static String describeUncommitted(Leader leader, long index) {
    NodeStatus status = leader.status();
    boolean isTailFromOldTerm =
        status.log().lastTerm() >= 0 && status.log().lastTerm() < status.term();
    return "%s; %s leads term %d with entries up to %d, committed up to %d"
        .formatted(
            isTailFromOldTerm
                ? "entries of an earlier term are uncommitted (missing no-op)"
                : "entries of the current term do not reach a majority",
            leader.node(),
            status.term(),
            index,
            status.log().committed());
  }

  private LivenessVerdict diagnoseNoLeader(long start) {
    List<ClusterSnapshot> window = since(start);
    long termsWithLeader = leaders(window).map(leader -> leader.status().term()).distinct().count();
    long outsiderTerms =
        window.stream().flatMap(each -> partitionedNodeTerm(each).stream()).distinct().count();
    long before =
        window.stream()
            .mapToLong(snapshot -> snapshot.term(requirement.healthy()))
            .filter(term -> term >= 0)
            .findFirst()
            .orElse(-1);
    long after = window.getLast().term(requirement.healthy());
    String terms = "terms grew from %d to %d".formatted(before, after);
    if (after - before <= TOLERATED_TERMS) {
      String outsider =
          window
              .getLast()
              .leader(window.getLast().nodes().keySet())
              .filter(leader -> leader.status().term() >= after)
              .map(leader ->
                  "; %s, which is cut off, still leads: no check-quorum".formatted(leader.node()))
              .orElse("");
      return new Violated(
          LivenessFailure.NO_LEADER, "there is no leader in term %d%s".formatted(after, outsider));
    }
    if (termsWithLeader > 0 && outsiderTerms > TOLERATED_TERMS) {
      return new Violated(
          LivenessFailure.DEPOSED_BY_OUTSIDER,
          "%s, %d of them had a leader, and a partitioned node reached %d of them no later than the others"
              .formatted(terms, termsWithLeader, outsiderTerms));
    }
    return new Violated(
        LivenessFailure.ELECTION_LIVELOCK,
        "%s, and %d of them had a leader".formatted(terms, termsWithLeader));
  }

  /// Returns a partitioned node's term if no healthy node is the leader of that term, and it is
  /// equal to or one greater than the healthy nodes' latest term.
  private Optional<Long> partitionedNodeTerm(ClusterSnapshot snapshot) {
    long latest = snapshot.term(requirement.healthy());
    return snapshot.nodes().entrySet().stream()
        .filter(entry -> !requirement.healthy().contains(entry.getKey()))
        .map(entry -> entry.getValue().term())
        .filter(term -> term == latest || term == latest + 1)
        .filter(term ->
            snapshot
                .leader(requirement.healthy())
                .filter(leader -> leader.status().term() == term)
                .isEmpty())
        .findFirst();
  }

  private static String seconds(long nanos) {
    return "%.1f s".formatted(nanos / NANOS_PER_SECOND);
  }
}
