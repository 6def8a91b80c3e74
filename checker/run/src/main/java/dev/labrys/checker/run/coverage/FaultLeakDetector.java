package dev.labrys.checker.run.coverage;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.liveness.ClusterHealth;
import dev.labrys.history.Interval;
import dev.labrys.history.ListView;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.Request;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds evidence that a fault did not work, although it was injected: nodes may join through the
/// proxies and then exchange their own addresses, and a signal may miss the process that serves.
/// The record does not show whether the system or its setup is responsible, so the run is
/// inconclusive.
final class FaultLeakDetector {
  /// The time within which a write shows in the status of the leader that has acknowledged it.
  private static final long STATUS_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// The number of times that a node must advance during a fault to show that the fault did not
  /// work. Messages that a node had buffered before the cut can advance its commit index too, but
  /// briefly.
  private static final int MIN_ADVANCES = 5;

  private static final String ISOLATED_NODE_COMMITS = "an isolated node kept committing";
  private static final String LINKS_NOT_TESTED = "links not tested";

  private final RunRecord record;
  private final List<String> nodes;
  private final List<Request> writes;
  private final List<Timed<Entry.Polled>> polls;
  private final List<Timed<Entry.ProcessChanged>> processChanges;

  FaultLeakDetector(RunRecord record) {
    this.record = record;
    this.nodes = record.setup().nodes();
    this.writes = ListView.filter(record.history().requests(), Request::hasChangedState);
    this.polls = record.events().all(Entry.Polled.class);
    this.processChanges = record.events().all(Entry.ProcessChanged.class);
  }

  Optional<CheckResult> find() {
    // The simulator itself carries the messages, and runs the nodes.
    Stream<RecordedFault> real =
        record.setup().has(Guarantee.EXACT_RECORD)
            ? Stream.empty()
            : record.events().faults().stream();
    return (record.setup().hasExternalRestarts()
            ? Optional.<CheckResult>empty()
            : findWriteWhileAllHalted())
        .or(() ->
            real.filter(fault -> !fault.isFailed() && fault.activeNanos() < fault.healingNanos())
                .flatMap(
                    fault -> findAnswerWhileHalted(fault).or(() -> findLeakingCut(fault)).stream())
                .findFirst())
        .or(this::checkLinkTest);
  }

  Optional<CheckResult> checkLinkTest() {
    return record.events().all(Entry.LinksTested.class).stream()
        .findFirst()
        .flatMap(test ->
            switch (test.entry().result()) {
              case NEEDED -> Optional.empty();
              case BYPASSED ->
                  Optional.of(
                      anomaly(
                          "write acknowledged while all links were cut",
                          "a write succeeded while all links between the nodes were cut, after the"
                              + " audit: either their traffic bypasses those links (try 'addresses:"
                              + " ip' in the system file), or a node acknowledges writes without a"
                              + " quorum"));
              case ANSWERED_BY_CLIENT ->
                  Optional.of(
                      anomaly(
                          "write acknowledged while all nodes were down",
                          "a write succeeded while all nodes were paused, after the audit: the"
                              + " client or gateway answers by itself, or reaches other servers"
                              + " than those that Labrys started"));
              case UNDECIDED -> Optional.of(untestedLinks(test.nanos()));
              case BYPASSED_BY_NODE ->
                  Optional.of(
                      anomaly(
                          ISOLATED_NODE_COMMITS,
                          "after the audit, a node kept committing new entries while it was cut"
                              + " off: either its traffic bypasses the links that were cut (check"
                              + " 'peer' or 'toxiproxy' in the cluster file), or it commits without"
                              + " a quorum"));
              case IMPOSSIBLE -> Optional.of(unseenLinks());
            });
  }

  private static CheckResult unseenLinks() {
    return new CheckResult.StatusOnly(
        FaultCoverage.CHECKER,
        Status.VACUOUS,
        LINKS_NOT_TESTED,
        "it is not known whether the network faults worked: report the commit index in 'status', or"
            + " set 'allow-majority-loss: yes' so that Labrys can cut all links once as a control");
  }

  /// Other runs must not make up for one whose cluster was healthy, and yet served no write.
  private CheckResult untestedLinks(long nanos) {
    String reason =
        "writes stopped succeeding after the audit, so it is not known whether they need the nodes"
            + " and their links";
    long fromNanos =
        record.events().all(Entry.AuditEnded.class).stream()
            .mapToLong(Timed::nanos)
            .max()
            .orElse(nanos);
    return new ClusterHealth(record.events()).hadBound(fromNanos, nanos, _ -> true)
        ? anomaly("no write after the audit", reason)
        : new CheckResult.StatusOnly(
            FaultCoverage.CHECKER, Status.VACUOUS, LINKS_NOT_TESTED, reason);
  }

  private Optional<CheckResult> findWriteWhileAllHalted() {
    Set<String> running = new HashSet<>(nodes);
    long fromNanos = RecordedFault.NEVER;
    List<Request> found = new ArrayList<>();
    for (Timed<Entry.ProcessChanged> change : processChanges) {
      if (change.entry().state() == NodeState.RUNNING) {
        running.add(change.entry().node());
        writes(fromNanos, change.nanos()).findFirst().ifPresent(found::add);
        fromNanos = RecordedFault.NEVER;
      } else if (running.remove(change.entry().node()) && running.isEmpty()) {
        fromNanos = change.nanos();
      }
    }
    return Stream.concat(found.stream(), writes(fromNanos, RecordedFault.NEVER))
        .findFirst()
        .map(write ->
            anomaly(
                "write acknowledged while all nodes were down",
                "a '%s' operation began at %s and was acknowledged while all nodes were down or paused: an adapter or client responded by itself, or the serving nodes are not the processes that Labrys started"
                    .formatted(write.function(), Timed.seconds(write.interval().fromNanos()))));
  }

  /// Looks for a node that kept answering while it should have been paused or down. Only distinct
  /// statuses count, because a gateway may repeat the last one. A supervisor is expected to restart
  /// a killed node.
  private Optional<CheckResult> findAnswerWhileHalted(RecordedFault halt) {
    boolean isStop = halt.has(FaultEffect.STOPS_PROCESS) && !record.setup().hasExternalRestarts();
    if (!(isStop || halt.has(FaultEffect.PAUSES_PROCESS))) {
      return Optional.empty();
    }
    return halt.fault().nodes().stream()
        .filter(node ->
            haltedPeriods(node, halt).stream()
                .anyMatch(time -> keptAnswering(node, time) || keptServing(node, time)))
        .findFirst()
        .map(node ->
            isStop
                ? anomaly(
                    "a stopped node kept answering",
                    "%s kept answering after it was stopped at %s: either that did not reach the process that serves, or a supervisor restarts it (then omit 'start' from the cluster file)"
                        .formatted(node, Timed.seconds(halt.activeNanos())))
                : anomaly(
                    "a paused node kept answering",
                    "%s kept answering after it was paused at %s: either the pause did not reach the process that serves, or a supervisor replaced that process"
                        .formatted(node, Timed.seconds(halt.activeNanos()))));
  }

  /// Returns the parts of a fault in which the nemesis did not let `node` run. It does so to shut
  /// down a paused node, and to restart one that is then paused again.
  private List<Interval> haltedPeriods(String node, RecordedFault halt) {
    List<Interval> periods = new ArrayList<>();
    long fromNanos = halt.activeNanos();
    for (Timed<Entry.ProcessChanged> change :
        Timed.since(processChanges, Timed::nanos, halt.activeNanos())) {
      if (change.nanos() >= halt.healingNanos()) {
        break;
      }
      if (change.entry().node().equals(node)) {
        if (fromNanos != RecordedFault.NEVER) {
          periods.add(new Interval(fromNanos, change.nanos()));
        }
        fromNanos =
            change.entry().state() == NodeState.RUNNING ? RecordedFault.NEVER : change.nanos();
      }
    }
    if (fromNanos != RecordedFault.NEVER) {
      periods.add(new Interval(fromNanos, halt.healingNanos()));
    }
    return periods;
  }

  private boolean keptAnswering(String node, Interval time) {
    return Timed.since(polls, Timed::nanos, time.fromNanos()).stream()
            .takeWhile(poll -> poll.nanos() < time.toNanos())
            .filter(poll -> poll.entry().node().equals(node))
            .flatMap(poll -> poll.entry().status().stream())
            .distinct()
            .count()
        >= MIN_ADVANCES;
  }

  private Optional<CheckResult> findLeakingCut(RecordedFault cut) {
    if (!cut.has(FaultEffect.CUTS_LINKS) || nodes.size() == 1 || mayHaveSoleVoter(cut)) {
      return Optional.empty();
    }
    List<String> isolated = nodes.stream().filter(node -> lacksQuorum(node, cut)).toList();
    List<Interval> periods = periodsInForce(cut);
    Optional<String> leak =
        isolated.stream()
            .filter(node ->
                periods.stream()
                    .anyMatch(time -> commitsNewEntries(node, time) || keptServing(node, time)))
            .findFirst()
            .or(() ->
                isolated.equals(nodes)
                        && periods.stream().anyMatch(time -> keptAcknowledging(time, _ -> true))
                    ? Optional.of("a node")
                    : Optional.empty());
    return leak.map(node ->
        anomaly(
            ISOLATED_NODE_COMMITS,
            "%s kept committing new entries after it was cut off from a majority at %s: either its traffic bypasses the links that were cut (try 'addresses: ip' in the system file), or it commits without a quorum"
                .formatted(node, Timed.seconds(cut.activeNanos()))));
  }

  /// Returns the periods in which a cut was in force. A supervisor may restart a node at another
  /// address, as Kubernetes does when it replaces a pod, and the cut then has a bound to cover
  /// that.
  private List<Interval> periodsInForce(RecordedFault cut) {
    List<Interval> downtimes =
        record.events().periods().stream()
            .filter(period -> period.condition() == NodePeriod.Condition.DOWN)
            .map(NodePeriod::interval)
            .filter(
                down -> down.toNanos() > cut.startNanos() && down.fromNanos() < cut.healingNanos())
            .sorted(Comparator.comparingLong(Interval::fromNanos))
            .toList();
    List<Interval> periods = new ArrayList<>();
    long fromNanos = cut.activeNanos();
    for (Interval down : record.setup().hasExternalRestarts() ? downtimes : List.<Interval>of()) {
      periods.add(new Interval(fromNanos, Math.max(fromNanos, down.fromNanos())));
      fromNanos = Math.max(fromNanos, down.toNanos() + record.setup().recoveryNanos());
    }
    periods.add(new Interval(fromNanos, Math.max(fromNanos, cut.healingNanos())));
    return periods;
  }

  /// Returns whether `node` kept acknowledging requests during a fault. This is never assumed with
  /// gateways, because a gateway may pass a request to any node.
  private boolean keptServing(String node, Interval fault) {
    return record.events().all(Entry.GatewaysUsed.class).isEmpty()
        && keptAcknowledging(fault, node::equals);
  }

  private boolean keptAcknowledging(Interval fault, Predicate<String> senders) {
    return writes(fault.fromNanos(), fault.toNanos())
            .filter(write -> senders.test(write.lastNode()))
            .count()
        >= MIN_ADVANCES;
  }

  /// Returns the writes that began and were acknowledged between two times.
  private Stream<Request> writes(long fromNanos, long toNanos) {
    return Timed.since(writes, write -> write.interval().toNanos(), fromNanos).stream()
        .takeWhile(write -> write.interval().toNanos() < toNanos)
        .filter(write -> write.interval().fromNanos() > fromNanos);
  }

  private static CheckResult anomaly(String cause, String reason) {
    return CheckResult.StatusOnly.anomaly(FaultCoverage.CHECKER, cause, reason);
  }

  private boolean mayHaveSoleVoter(RecordedFault cut) {
    return record.events().faults().stream()
        .anyMatch(fault ->
            fault.has(FaultEffect.CHANGES_MEMBERSHIP) && fault.overlaps(0, cut.healingNanos()));
  }

  /// Returns whether `cut` leaves `node` alone, or in a part with fewer than half of the nodes.
  /// Exactly half may be a flexible quorum, and fewer may be the quorum of a group.
  private boolean lacksQuorum(String node, RecordedFault cut) {
    List<String> part = new ArrayList<>(List.of(node));
    for (int next = 0; next < part.size(); next++) {
      String member = part.get(next);
      for (String other : nodes) {
        if (!part.contains(other)
            && !cut.fault()
                .links()
                .containsAll(List.of(member + ">" + other, other + ">" + member))) {
          part.add(other);
        }
      }
    }
    return part.size() == 1
        || (2 * part.size() < nodes.size() && record.events().groups().topology().isSingleGroup());
  }

  /// Returns whether the commit index of `node` has passed a write that began during the cut.
  private boolean commitsNewEntries(String node, Interval cut) {
    OptionalLong acknowledgedNanos =
        writes(cut.fromNanos(), cut.toNanos())
            .mapToLong(write -> write.interval().toNanos())
            .findFirst();
    if (acknowledgedNanos.isEmpty()) {
      return false;
    }
    long writeIndexBound =
        commitIndexes(record.setup().nodes(), acknowledgedNanos.getAsLong() + STATUS_DELAY_NANOS)
            .reduce(-1L, Math::max);
    return commitIndexes(List.of(node), cut.toNanos())
            .filter(index -> index > writeIndexBound)
            .distinct()
            .count()
        >= MIN_ADVANCES;
  }

  private Stream<Long> commitIndexes(List<String> reporters, long untilNanos) {
    return polls.stream()
        .filter(poll -> poll.nanos() < untilNanos && reporters.contains(poll.entry().node()))
        .flatMap(poll -> poll.entry().status().stream())
        .map(status -> status.log().committed());
  }
}
