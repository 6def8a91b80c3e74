package dev.labrys.checker.run.liveness;

import dev.labrys.checker.run.liveness.ClusterSnapshot.Leader;
import dev.labrys.checker.run.liveness.LivenessVerdict.Satisfied;
import dev.labrys.checker.run.liveness.LivenessVerdict.Undecided;
import dev.labrys.checker.run.liveness.LivenessVerdict.Violated;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Timed;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Decides from snapshots whether a cluster made progress and, if not, where it stalled: electing a
/// leader, committing, applying, or responding.
///
/// The verdict depends only on the snapshots, so this works for simulated and real clusters alike.
/// A gap in the snapshots, for example from a host stall, restarts the timeout.
final class Convergence {

  /// The number of term increments that a healthy cluster may need: one election and one retry.
  private static final int TOLERATED_TERMS = 2;

  private final Requirement requirement;
  private final List<ClusterSnapshot> snapshots;

  private Convergence(Requirement requirement, List<ClusterSnapshot> snapshots) {
    this.requirement = requirement;
    this.snapshots = snapshots;
  }

  /// The progress required of a cluster: its running nodes must elect a leader and apply its
  /// entries in time.
  ///
  /// @param fromNanos the time from which no fault was active
  /// @param electionNanos the maximum election timeout
  /// @param nanos how long the cluster must be observed before it can fail
  /// @param hasVirtualTime whether nodes never lack CPU time, so that one that is silent or stalls
  ///   is stuck
  record Requirement(
      Set<String> nodes, long fromNanos, long electionNanos, long nanos, boolean hasVirtualTime) {}

  /// Checks a cluster from its snapshots, which are in chronological order.
  static LivenessVerdict judge(Requirement requirement, List<ClusterSnapshot> snapshots) {
    return new Convergence(
            requirement,
            snapshots.stream()
                .filter(snapshot -> snapshot.nanos() >= requirement.fromNanos())
                .toList())
        .judge();
  }

  private LivenessVerdict judge() {
    Optional<Leader> last = lastLeader();
    if (last.isPresent()
        && hasApplied(initialLastIndex(last.get()))
        && !hasStalledReplica(last.get())) {
      return new Satisfied();
    }
    long start = continuousSince();
    long observed = snapshots.isEmpty() ? 0 : snapshots.getLast().nanos() - start;
    if (observed < requirement.nanos()) {
      return new Undecided();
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
    return among.stream().flatMap(snapshot -> snapshot.leader(requirement.nodes()).stream());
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

  /// Returns whether a node that had caught up has since lagged behind `leader` without any
  /// progress for the whole bound.
  private boolean hasStalledReplica(Leader leader) {
    long from = snapshots.getLast().nanos() - requirement.nanos();
    if (!requirement.hasVirtualTime() || from < requirement.fromNanos()) {
      return false;
    }
    ClusterSnapshot first = since(from).getFirst();
    long target = applied(first.of(leader.node()));
    return requirement.nodes().stream()
        .anyMatch(node -> {
          long applied = applied(latest(node));
          return applied >= 0 && applied < target && applied == applied(first.of(node));
        });
  }

  private static long applied(Optional<NodeStatus> status) {
    return status.map(known -> known.log().applied()).orElse(-1L);
  }

  /// Returns the last log index of `leader` when it was first observed as the leader.
  private long initialLastIndex(Leader leader) {
    return leaders(snapshots)
        .filter(leader::isSame)
        .findFirst()
        .map(first -> Math.max(first.status().log().last(), first.status().log().applied()))
        .orElse(0L);
  }

  /// Returns whether all running nodes have applied entry `index`. Nodes that do not report their
  /// applied index are assumed to have applied it.
  private boolean hasApplied(long index) {
    return requirement.nodes().stream()
        .allMatch(node -> latest(node).filter(status -> hasApplied(status, index)).isPresent());
  }

  private static boolean hasApplied(NodeStatus status, long index) {
    NodeStatus.Log log = status.log();
    return log.applied() < 0
        || (log.applied() >= index && (log.committed() < 0 || log.committed() >= index));
  }

  /// Returns the last reported status of `node`.
  private Optional<NodeStatus> latest(String node) {
    return snapshots.reversed().stream()
        .flatMap(snapshot -> snapshot.of(node).stream())
        .findFirst();
  }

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
      return new Violated(LivenessFailure.LEADER_WITHOUT_COMMIT, describeUncommitted(leader));
    }
    return requirement.nodes().stream()
        .flatMap(node -> describeUnapplied(node, earlierLog).stream())
        .findFirst()
        .map(reason -> new Violated(LivenessFailure.LAGGING_NODE, reason))
        .or(this::diagnoseUnresponsiveNode)
        .orElseGet(() -> new Violated(LivenessFailure.CLIENT_STUCK, describeUnanswered(leader)));
  }

  private Optional<Violated> diagnoseUnresponsiveNode() {
    return requirement.nodes().stream()
        .filter(node -> requirement.hasVirtualTime() && latest(node).isEmpty())
        .findFirst()
        .map(node ->
            new Violated(
                LivenessFailure.UNRESPONSIVE_NODE,
                node + " is running, but no longer reports its status"));
  }

  /// Describes the entries that were committed in `earlierLog` but that `node` has not applied.
  private Optional<String> describeUnapplied(String node, NodeStatus.Log earlierLog) {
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
                own.isKnown()
                    ? "; its log ends at entry %d, and its commit index is %d"
                        .formatted(own.last(), own.committed())
                    : ""));
  }

  private static String describeUnanswered(Leader leader) {
    return "%s leads term %d and all responding nodes have applied its entries, but progress has stopped"
        .formatted(leader.node(), leader.status().term());
  }

  private static String describeUncommitted(Leader leader) {
    NodeStatus status = leader.status();
    boolean isTailFromOldTerm =
        status.log().lastTerm() >= 0 && status.log().lastTerm() < status.term();
    return "%s; %s leads term %d with entries up to %d, committed up to %d"
        .formatted(
            isTailFromOldTerm
                ? "entries of an earlier term are uncommitted (missing no-op)"
                : "entries of the current term are not committed",
            leader.node(),
            status.term(),
            status.log().last(),
            status.log().committed());
  }

  private LivenessVerdict diagnoseNoLeader(long start) {
    List<ClusterSnapshot> window = since(start);
    long termsWithLeader = leaders(window).map(leader -> leader.status().term()).distinct().count();
    long before =
        window.stream()
            .mapToLong(snapshot -> snapshot.term(requirement.nodes()))
            .filter(term -> term >= 0)
            .findFirst()
            .orElse(-1);
    long after = window.getLast().term(requirement.nodes());
    String terms =
        "terms grew from %d to %d after %s".formatted(before, after, Timed.seconds(start));
    if (after - before <= TOLERATED_TERMS) {
      return new Violated(
          LivenessFailure.NO_LEADER,
          after < 0 ? "no node reports a term" : "no healthy node leads term " + after);
    }
    return new Violated(
        LivenessFailure.ELECTION_LIVELOCK,
        "%s, and %d of them had a leader".formatted(terms, termsWithLeader));
  }
}
