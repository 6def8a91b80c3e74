package dev.labrys.checker.run.liveness;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.crash.CrashCheck;
import dev.labrys.checker.run.excuse.FailureExcuses;
import dev.labrys.checker.run.excuse.HostStalls;
import dev.labrys.history.Interval;
import dev.labrys.history.ListView;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.Request;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Timed;
import dev.labrys.history.record.Topology;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks the rule of liveness: while a majority is healthy and connected and the other nodes can't
/// disturb it, the cluster must meet its obligations within the recovery bound.
///
/// A correct cluster may be unavailable during a fault, and a single request may time out by
/// chance. The check therefore separates three questions:
///
/// - When must the cluster make progress? [ClusterHealth] derives these periods from the faults.
///   Each is a [HealthyWindow], in which no fault begins or ends.
/// - What must it do? An [Obligation] is, for example, to serve writes or to bring a replica up to
///   date. An [ObligationLedger] treats the requests, status polls and elections in a window as
///   attempts to meet obligations.
/// - Has it failed for too long? A [LivenessDebt] collects the consecutive failures of one
///   obligation. They prove a violation if there are at least five, and they cover a whole bound.
///   Each attempt covers at most two fifths of the bound, and stalls of the host do not count.
///
/// For example, the bound is 10 s, and one of three nodes is down from 5 s to 30 s, which is a
/// window. If clients send a write every second, and all of them fail until 20 s, the cluster has
/// violated the rule, even though it then recovers. If the only write before 20 s is sent at 5 s
/// and times out at 20 s, it covers just 4 s: the request may have been lost, and the cluster may
/// have recovered long before. That result is inconclusive.
///
/// A replica that must fetch much data is measured in bytes instead of seconds: see [Transfers].
///
/// The windows of at least one bound are judged, and so is the last one, which [LivenessWatch]
/// keeps open until it is decided. This class also checks that restarted nodes become ready in
/// time, and that nodes answer every request if they promise to. See `docs/reference/liveness.md`.
public final class LivenessCheck {
  public static final String CHECKER = "liveness";

  private final RunRecord record;
  private final RunEvents events;
  private final long boundNanos;
  private final ClusterHealth health;
  private final HostStalls stalls;
  private final List<Request> requests;

  /// The requests that took a bound or longer, which a long client timeout allows.
  private final List<Request> slowRequests;

  private final List<Timed<?>> entries;
  private final Map<Obligation.Kind, Set<String>> senders = new EnumMap<>(Obligation.Kind.class);

  /// The first violation of each property.
  private final Map<String, CheckResult> violations = new LinkedHashMap<>();

  private final List<CheckResult> undecided = new ArrayList<>();

  /// The nodes without an index that have received much data, and have not been needed since.
  private final SortedSet<String> unverifiedReceivers = new TreeSet<>();

  private LivenessCheck(RunRecord record) {
    this.record = record;
    this.events = record.events();
    this.boundNanos = record.setup().recoveryNanos();
    this.health = new ClusterHealth(events);
    this.stalls = new HostStalls(events);
    this.requests = record.history().requests();
    this.slowRequests =
        requests.stream().filter(each -> each.interval().nanos() >= boundNanos).toList();
    this.entries = events.all();
    long startNanos = events.preloadEndNanos();
    long endNanos = events.loadEndNanos();
    List<Request> load =
        ListView.filter(
            requests,
            each ->
                startNanos <= each.interval().fromNanos()
                    && each.interval().fromNanos() < endNanos);
    Set<Obligation.Kind> served = EnumSet.noneOf(Obligation.Kind.class);
    for (Request request : load) {
      Obligation.Kind.of(request)
          .ifPresent(kind ->
              senders.computeIfAbsent(kind, _ -> new HashSet<>()).add(request.assignedNode()));
      Obligation.Kind.servedBy(request).ifPresent(served::add);
    }
    // If only one kind of request never succeeds, the system may lack it, and the run is vacuous.
    if (!served.isEmpty()) {
      senders.keySet().retainAll(served);
    }
  }

  public static List<CheckResult> check(RunRecord record) {
    return new LivenessCheck(record).check();
  }

  /// Returns the time for which one attempt may wait, so that a bound has room for a failure and a
  /// retry.
  public static long patienceNanos(long boundNanos) {
    return boundNanos / 5 * 2;
  }

  private List<CheckResult> check() {
    if (record.mayBeMisconfigured()
        && events.start(Entry.Phase.QUIET).isPresent()
        && !requests.isEmpty()) {
      return List.of(neverServed());
    }
    List<HealthyWindow> windows = health.judgedWindows();
    windows.forEach(this::judge);
    for (Topology.Group group : events.groups().all()) {
      health.judgedWindowsOf(group).stream()
          .filter(window -> !windows.contains(window))
          .forEach(window -> judge(new ObligationLedger(events, window, group.name())));
    }
    Optional<CheckResult> leadership = new LeaderStabilityCheck(events, health).check(windows);
    leadership
        .filter(result -> result.violation().isPresent())
        .ifPresent(result -> violations.putIfAbsent("leadership", result));
    checkStarts();
    events.entries(Entry.OutageLimited.class).forEach(this::checkOutages);
    Optional<HealthyWindow> last = health.windowUntil(events.loadEndNanos());
    if (events.start(Entry.Phase.QUIET).isEmpty()) {
      undecide(
          Status.INCONCLUSIVE, "run ended early", "the run ended before everything was healed");
    } else if (last.isEmpty()) {
      undecide(
          Status.VACUOUS,
          "no healthy majority",
          "recovery was not tested, because no majority was known to be healthy and undisturbed"
              + " when the load ended");
    } else if (last.get().nanos() < boundNanos) {
      judge(last.get());
    }
    if (!unverifiedReceivers.isEmpty()) {
      undecide(
          Status.VACUOUS,
          "catching up not tested",
          "%s reports no index, so it is not known whether it caught up over its slow link: kill other nodes until the majority needs it"
              .formatted(unverifiedReceivers.getFirst()));
    }
    // Unless the cluster has recovered, a request without an answer may be a mere symptom.
    if (violations.isEmpty()
        && undecided.stream().allMatch(result -> result.status() == Status.VACUOUS)) {
      checkAnswers().ifPresent(result -> violations.put("requests", result));
    }
    if (violations.isEmpty() && undecided.isEmpty()) {
      return Stream.concat(Stream.of(met(windows)), leadership.stream()).toList();
    }
    return violations.isEmpty()
        ? List.of(
            Collections.max(
                undecided,
                Comparator.comparing(CheckResult::isAnomaly).thenComparing(CheckResult::status)))
        : List.copyOf(violations.values());
  }

  private CheckResult neverServed() {
    Map<String, Long> errors =
        requests.stream()
            .collect(
                Collectors.groupingBy(
                    // The same error from each node counts as one.
                    request ->
                        request.lastNode().isEmpty()
                            ? request.error()
                            : request.error().replace(request.lastNode(), "a node"),
                    TreeMap::new,
                    Collectors.counting()));
    Map.Entry<String, Long> commonest =
        Collections.max(errors.entrySet(), Map.Entry.comparingByValue());
    return CheckResult.StatusOnly.anomaly(
        CHECKER,
        "no request succeeded",
        "the cluster never served a request; %,d of %,d ended with: %s"
            .formatted(
                commonest.getValue(),
                requests.size(),
                commonest.getKey().isEmpty()
                    ? "no reply"
                    : CrashCheck.toSingleLine(commonest.getKey())));
  }

  private void judge(HealthyWindow window) {
    judge(new ObligationLedger(events, window, senders));
  }

  /// Judges one window. It reports at most one violation, because a cluster that is stuck fails at
  /// many obligations.
  private void judge(ObligationLedger ledger) {
    HealthyWindow window = ledger.window();
    feed(ledger, window.fromNanos(), window.toNanos());
    // A request that outlasts the window has failed in it, if it has waited for a bound by then.
    slowRequests.stream()
        .filter(each ->
            each.interval().fromNanos() <= window.toNanos() - boundNanos
                && each.interval().toNanos() > window.toNanos())
        .forEach(each -> ledger.accept(each.pendingAt(window.toNanos())));
    List<LivenessDebt> unmet =
        ledger.unmet().stream()
            .filter(
                debt -> !debt.obligation.isRequest() || senders.containsKey(debt.obligation.kind()))
            .sorted(Comparator.comparing(debt -> debt.obligation, Obligation.WIDEST_FIRST))
            .toList();
    for (LivenessDebt debt : unmet) {
      Optional<LivenessDebt.Failure> proof = debt.proof(stalls);
      if (proof.isEmpty()) {
        leaveUnproven(debt, window);
        continue;
      }
      if (!violations.containsKey(debt.obligation.kind().property)) {
        // The rest of the record shows whether the cluster was slow or stuck.
        feed(ledger, window.toNanos() + 1, events.endNanos());
        report(debt, proof.get(), window);
      }
      return;
    }
    // The run keeps a window open for whatever has been waiting for one bound.
    for (Obligation waiting :
        ledger.postponed(window.toNanos() - 2 * boundNanos, window.toNanos())) {
      undecided.add(
          CheckResult.StatusOnly.anomaly(
              CHECKER,
              "replica still behind",
              "%s by %s, %s; a replica was still catching up, within its budget of bytes"
                  .formatted(
                      waiting.describeFailure(),
                      Timed.seconds(window.toNanos()),
                      window.describe())));
    }
    unverifiedReceivers.addAll(ledger.receiversWithoutIndex());
    unverifiedReceivers.removeIf(ledger::needsOverLimitedLink);
  }

  private void feed(ObligationLedger ledger, long fromNanos, long toNanos) {
    Deque<Timed<?>> due = new ArrayDeque<>();
    Timed.since(entries, Timed::nanos, fromNanos).stream()
        .takeWhile(each -> each.nanos() <= toNanos)
        .forEach(due::add);
    for (Request request : Timed.since(requests, each -> each.interval().toNanos(), fromNanos)) {
      long nanos = request.interval().toNanos();
      if (nanos > toNanos) {
        break;
      }
      while (!due.isEmpty() && due.element().nanos() <= nanos) {
        ledger.accept(due.remove());
      }
      ledger.accept(request);
    }
    due.forEach(ledger::accept);
  }

  private void leaveUnproven(LivenessDebt debt, HealthyWindow window) {
    long toNanos = Math.min(debt.settledNanos(), window.toNanos());
    String problem = describe(debt, toNanos, window);
    if (stalls.leaveBound(debt.fromNanos, toNanos) || toNanos - debt.fromNanos < boundNanos) {
      String obstacle =
          stalls.wasOverloaded(debt.fromNanos, toNanos)
              ? stalls.explain(debt.fromNanos, toNanos)
              : "there were too few attempts to prove a violation";
      String reason = problem + ", but " + obstacle;
      // Other runs must not make up for one in which the cluster may have taken too long.
      undecided.add(
          debt.isOverdue()
              ? CheckResult.StatusOnly.anomaly(CHECKER, "possible outage", reason)
              : new CheckResult.StatusOnly(CHECKER, Status.VACUOUS, "too few attempts", reason));
    } else if (debt.settledNanos() == RecordedFault.NEVER) {
      undecided.add(
          CheckResult.StatusOnly.ofHost(
              CHECKER,
              "host stalled",
              problem + ", but " + stalls.explain(debt.fromNanos, toNanos)));
    }
  }

  private void report(LivenessDebt debt, LivenessDebt.Failure proof, HealthyWindow window) {
    String problem = describe(debt, proof.toNanos(), window);
    UnusableReplies replies = new UnusableReplies(record);
    Interval outage = new Interval(debt.fromNanos, Math.min(debt.settledNanos(), window.toNanos()));
    Obligation.Kind kind = debt.obligation.kind();
    if (debt.obligation.isRequest() && replies.mayHideSuccess(outage)) {
      undecide(
          Status.INCONCLUSIVE,
          "malformed replies",
          problem + ", unless a malformed reply meant success");
    } else if (debt.obligation.isRequest() && replies.suggestBacklog(outage)) {
      undecided.add(UnusableReplies.backlog(CHECKER, problem));
    } else {
      String diagnosis =
          debt.obligation.isRequest() || debt.obligation.key().isEmpty()
              ? StallDiagnosis.of(events, window, debt.fromNanos, proof.toNanos())
                  .map(text -> "; " + text)
                  .orElse("")
              : "";
      OptionalLong earlyOnset = onsetBeforeFaults(debt, window);
      String evidence =
          "%s (%s%s)%s; the bound is %s%s; %s"
              .formatted(
                  problem,
                  proof.detail().get(),
                  diagnosis,
                  earlyOnset.isEmpty()
                      ? ""
                      : "; that had begun at %s, before any fault"
                          .formatted(Timed.seconds(earlyOnset.getAsLong())),
                  Timed.seconds(boundNanos),
                  describeStalls(debt.fromNanos, proof.toNanos()),
                  describeEnd(debt, window));
      violations.put(
          kind.property,
          new CheckResult.Violated(
              CHECKER,
              new Violation(
                  kind.property,
                  kind.violation,
                  List.of(),
                  earlyOnset.orElse(debt.fromNanos),
                  proof.toNanos(),
                  evidence,
                  "",
                  requests.stream().anyMatch(Request::isOk)
                      ? debt.obligation.headline()
                      : Optional.of("the cluster never served a request"))));
    }
  }

  /// Returns when an obligation began to fail, if it has not been met since before the first fault.
  /// A window begins after a fault, which would otherwise look like the cause.
  private OptionalLong onsetBeforeFaults(LivenessDebt debt, HealthyWindow window) {
    long faultNanos =
        events.faults().stream().mapToLong(RecordedFault::startNanos).min().orElse(Long.MAX_VALUE);
    if (faultNanos > debt.fromNanos) {
      return OptionalLong.empty();
    }
    ObligationLedger sinceStart = new ObligationLedger(events, window.since(0), senders);
    feed(sinceStart, 0, debt.fromNanos);
    return sinceStart.open().stream()
        .filter(early -> early.obligation.equals(debt.obligation))
        // A new cluster fails until its first election, so that alone is no outage.
        .filter(early -> !early.isInitial && early.hasFailedRepeatedlyBy(faultNanos))
        .mapToLong(early -> early.fromNanos)
        .findFirst();
  }

  private String describeStalls(long fromNanos, long toNanos) {
    return stalls.wasOverloaded(fromNanos, toNanos)
        ? ", and %s in which the host stalled were not counted"
            .formatted(Timed.seconds(toNanos - fromNanos - stalls.calmNanos(fromNanos, toNanos)))
        : "";
  }

  private static String describe(LivenessDebt debt, long toNanos, HealthyWindow window) {
    return "%s between %s and %s, %s"
        .formatted(
            debt.obligation.describeFailure(),
            Timed.seconds(debt.fromNanos),
            Timed.seconds(toNanos),
            window.describe());
  }

  private String describeEnd(LivenessDebt debt, HealthyWindow window) {
    long nanos = debt.settledNanos();
    if (nanos == RecordedFault.NEVER) {
      return "it had not recovered by the last attempt, at " + Timed.seconds(debt.lastNanos());
    }
    if (nanos <= window.toNanos()) {
      return "it recovered by itself at " + Timed.seconds(nanos);
    }
    return "it recovered only at %s, after %s"
        .formatted(
            Timed.seconds(nanos),
            health
                    .windowUntil(nanos)
                    .filter(later -> later.fromNanos() == window.fromNanos())
                    .isPresent()
                ? "the load had ended"
                : "the next fault had begun or ended");
  }

  /// Checks the user's own limit, which holds during any fault.
  private void checkOutages(Entry.OutageLimited limit) {
    Availability.of(record.history())
        .outages(
            events.faults().stream().mapToLong(RecordedFault::startNanos).min().orElse(0),
            events.loadEndNanos())
        .stream()
        .filter(outage -> stalls.calmNanos(outage.fromNanos(), outage.toNanos()) > limit.nanos())
        .findFirst()
        .ifPresent(outage -> {
          String evidence =
              "the cluster did not serve between %s and %s; its 'max-outage' is %s"
                  .formatted(
                      Timed.seconds(outage.fromNanos()),
                      Timed.seconds(outage.toNanos()),
                      Timed.seconds(limit.nanos()));
          violations.putIfAbsent(
              "recovery",
              new CheckResult.Violated(
                  CHECKER,
                  new Violation(
                          "recovery",
                          Violation.Kind.NO_RECOVERY,
                          List.of(),
                          outage.toNanos(),
                          evidence)
                      .since(outage.fromNanos())));
        });
  }

  /// Checks that a node that promises to answer every request has done so. The history does not
  /// reveal a missing answer, because clients time out.
  private Optional<CheckResult> checkAnswers() {
    for (Timed<Entry.Unanswered> pending : events.all(Entry.Unanswered.class)) {
      Entry.Unanswered request = pending.entry();
      if (health.hadBound(
          request.fromNanos(),
          pending.nanos(),
          window -> window.isWhole() && window.core().contains(request.node()))) {
        String evidence =
            "%s received '%s' at %s and kept running, but had not answered it %s later"
                .formatted(
                    request.node(),
                    request.request(),
                    Timed.seconds(request.fromNanos()),
                    Timed.seconds(pending.nanos() - request.fromNanos()));
        return Optional.of(
            new CheckResult.Violated(
                CHECKER,
                new Violation(
                        "requests",
                        Violation.Kind.UNANSWERED_REQUEST,
                        List.of(request.node()),
                        pending.nanos(),
                        evidence)
                    .since(request.fromNanos())));
      }
    }
    return Optional.empty();
  }

  /// Checks that each restarted node became ready within its start timeout. This is required only
  /// with a healthy majority, because some servers are not ready until they reach one.
  private void checkStarts() {
    for (Timed<Entry.StartTimedOut> timeout : events.all(Entry.StartTimedOut.class)) {
      String node = timeout.entry().node();
      long fromNanos = timeout.entry().fromNanos();
      if (health.isFaultFree((fromNanos + timeout.nanos()) / 2, timeout.nanos())
          && health.windowUntil(timeout.nanos()).isPresent()
          && new FailureExcuses(events).forCrash(node, fromNanos, timeout.nanos()).isEmpty()) {
        String evidence =
            "%s was restarted at %s, and was not ready %s later, although a majority was healthy"
                .formatted(
                    node, Timed.seconds(fromNanos), Timed.seconds(timeout.nanos() - fromNanos));
        if (!stalls.wasOverloaded(fromNanos, timeout.nanos())) {
          Violation.Kind kind = Violation.Kind.FAILED_RESTART;
          violations.putIfAbsent(
              "restart",
              new CheckResult.Violated(
                  CHECKER,
                  new Violation("restart", kind, List.of(node), timeout.nanos(), evidence)
                      .since(fromNanos)));
        } else if (stalls.leaveBound(fromNanos, timeout.nanos())) {
          // The node lacked its whole timeout, but other runs must not make up for this one.
          undecided.add(
              CheckResult.StatusOnly.anomaly(
                  CHECKER,
                  "possible failed restart",
                  evidence + ", but " + stalls.explain(fromNanos, timeout.nanos())));
        }
      }
    }
  }

  private CheckResult met(List<HealthyWindow> windows) {
    if (!senders.containsKey(Obligation.Kind.WRITE)) {
      return new CheckResult.StatusOnly(
          CHECKER,
          Status.VACUOUS,
          "no write succeeded",
          "no write succeeded at any time, so recovery was not tested");
    }
    if (!events.all(Entry.MinorityLossPlanned.class).isEmpty()
        && windows.stream().noneMatch(health::lacksMinority)) {
      return new CheckResult.StatusOnly(
          CHECKER,
          Status.VACUOUS,
          "no minority was away",
          "the run did not succeed in taking a minority away for a whole bound"
              + (events.all(Entry.NodesWithoutClients.class).isEmpty()
                  ? ""
                  : " while the other nodes had a client: use at least one client for each node"));
    }
    if (windows.stream().noneMatch(each -> stalls.leaveBound(each.fromNanos(), each.toNanos()))) {
      return CheckResult.StatusOnly.unchecked(
          CHECKER,
          "no period with a healthy majority lasted for the bound of %s, so only the final recovery was tested%s"
              .formatted(Timed.seconds(boundNanos), describeStalls(0, events.loadEndNanos())));
    }
    long degradedNanos = health.judgedNanos(health::lacksMinority);
    return new CheckResult.StatusOnly(
        CHECKER,
        Status.VALID,
        "judged %s of %s, %s with a minority away; the bound is %s%s"
            .formatted(
                Timed.seconds(health.judgedNanos(_ -> true)),
                Timed.seconds(events.loadEndNanos()),
                degradedNanos == 0 ? "none of it" : Timed.seconds(degradedNanos) + " of it",
                Timed.seconds(boundNanos),
                describeStalls(0, events.loadEndNanos())));
  }

  private void undecide(Status status, String cause, String reason) {
    undecided.add(new CheckResult.StatusOnly(CHECKER, status, cause, reason));
  }
}
