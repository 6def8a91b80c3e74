package dev.labrys.checker.run.liveness;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.excuse.Excuses;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import java.util.List;
import java.util.Optional;

/// Finds a request that a node has left pending for a whole recovery bound on a healthy cluster,
/// although it promises to answer each one. Clients don't show this, because they time out.
final class UnansweredRequests {
  private static final String CHECKER = "requests";

  private UnansweredRequests() {}

  static Optional<CheckResult> check(RunEvents events) {
    return events.all(Entry.Unanswered.class).stream()
        // A node that was removed for good may never learn the outcome.
        .filter(pending -> !events.isRetired(pending.entry().node()))
        .filter(pending ->
            pending.nanos()
                    - Math.max(healedNanos(events, pending.nanos()), pending.entry().fromNanos())
                >= events.setup().recoveryNanos())
        .findFirst()
        .map(pending -> new CheckResult.Violated(CHECKER, violation(pending)));
  }

  /// Returns the end of the faults that began before `nanos`. A request must not depend on later
  /// requests, so the absence of clients is no excuse.
  private static long healedNanos(RunEvents events, long nanos) {
    // Until the audit, the cluster may still be recovering from the effects of a healed fault.
    boolean isAudited = nanos > events.start(Entry.Phase.FINAL_READS).orElse(Long.MAX_VALUE);
    return events.faults().stream()
        .filter(fault ->
            fault.wasStarted()
                && fault.startNanos() <= nanos
                && !fault.has(FaultEffect.CUTS_OFF_CLIENTS))
        .mapToLong(isAudited ? RecordedFault::healedNanos : new Excuses(events)::endNanos)
        .max()
        .orElse(0);
  }

  private static Violation violation(Timed<Entry.Unanswered> pending) {
    Entry.Unanswered request = pending.entry();
    return new Violation(
        CHECKER,
        Violation.Kind.UNANSWERED_REQUEST,
        List.of(request.node()),
        pending.nanos(),
        "%s received '%s' at %s and kept running, but had not answered it %s later"
            .formatted(
                request.node(),
                request.request(),
                Timed.seconds(request.fromNanos()),
                Timed.seconds(pending.nanos() - request.fromNanos())));
  }
}
