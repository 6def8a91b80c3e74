package dev.labrys.experiment.judge;

import dev.labrys.checker.Status;
import dev.labrys.checker.finding.Finding;
import dev.labrys.checker.finding.Violation;
import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.events.RecordedFault;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.history.Interval;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.report.RunReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Checks liveness: after all faults are healed, the cluster must resume service within the
/// recovery timeout, and keep serving.
///
/// A violation is reported only if all faults were healed and the host did not stall for an entire
/// recovery timeout.
record Recovery(AvailabilityAnalysis service, RunEvents events, long boundNanos) {
  private static final String CHECKER = "recovery";

  Finding judge() {
    Long quietStart = events.phases().get(Notes.Phase.QUIET);
    if (quietStart == null) {
      return inconclusive("run ended early", "the run ended before everything was healed");
    }
    if (service.isReadOnly()) {
      return Findings.stated(
          CHECKER,
          Status.VACUOUS,
          "no write succeeded",
          "no write succeeded at any time, so recovery was not tested");
    }
    long firstRequest = service.nextRequestTime(quietStart);
    if (firstRequest == RunReport.NEVER) {
      return inconclusive(
          "no requests after healing",
          "clients sent no requests after the last fault was healed: raise their rate, or make the"
              + " run longer");
    }
    long end = events.phases().getOrDefault(Notes.Phase.CLOSING, events.endNanos());
    List<Interval> outages =
        service.outages(quietStart, Math.max(quietStart, end)).stream()
            .filter(outage -> outage.nanos() > boundNanos)
            .toList();
    if (!outages.isEmpty()) {
      return judge(outages, firstRequest);
    }
    if (service.isUnavailableFrom(end)) {
      return inconclusive("final reads failed", "none of the final reads succeeded");
    }
    long elapsed = service.recovery(quietStart);
    return elapsed > boundNanos
        ? inconclusive(
            "load ended before recovery",
            "no write succeeded within %s after the last fault was healed, when the load ended"
                .formatted(Findings.seconds(end - firstRequest)))
        : Findings.stated(
            CHECKER,
            Status.VALID,
            events.faults().isEmpty()
                ? "there was no fault to recover from"
                : "service resumed %s after the last fault was healed; the bound is %s"
                    .formatted(Findings.seconds(elapsed), Findings.seconds(boundNanos)));
  }

  private Finding judge(List<Interval> outages, long firstRequest) {
    Optional<RecordedFault> unhealed =
        events.failedFaults().stream()
            .filter(fault -> fault.healedNanos() > outages.getFirst().fromNanos())
            .filter(fault -> fault.kind() != FaultKind.REMOVE || !isLeaderless(outages.getFirst()))
            .findFirst();
    if (unhealed.isPresent()) {
      return inconclusive(
          "fault not healed",
          "no write succeeded for %s, but %s could not be healed: %s"
              .formatted(
                  Findings.seconds(outages.getFirst().nanos()),
                  unhealed.get().fault(),
                  unhealed.get().reason()));
    }
    HostStalls lost = HostStalls.of(events.stalls());
    Optional<Interval> confirmedOutage =
        outages.stream()
            .filter(outage ->
                lost.hasStallFreeInterval(boundNanos, outage.fromNanos(), monitoredUntil(outage)))
            .findFirst();
    if (confirmedOutage.isPresent()) {
      return new Finding.Violated(
          CHECKER,
          new Violation(
              CHECKER,
              Violation.Kind.UNAVAILABLE,
              List.of(),
              confirmedOutage.get().fromNanos() + boundNanos,
              describe(confirmedOutage.get(), firstRequest) + diagnosis()));
    }
    Interval first = outages.getFirst();
    return inconclusive(
        "host stalled",
        "%s; but %s"
            .formatted(
                describe(first, firstRequest),
                monitoredUntil(first) < first.toNanos()
                    ? "the host was not monitored all that time"
                    : describeStall(lost, first)));
  }

  /// Returns whether nodes reported their status, and none was the leader during an outage. A
  /// removal that could not be undone is then an effect of the outage, not its cause: the members
  /// of any configuration must elect a leader.
  private boolean isLeaderless(Interval outage) {
    return !events.leaderTerms().isEmpty()
        && events.leaderTerms().stream()
            .map(RunReport.LeaderTerm::interval)
            .noneMatch(
                term -> term.fromNanos() < outage.toNanos() && term.toNanos() > outage.fromNanos());
  }

  /// Returns the time until which the host was monitored during an outage.
  private long monitoredUntil(Interval outage) {
    return events.isComplete()
        ? outage.toNanos()
        : Math.min(outage.toNanos(), events.watched().untilNanos());
  }

  private String describe(Interval outage, long firstRequest) {
    String nanos = Findings.seconds(outage.nanos());
    if (outage.fromNanos() > firstRequest) {
      return "service resumed, but then no write succeeded for %s, starting at %s"
          .formatted(nanos, Findings.seconds(outage.fromNanos()));
    }
    String description =
        service.recovery(firstRequest) == RunReport.NEVER
            ? "no write succeeded after the last fault was healed, for " + nanos
            : "it took %s after the last fault was healed until a write succeeded".formatted(nanos);
    return "%s; the bound is %s".formatted(description, Findings.seconds(boundNanos));
  }

  private String describeStall(HostStalls lost, Interval outage) {
    String cause =
        events.stalls().stream()
            .filter(stall -> stall.fromNanos() < outage.toNanos())
            .filter(stall -> stall.fromNanos() + stall.nanos() > outage.fromNanos())
            .max(Comparator.comparingLong(Notes.Note.Stalled::nanos))
            .map(Notes.Note.Stalled::cause)
            .orElse("");
    return "the host was stalled for %s of it (%s)"
        .formatted(Findings.seconds(lost.between(outage.fromNanos(), outage.toNanos())), cause);
  }

  /// Describes the liveness failure, if one was observed.
  private String diagnosis() {
    return events.stuck().isEmpty() ? "" : " (%s)".formatted(events.stuck().getFirst().describe());
  }

  private static Finding inconclusive(String cause, String reason) {
    return Findings.stated(CHECKER, Status.INCONCLUSIVE, cause, reason);
  }
}
