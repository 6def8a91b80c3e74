package dev.labrys.harness.search.campaign;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.audit.AuditCheck;
import dev.labrys.checker.run.liveness.Availability;
import dev.labrys.checker.run.liveness.LivenessCheck;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.SimulatedRun;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.store.RunFolder;
import dev.labrys.history.Interval;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Timed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Determines whether a violation that only the events of nodes show also harms clients. A
/// simulation normally ends at such a violation, so the run is repeated and continued to its end.
final class ClientImpactCheck {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String UNKNOWN =
      "Whether clients would be harmed in this run is unknown: some checks are inconclusive.";

  private ClientImpactCheck() {}

  /// Returns the notes for the story of a violation; none if clients have seen it themselves.
  static List<String> notes(
      RunExecutor executor, Experiment experiment, RunFolder folder, Violation violation)
      throws IOException {
    // Whether a diverged replica harms clients depends on whether they read it locally.
    if (violation.kind().affectsClients() || violation.kind() == Violation.Kind.DIVERGED_REPLICA) {
      return List.of();
    }
    boolean hasEndedRun =
        violation.kind() == Violation.Kind.INVARIANT || violation.kind() == Violation.Kind.CRASH;
    if (!hasEndedRun || !executor.isDeterministic()) {
      return List.of(describe(RunResult.of(folder), "In this run"));
    }
    long endNanos = System.nanoTime() + TIMEOUT.toNanos();
    try {
      RunResult whole =
          SimulatedRun.pastViolations(
              experiment, executor.drivers(), () -> System.nanoTime() - endNanos > 0);
      boolean hasCrashes = !whole.record().events().entries(Entry.Panicked.class).isEmpty();
      return List.of(
          describe(
              whole,
              "When this run continues to its end"
                  + (hasCrashes ? ", with no supervisor for crashed nodes" : "")));
    } catch (IOException | RuntimeException _) {
      // The finding stands even if a broken cluster can't finish its run.
      return List.of(UNKNOWN);
    }
  }

  private static String describe(RunResult runResult, String scope) {
    List<String> harm =
        runResult.violations().stream()
            .filter(violation -> violation.kind().affectsClients())
            .map(Violation::title)
            .distinct()
            .toList();
    if (!harm.isEmpty()) {
      return "%s, clients are harmed: %s.".formatted(scope, String.join(", ", harm));
    }
    // Liveness reports one violation for each window, so a stuck replica may hide an outage.
    Optional<Interval> outage = outageAtViolation(runResult);
    if (outage.isPresent()) {
      return "%s, clients are without service for %s."
          .formatted(scope, Timed.seconds(outage.get().nanos()));
    }
    boolean isChecked =
        !runResult.record().events().entries(Entry.Audited.class).isEmpty()
            && runResult.checkResults().stream().noneMatch(ClientImpactCheck::mayHideHarm);
    return isChecked
        ? scope + ", clients see no violation, but with other timing they may."
        : UNKNOWN;
  }

  /// Returns an outage of at least a recovery bound during which a replica was found to be stuck.
  private static Optional<Interval> outageAtViolation(RunResult runResult) {
    RunRecord record = runResult.record();
    return runResult.violations().stream()
        .filter(violation -> violation.kind() == Violation.Kind.STUCK_REPLICA)
        .flatMap(violation ->
            Availability.of(record.history()).outages(0, record.events().loadEndNanos()).stream()
                .filter(outage -> outage.nanos() >= record.setup().recoveryNanos())
                .filter(outage ->
                    outage.fromNanos() <= violation.timeNanos()
                        && violation.timeNanos() <= outage.toNanos()))
        .findFirst();
  }

  /// Returns whether a check result leaves open that clients were harmed. Most vacuous results do
  /// not: a shrunk run is often too small to be valid, although all that its clients saw was
  /// checked.
  private static boolean mayHideHarm(CheckResult result) {
    return switch (result.status()) {
      case VALID, INVALID -> false;
      case VACUOUS -> List.of(LivenessCheck.CHECKER, AuditCheck.CHECKER).contains(result.checker());
      case UNKNOWN, INCONCLUSIVE -> true;
    };
  }
}
