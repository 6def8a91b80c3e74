package dev.labrys.harness.explain.stall;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.checker.result.Violation;
import dev.labrys.harness.report.Seconds;
import java.util.List;
import java.util.Locale;

/// Whether a system is affected by the sleep stall.
///
/// @param status invalid if the system is affected, because the stall violates liveness under the
///   promise `idle-periods`
public record SleepStallVerdict(Status status, String verdict, String explanation) {
  /// Draws the conclusion from at least one run. A stall counts, whatever else has happened.
  public static SleepStallVerdict of(List<StallRun> runs) {
    for (StallRun run : runs) {
      if (run.outcome() instanceof StallOutcome.Stalled it) {
        return new SleepStallVerdict(
            Status.INVALID,
            "Affected",
            """
            %s, the leader of term %d, did not commit entry %d in %s, although all nodes were healthy.
            A leader commits entries of earlier terms only together with one of its own (Raft §5.4.2). \
            This violates liveness while clients are idle, but not safety. To avoid it, append a no-op \
            entry at the start of each term (§8).
            """
                .formatted(it.leader(), it.term(), it.entry(), Seconds.format(it.idleNanos(), 1)));
      }
    }
    if (runs.stream().anyMatch(run -> run.outcome() instanceof StallOutcome.Committed)) {
      return new SleepStallVerdict(
          Status.VALID,
          "Not affected",
          """
          The new leader committed without a request from a client.
          It probably starts its term with a no-op entry (Raft §8).
          """);
    }
    Conclusion last = runs.getLast().report().conclusion();
    boolean hasFailed = last.status() == Status.INCONCLUSIVE;
    return new SleepStallVerdict(
        hasFailed ? Status.INCONCLUSIVE : Status.VACUOUS,
        "Inconclusive",
        "No run showed what a new leader does with a pending command.\nThe last one says: %s.\n"
            .formatted(
                hasFailed
                    ? last.reasons().getFirst()
                    : StallText.describe(runs.getLast().outcome())));
  }

  /// Returns this answer with further lines of explanation.
  public SleepStallVerdict with(String lines) {
    return new SleepStallVerdict(
        status,
        verdict,
        lines.isEmpty() ? explanation : explanation.stripTrailing() + "\n" + lines);
  }

  /// Returns this answer after a violation, which matters more.
  public SleepStallVerdict after(Violation violation) {
    return new SleepStallVerdict(
        Status.INVALID,
        "Invalid",
        "%s\nAs for the sleep stall: %s. %s"
            .formatted(violation.describe(), verdict.toLowerCase(Locale.ROOT), explanation));
  }
}
