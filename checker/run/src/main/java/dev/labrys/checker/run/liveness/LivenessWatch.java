package dev.labrys.checker.run.liveness;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.excuse.HostStalls;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.Request;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Follows the current [HealthyWindow] of a run, so that the run can retry what is failing, and
/// keep the window open until the record decides [LivenessCheck]. Nothing here is a verdict.
///
/// Observations may arrive on any thread. All other methods belong to one thread.
public final class LivenessWatch {
  private final RunEvents events;
  private final long boundNanos;
  private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
  private final Queue<Timed<?>> entries = new ConcurrentLinkedQueue<>();
  private final Map<Obligation.Kind, Set<String>> senders = new ConcurrentHashMap<>();
  private final Set<Obligation.Kind> served = ConcurrentHashMap.newKeySet();
  private final Map<String, NodeState> states = new ConcurrentHashMap<>();
  private final Map<String, Set<String>> groups = new ConcurrentHashMap<>();
  private final AtomicBoolean isHealthStale = new AtomicBoolean(true);
  private ClusterHealth health;
  private Optional<ObligationLedger> ledger = Optional.empty();
  private Optional<LivenessDebt> violated = Optional.empty();
  private long nowNanos;

  public LivenessWatch(RunEvents events) {
    this.events = events;
    this.boundNanos = events.setup().recoveryNanos();
    this.health = new ClusterHealth(events);
  }

  public void accept(Request request) {
    Obligation.Kind.of(request)
        .ifPresent(kind ->
            senders
                .computeIfAbsent(kind, _ -> ConcurrentHashMap.newKeySet())
                .add(request.assignedNode()));
    Obligation.Kind.servedBy(request).ifPresent(served::add);
    requests.add(request);
  }

  public void accept(Timed<?> timed) {
    entries.add(timed);
    boolean isChange =
        switch (timed.entry()) {
          case Entry.FaultChanged _, Entry.ErrorInjected _, Entry.PhaseStarted _ -> true;
          case Entry.GroupsReported report ->
              report
                  .statuses()
                  .filter(all -> !all.keySet().equals(groups.put(report.node(), all.keySet())))
                  .isPresent();
          case Entry.Polled poll -> states.put(poll.node(), poll.state()) != poll.state();
          default -> false;
        };
    if (isChange) {
      isHealthStale.set(true);
    }
  }

  /// Consumes the observations so far. The other methods describe the state after this call.
  public void update(long nanos) {
    nowNanos = nanos;
    if (isHealthStale.getAndSet(false) || health.awaitsPolls()) {
      health = new ClusterHealth(events);
    }
    // The time of a preload is not judged.
    Optional<HealthyWindow> window =
        events.start(Entry.Phase.LOAD).isPresent() ? health.windowUntil(nanos) : Optional.empty();
    if (!window
        .map(HealthyWindow::fromNanos)
        .equals(ledger.map(current -> current.window().fromNanos()))) {
      ledger = window.map(each -> new ObligationLedger(events, each, senders));
    }
    while (!requests.isEmpty()) {
      Request request = requests.remove();
      ledger.ifPresent(current -> current.accept(request));
    }
    while (!entries.isEmpty()) {
      Timed<?> entry = entries.remove();
      ledger.ifPresent(current -> current.accept(entry));
    }
    if (violated.isEmpty() && debts(nanos).anyMatch(LivenessDebt::isOverdue)) {
      HostStalls stalls = new HostStalls(events);
      violated = debts(nanos).filter(debt -> debt.proof(stalls).isPresent()).findFirst();
    }
  }

  /// Returns the first violation that the observations prove, without its evidence.
  public Optional<Violation> violation() {
    return violated
        .filter(debt -> !debt.obligation.isRequest() || !mayHaveBacklog())
        // Liveness does not judge a kind of request that the system may lack.
        .filter(debt ->
            !debt.obligation.isRequest()
                || served.isEmpty()
                || served.contains(debt.obligation.kind()))
        .map(debt -> debt.obligation.kind())
        .map(kind -> new Violation(kind.property, kind.violation, List.of(), nowNanos, ""));
  }

  /// Returns whether [UnusableReplies#suggestBacklog] may hold if the run ends now.
  private boolean mayHaveBacklog() {
    List<Timed<Entry.SucceededLate>> late = events.all(Entry.SucceededLate.class);
    return !late.isEmpty() && nowNanos - late.getLast().nanos() < boundNanos / 2;
  }

  /// Returns for how long the current window has lasted; 0 if there is none.
  public long windowNanos() {
    return ledger.map(current -> nowNanos - current.window().fromNanos()).orElse(0L);
  }

  /// Returns whether clients have been served in this window, and all its nodes have caught up.
  public boolean hasRecovered() {
    return ledger.filter(ObligationLedger::hasCaughtUp).isPresent()
        && debts(Long.MIN_VALUE).findAny().isEmpty();
  }

  /// Returns whether something has been failing or catching up since before `nanos`, and no
  /// violation is proven yet.
  public boolean isUndecided(long nanos) {
    return violated.isEmpty()
        && (debts(nanos).findAny().isPresent() || !postponed(nanos).isEmpty());
  }

  /// Returns whether something has been waiting for a bound, for a replica that is not stuck.
  public boolean isCatchingUp() {
    Set<String> stuck = lagging(nowNanos - boundNanos);
    return postponed(nowNanos - boundNanos).stream().anyMatch(each -> !stuck.contains(each.node()));
  }

  private List<Obligation> postponed(long sinceNanos) {
    return ledger.map(current -> current.postponed(sinceNanos, nowNanos)).orElse(List.of());
  }

  /// Returns whether a proven outage is still going on and has lasted for less than two bounds, so
  /// that it may yet turn out to be a slow recovery.
  public boolean awaitsLateRecovery() {
    return violated
        .filter(debt ->
            nowNanos - debt.fromNanos < 2 * boundNanos && debts(nowNanos).anyMatch(debt::equals))
        .isPresent();
  }

  /// Returns whether an outage is proven, and something has been failing for two bounds.
  public boolean isStuck() {
    return violated.isPresent()
        && debts(nowNanos).anyMatch(debt -> nowNanos - debt.fromNanos >= 2 * boundNanos);
  }

  /// Returns the last request of each obligation that has been failing since before `nanos`.
  public Map<Obligation, Request> failing(long nanos) {
    Map<Obligation, Request> failing = new LinkedHashMap<>();
    debts(nanos)
        .filter(debt -> debt.fromNanos <= nanos)
        .forEach(debt ->
            ledger
                .orElseThrow()
                .failedRequest(debt.obligation)
                .ifPresent(request -> failing.put(debt.obligation, request)));
    return failing;
  }

  /// Returns whether transfers of the leadership have been refused since before `nanos`. Unlike
  /// membership changes, they are not repeated by the nemesis.
  public boolean isRefusingTransfers(long nanos) {
    return ledger.stream()
        .flatMap(current -> current.open().stream())
        .anyMatch(debt ->
            debt.obligation.kind() == Obligation.Kind.LEADERSHIP_TRANSFER
                && debt.fromNanos <= nanos);
  }

  /// Returns the nodes that have not been seen to advance since before `nanos`.
  public Set<String> lagging(long nanos) {
    return debts(nanos)
        .filter(debt -> debt.obligation.kind() == Obligation.Kind.PROGRESS)
        .map(debt -> debt.obligation.node())
        .collect(Collectors.toUnmodifiableSet());
  }

  /// Returns the open debts that are initial or began by `beforeNanos`. The latter are omitted
  /// after a bound without an attempt, because waiting would not decide them.
  private Stream<LivenessDebt> debts(long beforeNanos) {
    return ledger.stream()
        .flatMap(current -> current.open().stream())
        .filter(debt ->
            debt.isInitial
                || (debt.fromNanos <= beforeNanos && nowNanos - debt.lastNanos() < boundNanos));
  }
}
