package dev.labrys.checker.run.liveness;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.record.Entry;
import dev.labrys.record.RecordedFault;
import dev.labrys.record.RunEvents;
import dev.labrys.record.Timed;
import java.util.List;
import java.util.Optional;

/// Finds a request that a node has left pending for a whole recovery bound on a healthy cluster,
/// although it promises to answer each one. Clients don't show this, because they time out.
final class UnansweredRequests {
  private static final String CHECKER = "requests";

  private UnansweredRequests() {}

  static Optional<CheckResult> check(RunEvents events) {
    long healedNanos =
        events.faults().stream()
            .filter(RecordedFault::wasStarted)
            .mapToLong(RecordedFault::healedNanos)
            .max()
            .orElse(0);
    return events.all(Entry.Unanswered.class).stream()
        .filter(pending ->
            pending.nanos() - Math.max(healedNanos, pending.entry().fromNanos())
                >= events.setup().recoveryNanos())
        .findFirst()
        .map(pending -> new CheckResult.Violated(CHECKER, violation(pending)));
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
