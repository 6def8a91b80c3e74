package dev.labrys.checker.run.liveness;

import dev.labrys.checker.run.crash.CrashCheck;
import dev.labrys.checker.run.liveness.Obligation.Kind;
import dev.labrys.history.Interval;
import dev.labrys.history.Outcome;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FailureReason;
import dev.labrys.history.record.Groups;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.OperationEffects;
import dev.labrys.history.record.Request;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Setup;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Turns the observations in one [HealthyWindow] into attempts at obligations, and keeps a
/// [LivenessDebt] for each that is failing. It knows nothing about faults. Requests must arrive in
/// the order in which they ended, and entries in the order of their times, roughly interleaved.
final class ObligationLedger {
  /// The election timeouts after which a leader has lasted.
  static final int STABLE_ELECTIONS = 4;

  private final RunEvents events;
  private final Setup setup;
  private final HealthyWindow window;
  private final Map<Obligation, LivenessDebt> open = new LinkedHashMap<>();
  private final List<LivenessDebt> settledLate = new ArrayList<>();
  private final Map<Kind, Long> firstSuccesses = new EnumMap<>(Kind.class);
  private final Map<Obligation, Long> lastSuccesses = new HashMap<>();

  /// For each obligation, the last request of each function that has failed since it was last met.
  private final Map<Obligation, SequencedMap<String, Request>> failedRequests = new HashMap<>();

  private final Map<String, Group> groups = new TreeMap<>();
  private final Predicate<String> isJudged;
  private final Transfers transfers;

  /// For each obligation that is put off while a replica catches up, the time from its first such
  /// attempt to its latest attempt.
  private final Map<Obligation, Interval> postponed = new LinkedHashMap<>();

  /// The nodes whose latest status has shown that they lead or have caught up.
  private final Set<String> current = new HashSet<>();

  private final Set<String> receiversWithoutIndex = new HashSet<>();

  /// The indexes of one node.
  private static final class Replica {
    /// The index that all nodes must apply, according to this node's last status.
    long known = -1;

    /// The index that this node must apply. It does not grow until the node has reached it.
    long target = Long.MAX_VALUE;

    /// When the target was set.
    long targetNanos;

    /// The highest index that this node has applied in the window; empty until it has answered.
    OptionalLong applied = OptionalLong.empty();

    boolean hasCaughtUp;
  }

  /// @param senders for each kind of request that the workload has, the nodes whose clients send it
  ObligationLedger(RunEvents events, HealthyWindow window, Map<Kind, Set<String>> senders) {
    this(events, window, senders, _ -> true);
  }

  /// Creates a ledger for a window in which only one group must make progress.
  ObligationLedger(RunEvents events, HealthyWindow window, String group) {
    this(events, window, Map.of(), group::equals);
  }

  private ObligationLedger(
      RunEvents events,
      HealthyWindow window,
      Map<Kind, Set<String>> senders,
      Predicate<String> isJudged) {
    this.isJudged = isJudged;
    this.events = events;
    this.setup = events.setup();
    this.window = window;
    this.transfers = new Transfers(events, window);
    window.core().stream().filter(events::hasReportedStatus).forEach(group(Groups.MAIN)::replica);
    if (window.hasClients()) {
      senders.entrySet().stream()
          .filter(kind ->
              kind.getValue().stream().anyMatch(this::isEntitled)
                  || (window.core().isEmpty() && kind.getValue().containsAll(window.leaders())))
          .map(Map.Entry::getKey)
          .sorted()
          .map(Obligation::of)
          .forEach(each ->
              open.put(
                  each, new LivenessDebt(each, window.fromNanos(), true, setup.recoveryNanos())));
    }
  }

  HealthyWindow window() {
    return window;
  }

  /// Returns the debts that no success has settled yet.
  Collection<LivenessDebt> open() {
    return open.values();
  }

  /// Returns the debts that are not known to have been settled in time.
  List<LivenessDebt> unmet() {
    return Stream.concat(settledLate.stream(), open.values().stream())
        .filter(debt -> debt.isOverdue() || debt.isInitial)
        .toList();
  }

  /// Returns the obligations that have been waiting for a replica since `sinceNanos` or earlier.
  /// They expire after a bound without an attempt, as when a replica has moved to another node.
  List<Obligation> postponed(long sinceNanos, long nowNanos) {
    return postponed.entrySet().stream()
        .filter(wait ->
            wait.getValue().fromNanos() <= sinceNanos
                && nowNanos - wait.getValue().toNanos() < setup.recoveryNanos())
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Returns the nodes that have kept a limited link busy, but have no index that would show
  /// whether they have caught up.
  Set<String> receiversWithoutIndex() {
    return receiversWithoutIndex;
  }

  /// Returns whether each write of this window must reach a node over a limited link.
  boolean needsOverLimitedLink(String node) {
    return window.core().contains(node) && lacksMajorityWithout(1) && transfers.isLimited(node);
  }

  private boolean lacksMajorityWithout(int nodes) {
    return window.core().size() - nodes <= setup.nodes().size() / 2;
  }

  /// Returns the last request that has failed at an obligation.
  Optional<Request> failedRequest(Obligation obligation) {
    return Optional.ofNullable(failedRequests(obligation).lastEntry()).map(Map.Entry::getValue);
  }

  /// Returns whether each node of the core that has a status has caught up with a leader.
  boolean hasCaughtUp() {
    return groups.values().stream()
        .flatMap(group -> group.replicas.values().stream())
        .allMatch(replica -> replica.hasCaughtUp);
  }

  void accept(Request request) {
    // A lock that is held is refused by a cluster that works.
    boolean mayBeRefusal =
        OperationEffects.isLocking(request.function())
            && request.outcome() instanceof Outcome.Failed
            && request.reason() == FailureReason.UNSPECIFIED;
    if (window.hasClients() && !mayBeRefusal && isJudged.test(Groups.MAIN)) {
      Kind.of(request).ifPresent(kind -> accept(kind, request));
    }
  }

  private void accept(Kind kind, Request request) {
    String node = request.assignedNode();
    boolean isEntitled = isEntitled(node);
    // A compare-and-set that does not match may be answered without a commit.
    boolean isTrivial = request.isOk() && kind == Kind.WRITE && !request.hasChangedState();
    if (isTrivial) {
      // Its retries may never match, and would keep the client from writes that can settle the
      // debt.
      Stream.of(Obligation.of(kind), new Obligation(kind, node, ""))
          .forEach(obligation -> failedRequests(obligation).remove(request.function()));
    }
    // The writes of clients at removed nodes count, or a stuck membership change would hide an
    // outage.
    if (request.isOk()
        ? !isTrivial
        : isEntitled
            || (window.isWhole() && kind == Kind.WRITE)
            || (window.core().isEmpty() && window.leaders().contains(node))) {
      attempt(Obligation.of(kind), request, request.isOk());
    }
    boolean isMet = request.isOk() || request.reason() == FailureReason.REDIRECTED;
    boolean hasStayedInCore =
        window.core().size() == setup.nodes().size() || window.core().contains(request.lastNode());
    if (!isEntitled || !(isMet || hasStayedInCore)) {
      return;
    }
    if (!node.isEmpty() && !isTrivial) {
      attempt(new Obligation(kind, node, ""), request, isMet);
    }
    if (!OperationEffects.isLocking(request.function())) {
      acceptForKey(kind, request, isMet || mayRefuseKey(request), isTrivial);
    }
  }

  /// Returns whether a failure may be an answer. A model that is not linearizable rightly refuses
  /// some keys, such as a lease that has expired.
  private boolean mayRefuseKey(Request request) {
    return request.outcome() instanceof Outcome.Failed
        && setup.checks().stream()
            .noneMatch(check -> check.hasModel() && check.model().equals(request.model()));
  }

  private void acceptForKey(Kind kind, Request request, boolean isMet, boolean isTrivial) {
    Obligation key =
        new Obligation(
            kind,
            request.assignedNode(),
            "key " + request.key().brief() + " of " + request.model());
    boolean isAttempt =
        open.containsKey(key) || (!isMet && wasServing(kind, request.interval().fromNanos()));
    if (isAttempt && isTrivial) {
      acceptTrivial(key, request);
    } else if (isAttempt) {
      attempt(key, request, isMet);
    } else if (isMet && !isTrivial) {
      // An earlier request that is still pending must not open a debt.
      lastSuccesses.put(key, Math.max(lastSuccess(key), request.interval().toNanos()));
    }
  }

  /// Lets a write that has changed nothing make up only for failures of its own function. It must
  /// make up for those, because no retry of a compare-and-set is sure to match.
  private void acceptTrivial(Obligation key, Request request) {
    Map<String, Request> failed = failedRequests(key);
    failed.remove(request.function());
    if (failed.isEmpty()) {
      attempt(key, request, true);
    }
  }

  private SequencedMap<String, Request> failedRequests(Obligation obligation) {
    return failedRequests.computeIfAbsent(obligation, _ -> new LinkedHashMap<>());
  }

  private boolean isEntitled(String assignedNode) {
    return assignedNode.isEmpty() || window.core().contains(assignedNode);
  }

  /// Returns whether the cluster had begun to serve. An election fails many keys, none of them
  /// stuck.
  private boolean wasServing(Kind kind, long nanos) {
    return firstSuccesses.getOrDefault(kind, Long.MAX_VALUE) <= nanos;
  }

  private void attempt(Obligation obligation, Request request, boolean isMet) {
    Interval time = request.interval();
    if (request.isOk() && time.toNanos() >= window.fromNanos()) {
      firstSuccesses.putIfAbsent(obligation.kind(), time.toNanos());
    }
    boolean isExcused = !isMet && awaitsTransfer(obligation, time.toNanos());
    if (isMet) {
      postponed.remove(obligation);
    } else if (postponed.containsKey(obligation)
        || (isExcused && obligation.equals(Obligation.of(Kind.WRITE)))) {
      postpone(obligation, time.toNanos());
    }
    if (isMet || isExcused) {
      failedRequests.remove(obligation);
      succeed(obligation, time.fromNanos(), time.toNanos());
    } else {
      failedRequests(obligation).putLast(request.function(), request);
      fail(obligation, time.fromNanos(), time.toNanos(), () -> lastError(request.error()));
    }
  }

  private void postpone(Obligation obligation, long nanos) {
    postponed.merge(
        obligation,
        new Interval(nanos, nanos),
        (wait, _) -> new Interval(wait.fromNanos(), Math.max(wait.toNanos(), nanos)));
  }

  private boolean isReceiving(String node, long nanos) {
    return transfers.isReceiving(
        node, nanos, !current.contains(node) && events.hasReportedStatus(node));
  }

  /// Returns whether a request may fail because a node that it needs is receiving its data: the
  /// node that owes it, or one without which there is no majority.
  private boolean awaitsTransfer(Obligation obligation, long nanos) {
    List<String> receiving =
        window.core().stream().filter(node -> isReceiving(node, nanos)).toList();
    return receiving.contains(obligation.node())
        || (!receiving.isEmpty() && lacksMajorityWithout(receiving.size()));
  }

  void accept(Timed<?> timed) {
    long nanos = timed.nanos();
    if (nanos < window.fromNanos()) {
      return;
    }
    switch (timed.entry()) {
      case Entry.Polled poll -> {
        // This includes the groups that the node no longer reports.
        groups.values().forEach(group -> group.claimants.remove(poll.node()));
        events.groups().split(nanos, poll).forEach((name, own) -> onPoll(nanos, name, own));
        events.groups().vanishedAt(nanos).stream()
            .filter(name -> isJudged.test(name) && !events.groups().isDissolved(name, nanos))
            .forEach(name ->
                fail(
                    new Obligation(Kind.LEADER, "", name),
                    nanos,
                    nanos,
                    () -> "no node reports this group any more"));
      }
      case Entry.RoleChanged role when role.isLeader() && window.leaders().contains(role.node()) ->
          group(Groups.MAIN).onLeader(nanos, role.term());
      case Entry.AdminRequest request
          when window.isWhole() && window.hasClients() && isJudged.test(Groups.MAIN) ->
          onAdminRequest(nanos, request);
      default -> {}
    }
  }

  private void onPoll(long nanos, String name, Entry.Polled poll) {
    boolean isInCore = window.core().contains(poll.node());
    if (!isJudged.test(name) || events.groups().isDissolved(name, nanos)) {
      return;
    }
    Group group = group(name);
    // A healthy node may still lead while it is being removed.
    if (!group.isMain() && (window.leaders().contains(poll.node()) || window.isWhole())) {
      group.onClaim(nanos, poll);
    }
    if (isInCore) {
      group.onPoll(nanos, poll);
    } else if (window.leaders().contains(poll.node())) {
      poll.status()
          .filter(NodeStatus::isLeader)
          .ifPresent(status -> group.onLeader(nanos, status.term()));
    }
  }

  private Group group(String name) {
    return groups.computeIfAbsent(name, Group::new);
  }

  private void onAdminRequest(long nanos, Entry.AdminRequest request) {
    Obligation obligation =
        Obligation.of(
            switch (request.operation()) {
              case MEMBERSHIP_CHANGE -> Kind.MEMBERSHIP_CHANGE;
              case LEADERSHIP_TRANSFER -> Kind.LEADERSHIP_TRANSFER;
            });
    request
        .error()
        .ifPresentOrElse(
            error ->
                fail(
                    obligation,
                    request.fromNanos(),
                    nanos,
                    () ->
                        "requested: %s; %s"
                            .formatted(String.join("+", request.nodes()), lastError(error))),
            () -> succeed(obligation, request.fromNanos(), nanos));
  }

  private static String lastError(String error) {
    return "last error: " + (error.isEmpty() ? "no reply" : CrashCheck.toSingleLine(error));
  }

  private void succeed(Obligation obligation, long fromNanos, long toNanos) {
    if (toNanos < window.fromNanos()) {
      return;
    }
    long startNanos = Math.max(fromNanos, lastSuccess(obligation));
    LivenessDebt debt =
        Objects.requireNonNullElseGet(
            open.remove(obligation),
            () -> new LivenessDebt(obligation, startNanos, false, setup.recoveryNanos()));
    debt.settle(fromNanos, toNanos);
    if (debt.isOverdue()) {
      settledLate.add(debt);
    }
    lastSuccesses.put(obligation, toNanos);
  }

  /// Ignores an attempt that began before the window, or before the last success.
  private void fail(Obligation obligation, long fromNanos, long toNanos, Supplier<String> detail) {
    if (fromNanos >= lastSuccess(obligation)) {
      open.computeIfAbsent(
              obligation,
              _ -> new LivenessDebt(obligation, fromNanos, false, setup.recoveryNanos()))
          .add(new LivenessDebt.Failure(fromNanos, toNanos, detail));
    }
  }

  private long lastSuccess(Obligation obligation) {
    return lastSuccesses.getOrDefault(obligation, window.fromNanos());
  }

  /// The obligations of one group, or of the cluster's plain statuses.
  private final class Group {
    private final String name;
    private final Map<String, Replica> replicas = new HashMap<>();
    private final Set<String> claimants = new HashSet<>();
    private boolean hasSeenLeader;
    private long term = -1;
    private long electedNanos;

    Group(String name) {
      this.name = name;
    }

    boolean isMain() {
      return name.equals(Groups.MAIN);
    }

    /// Counts a poll as an attempt to find a leader. The requests of clients show whether the whole
    /// cluster has one, but they may never concern a particular group.
    void onClaim(long nanos, Entry.Polled poll) {
      Obligation leader = new Obligation(Kind.LEADER, "", name);
      if (poll.status().filter(NodeStatus::isLeader).isPresent()) {
        claimants.add(poll.node());
        succeed(leader, nanos, nanos);
      } else if (claimants.isEmpty() && poll.status().isPresent()) {
        fail(leader, nanos, nanos, () -> "the members that answered were followers");
      }
    }

    /// Counts a poll as an attempt of its node to catch up. It has made progress if it has
    /// advanced, or is receiving its data. It has caught up if it has applied what was committed,
    /// and what the leader had, at most one bound ago.
    void onPoll(long nanos, Entry.Polled poll) {
      String node = poll.node();
      if (poll.status().isEmpty() && isMain() && !events.hasReportedStatus(node)) {
        // A node that reports only its groups has an index in those.
        if (!events.groups().hasReported(node)) {
          onPollWithoutIndex(node, nanos);
        }
        return;
      }
      if (poll.status().isEmpty()) {
        attempt(node, nanos, false, () -> "it is running, but does not report its status");
        return;
      }
      NodeStatus status = poll.status().get();
      if (status.isLeader()) {
        onLeader(nanos, status.term());
      }
      long applied = status.log().progress();
      if (applied < 0 && events.owesIndex(name, node, status.isLeader(), nanos)) {
        attempt(node, nanos, false, () -> "it has stopped reporting its index");
        return;
      }
      Replica replica = replica(node);
      replica.known =
          Math.max(
              Math.max(applied, status.log().committed()),
              status.isLeader() ? status.log().last() : -1);
      long due = replicas.values().stream().mapToLong(each -> each.known).max().orElseThrow();
      if (replica.target == Long.MAX_VALUE) {
        replica.targetNanos = nanos;
      }
      long target = Math.min(replica.target, due);
      boolean hasReached = applied < 0 || applied >= target;
      long before = replica.applied.orElse(applied);
      replica.target = hasReached ? Long.MAX_VALUE : target;
      replica.applied = OptionalLong.of(Math.max(applied, before));
      replica.hasCaughtUp |=
          hasReached
              && hasSeenLeader
              && replicas.values().stream().allMatch(each -> each.applied.isPresent());
      if (applied < 0) {
        onPollWithoutIndex(node, nanos);
      } else if (hasReached && nanos - replica.targetNanos <= setup.recoveryNanos()) {
        onCaughtUp(node, nanos);
      } else {
        if (status.isLeader()) {
          current.add(node);
        } else {
          current.remove(node);
        }
        attempt(
            node,
            nanos,
            hasReached || applied > before,
            () -> StallDiagnosis.describeLag(status.log(), hasReached ? due : target));
      }
    }

    private void onPollWithoutIndex(String node, long nanos) {
      onCaughtUp(node, nanos);
      if (isMain() && transfers.isLinkBusy(node, nanos)) {
        receiversWithoutIndex.add(node);
      }
    }

    private void onCaughtUp(String node, long nanos) {
      Obligation catchUp = new Obligation(Kind.CATCH_UP, node, name);
      succeed(new Obligation(Kind.PROGRESS, node, name), nanos, nanos);
      succeed(catchUp, nanos, nanos);
      postponed.remove(catchUp);
      if (isMain()) {
        current.add(node);
      }
    }

    /// Counts a poll that does not show that its node has caught up.
    private void attempt(String node, long nanos, boolean hasAdvanced, Supplier<String> detail) {
      Obligation progress = new Obligation(Kind.PROGRESS, node, name);
      Obligation catchUp = new Obligation(Kind.CATCH_UP, node, name);
      boolean isOnItsWay = hasAdvanced || isReceiving(node, nanos);
      if (isOnItsWay) {
        succeed(progress, nanos, nanos);
      } else {
        fail(progress, nanos, nanos, detail);
      }
      // The simulated network has no bandwidth, so there it is enough to advance.
      if ((isOnItsWay || postponed.containsKey(catchUp)) && !setup.has(Guarantee.VIRTUAL_TIME)) {
        postpone(catchUp, nanos);
      }
      if (postponed.containsKey(catchUp) && transfers.isOverBudget(node, nanos)) {
        fail(catchUp, nanos, nanos, () -> detail.get() + "; " + transfers.describe(node, nanos));
      }
    }

    Replica replica(String node) {
      return replicas.computeIfAbsent(node, _ -> new Replica());
    }

    /// Counts each term with a leader as an attempt, which succeeds if the leader lasts.
    void onLeader(long nanos, long ledTerm) {
      hasSeenLeader = true;
      if (ledTerm == NodeStatus.NO_TERM) {
        // Without terms, a deposed leader's claim can't be told from a new one.
        return;
      }
      Obligation leader = new Obligation(Kind.LASTING_LEADER, "", name);
      if (nanos - electedNanos
              >= Math.min(
                  STABLE_ELECTIONS * setup.electionNanos(),
                  LivenessCheck.patienceNanos(setup.recoveryNanos()))
          && ledTerm == term) {
        succeed(leader, nanos, nanos);
      }
      if (ledTerm > term) {
        // A leader from before the window may well be deposed by a node that has returned.
        if (term >= 0 && electedNanos > window.fromNanos() + setup.electionNanos()) {
          fail(
              leader,
              electedNanos,
              nanos,
              () -> "the last of their successors led term " + ledTerm);
        }
        term = ledTerm;
        electedNanos = nanos;
      }
    }
  }
}
