package dev.labrys.checker.run.liveness;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.Interval;
import dev.labrys.history.Operation;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.NodePeriod;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Checks that, in the quiet period, the cluster resumes service within the recovery bound, and
/// keeps serving.
record Recovery(
    Availability service,
    RunEvents events,
    HostStalls stalls,
    Replication replication,
    UnusableReplies replies,
    List<String> contactedNodes) {
  private static final String CHECKER = "recovery";

  /// If requests fail at once, none is outstanding for most of an outage. This many, spread over
  /// the bound, still show it.
  private static final int MIN_REQUESTS_PER_BOUND = 20;

  CheckResult check() {
    long quietStart = events.start(Entry.Phase.QUIET).orElse(RecordedFault.NEVER);
    if (quietStart == RecordedFault.NEVER) {
      return inconclusive("run ended early", "the run ended before everything was healed");
    }
    // A final read that succeeds in the end does not undo an outage before it.
    if (service.isReadOnly(events.start(Entry.Phase.FINAL_READS).orElse(RecordedFault.NEVER))) {
      return new CheckResult.StatusOnly(
          CHECKER,
          Status.VACUOUS,
          "no write succeeded",
          "no write succeeded at any time, so recovery was not tested");
    }
    long end = events.start(Entry.Phase.FINAL_READS).orElse(events.endNanos());
    long maxGapNanos = boundNanos() / MIN_REQUESTS_PER_BOUND;
    Availability reads = service.forReads();
    Optional<CheckResult> outage =
        Stream.of(service.forWrites(maxGapNanos), service.forAllRequests(maxGapNanos), reads)
            .flatMap(requests -> checkOutages(requests, quietStart, end).stream())
            .min(
                Comparator.comparingLong(
                    result -> result.violation().map(Violation::timeNanos).orElse(Long.MAX_VALUE)));
    if (outage.isPresent()) {
      return outage.get();
    }
    long firstRequest = service.nextRequestTime(quietStart);
    if (firstRequest == RecordedFault.NEVER) {
      return inconclusive(
          "no writes after healing",
          "clients sent no writes %s: raise their rate, or make the run longer"
              .formatted(afterHealing()));
    }
    long elapsed = service.recovery(quietStart);
    return elapsed > boundNanos()
        ? inconclusive(
            "load ended before recovery",
            "no write succeeded within %s %s, when the load ended"
                .formatted(Timed.seconds(end - firstRequest), afterHealing()))
        : checkSporadicFailures(service, quietStart, end)
            .or(() -> checkSporadicFailures(reads, quietStart, end))
            .orElseGet(() -> recovered(elapsed));
  }

  /// Sporadic failures don't prove an outage, but the run must not pass either.
  private Optional<CheckResult> checkSporadicFailures(
      Availability requests, long quietStart, long end) {
    List<String> faulty = remainingFaulty();
    Predicate<Operation> wasSentToFaultyNode =
        request -> faulty.contains(contactedNodes.get(request.index()));
    return requests
        .suspectedOutage(quietStart, end, boundNanos(), wasSentToFaultyNode)
        .map(outage ->
            new CheckResult.StatusOnly(
                CHECKER,
                Status.VACUOUS,
                "too few %ss".formatted(requests.noun()),
                "no %s succeeded between %s and %s, but there were too few attempts to prove an outage: raise the rate"
                    .formatted(
                        requests.noun(),
                        Timed.seconds(outage.fromNanos()),
                        Timed.seconds(outage.toNanos()))));
  }

  private CheckResult recovered(long elapsedNanos) {
    return new CheckResult.StatusOnly(
        CHECKER,
        Status.VALID,
        events.faults().isEmpty()
            ? "there was no fault to recover from"
            : "service resumed %s %s; the bound is %s"
                .formatted(
                    Timed.seconds(elapsedNanos), afterHealing(), Timed.seconds(boundNanos())));
  }

  private Optional<CheckResult> checkOutages(Availability requests, long quietStart, long end) {
    List<Interval> outages =
        requests.outages(quietStart, Math.max(quietStart, end)).stream()
            .filter(outage -> outage.nanos() > boundNanos())
            .toList();
    return outages.isEmpty() ? Optional.empty() : Optional.of(judge(outages, requests, quietStart));
  }

  private CheckResult judge(List<Interval> outages, Availability requests, long quietStart) {
    // Removed nodes keep running in simulation, so any membership must be able to serve.
    Optional<RecordedFault> unhealed =
        events.faults().stream()
            .filter(RecordedFault::isFailed)
            .filter(fault -> fault.healedNanos() > outages.getFirst().fromNanos())
            .filter(fault ->
                !fault.has(FaultEffect.CHANGES_MEMBERSHIP)
                    || !(events.setup().has(Guarantee.VIRTUAL_TIME)
                        || isLeaderless(outages.getFirst())))
            .findFirst();
    Optional<Interval> confirmedOutage =
        outages.stream()
            .filter(outage -> stalls.hadEnoughTime(outage.fromNanos(), outage.toNanos()))
            .min(Comparator.comparing(replies::suggestBacklog));
    if (unhealed.isPresent()) {
      // The outage may be why healing failed, so other runs must not make up for this one.
      return new CheckResult.StatusOnly(
          CHECKER,
          Status.INCONCLUSIVE,
          "fault not healed",
          "no %s succeeded for %s, but %s could not be healed: %s"
              .formatted(
                  requests.noun(),
                  Timed.seconds(outages.getFirst().nanos()),
                  unhealed.get().fault(),
                  unhealed.get().reason()),
          /* isAnomaly= */ confirmedOutage.isPresent());
    }
    if (confirmedOutage.filter(replies::mayHideSuccess).isPresent()) {
      return inconclusive(
          "malformed replies",
          "no %s is known to have succeeded for %s, but some replies were malformed"
              .formatted(requests.noun(), Timed.seconds(confirmedOutage.get().nanos())));
    }
    if (confirmedOutage.filter(replies::suggestBacklog).isPresent()) {
      return UnusableReplies.backlog(
          CHECKER,
          "no %s succeeded in time for %s"
              .formatted(requests.noun(), Timed.seconds(confirmedOutage.get().nanos())));
    }
    if (confirmedOutage.isPresent()) {
      return new CheckResult.Violated(
          CHECKER,
          new Violation(
              CHECKER,
              Violation.Kind.NO_RECOVERY,
              List.of(),
              confirmedOutage.get().fromNanos() + boundNanos(),
              describe(confirmedOutage.get(), requests, quietStart) + diagnosis()));
    }
    Interval first = outages.getFirst();
    return inconclusive(
        "host stalled",
        "%s; but %s"
            .formatted(
                describe(first, requests, quietStart),
                stalls.explain(first.fromNanos(), first.toNanos())));
  }

  /// Returns whether nodes reported their status, and none was the leader during an outage. A
  /// membership change that could not be undone is then an effect of the outage, not its cause: the
  /// members of any configuration must elect a leader.
  private boolean isLeaderless(Interval outage) {
    return !events.leaderships().isEmpty()
        && events.leaderships().stream()
            .map(NodePeriod::interval)
            .noneMatch(
                term -> term.fromNanos() < outage.toNanos() && term.toNanos() > outage.fromNanos());
  }

  private String describe(Interval outage, Availability requests, long quietStart) {
    long firstRequest = requests.nextRequestTime(quietStart);
    String kind = requests.noun();
    String nanos = Timed.seconds(outage.nanos());
    if (outage.fromNanos() > firstRequest) {
      return "service resumed, but then no %s succeeded for %s, starting at %s"
          .formatted(kind, nanos, Timed.seconds(outage.fromNanos()));
    }
    if (!remainingFaulty().isEmpty()) {
      // The outage may have begun earlier, and may have ended only because these nodes returned.
      return "no %s succeeded between %s and %s, while only %s remained faulty; the bound is %s"
          .formatted(
              kind,
              Timed.seconds(outage.fromNanos()),
              Timed.seconds(Math.min(outage.toNanos(), permanentEndNanos())),
              String.join(" and ", remainingFaulty()),
              Timed.seconds(boundNanos()));
    }
    String description =
        requests.recovery(firstRequest) == RecordedFault.NEVER
            ? "no %s succeeded %s, for %s".formatted(kind, afterHealing(), nanos)
            : "it took %s %s until a %s succeeded".formatted(nanos, afterHealing(), kind);
    return "%s; the bound is %s".formatted(description, Timed.seconds(boundNanos()));
  }

  /// Describes the start of the quiet period, in which permanent faults remain.
  private String afterHealing() {
    long quietStart = events.start(Entry.Phase.QUIET).orElseThrow();
    List<String> permanent = remainingFaulty();
    if (!permanent.isEmpty()) {
      return "after only %s remained faulty".formatted(String.join(" and ", permanent));
    }
    return events.faults().isEmpty() || events.faults().stream().anyMatch(RecordedFault::isFailed)
        ? "after " + Timed.seconds(quietStart)
        : "after the last fault was healed";
  }

  private List<String> remainingFaulty() {
    return remainingFaults().flatMap(fault -> fault.fault().nodes().stream()).distinct().toList();
  }

  private long permanentEndNanos() {
    return remainingFaults().mapToLong(RecordedFault::healingNanos).max().orElseThrow();
  }

  private Stream<RecordedFault> remainingFaults() {
    long quietStart = events.start(Entry.Phase.QUIET).orElseThrow();
    return events.faults().stream()
        .filter(fault -> fault.overlaps(quietStart + 1, quietStart))
        // Every membership is a healthy one, even if the cluster could not be asked to change it
        // back.
        .filter(fault -> !(fault.isFailed() && fault.has(FaultEffect.CHANGES_MEMBERSHIP)));
  }

  /// Describes the liveness failure, if one was observed.
  private String diagnosis() {
    return replication.verdict().orElse(null) instanceof LivenessVerdict.Violated why
        ? " (%s, %s)"
            .formatted(
                why.describe(),
                replication.isOver()
                    ? "before the remaining faults were healed"
                    : "at the end of the run")
        : "";
  }

  private long boundNanos() {
    return events.setup().recoveryNanos();
  }

  private static CheckResult inconclusive(String cause, String reason) {
    return new CheckResult.StatusOnly(CHECKER, Status.INCONCLUSIVE, cause, reason);
  }
}
