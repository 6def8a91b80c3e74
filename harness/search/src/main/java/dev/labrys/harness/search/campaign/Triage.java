package dev.labrys.harness.search.campaign;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.excuse.ContinuationPastViolation;
import dev.labrys.harness.engine.RunResult;
import dev.labrys.harness.engine.SimulationProbeRecorder;
import dev.labrys.harness.engine.spec.BugSymptom;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.engine.spec.ReleaseBug;
import dev.labrys.harness.systemfile.BugFolder;
import dev.labrys.harness.systemfile.EnabledFixes;
import dev.labrys.history.record.RunEvents;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/// Attributes violations to known bugs, by replaying their runs on a patched build of the library.
///
/// A matching [BugSymptom] is not proof, because a new bug can look like a known one. Nor is it
/// enough that the violation disappears with a fix, because any change can shift the schedule. The
/// patched build therefore has two things for each bug: a *probe*, which reports when its faulty
/// condition occurs, and a fix that can be switched on in the middle of a run ([EnabledFixes]). A
/// bug is the cause only if all of the following hold:
///
/// 1. A replay without further fixes has the same violation at the same time.
/// 2. The violation is a symptom of the bug, and the [SimulationProbeRecorder] of that replay shows
///    its faulty condition within the time that the symptom allows.
/// 3. The violation disappears when the fix is switched on at the start of that time.
/// 4. Other fixes remove any remaining violation in the same way, except an unchanged one that
///    affects no other check.
///
/// For example, n2 crashes at 9 s, which is a symptom of bugs A and B if their conditions occur
/// within 2 s before. In the first replay, only the probe of A fires, on n2 at 8.5 s, which rules
/// out B. The second replay switches on the fix of A at 7 s, so it is identical until then. If it
/// passes, A is the cause. If n2 still crashes, the finding is only reported as similar to A.
///
/// `docs/findings/folders.md` specifies the rule. This class is thread-safe.
public final class Triage {
  private final List<BugSymptom> symptoms;
  private final Replayer replayer;
  private final Set<String> warnings = new ConcurrentSkipListSet<>();

  /// What is known about the cause of a violation.
  ///
  /// @param reports the bug report of the cause or, if no cause is proven, the reports of all bugs
  ///   with this symptom that no replay has ruled out
  /// @param cause the name of the bug that is proven to be the cause
  public record Attribution(List<String> reports, Optional<String> cause) {
    static final Attribution NONE = new Attribution(List.of(), Optional.empty());
  }

  /// A run of the patched library.
  ///
  /// @param obstacles the causes for which some of its checks have no verdict
  /// @param unprobed the bugs whose patches did not apply
  record ProbedRun(
      List<Violation> violations,
      Set<String> obstacles,
      RunEvents events,
      SimulationProbeRecorder probes,
      List<String> unprobed) {
    private boolean shows(Violation violation) {
      return violations.stream().anyMatch(each -> each.id().equals(violation.id()));
    }

    /// Returns the same violation in this run. The place of a crash is not compared, because
    /// inlining gives each build different frames.
    private Optional<Violation> counterpart(Violation violation) {
      return violations.stream()
          .filter(each ->
              each.kind() == violation.kind() && each.property().equals(violation.property()))
          .filter(each ->
              each.nodes().equals(violation.nodes()) && each.timeNanos() == violation.timeNanos())
          .findFirst();
    }

    /// Returns the violations that fixes must remove. Another one that `control` has too, and that
    /// affects nothing else, is attributed on its own.
    private List<Violation> relevantTo(Violation violation, ProbedRun control) {
      return violations.stream()
          .filter(each ->
              each.id().equals(violation.id())
                  || !ContinuationPastViolation.isUnconditional(each.property())
                  || control.counterpart(each).isEmpty())
          .toList();
    }

    private boolean rulesOut(BugSymptom symptom, Violation violation) {
      return symptom.bug().hasFix()
          && !unprobed.contains(symptom.bug().name())
          && probes.lastNanos(symptom, violation).isEmpty();
    }
  }

  @FunctionalInterface
  interface Replayer {
    /// Replays a run with the given fixes. Returns empty if the run can't be performed.
    Optional<ProbedRun> replay(Experiment experiment, EnabledFixes fixes);
  }

  Triage(List<BugFolder> bugs, Replayer replayer) {
    this.symptoms = bugs.stream().flatMap(bug -> BugSymptom.of(bug).stream()).toList();
    this.replayer = replayer;
  }

  public Attribution attribute(Violation violation, Experiment experiment, RunEvents events) {
    List<BugSymptom> similar = new ArrayList<>(matching(violation, events));
    Optional<ProbedRun> control =
        similar.stream().anyMatch(symptom -> symptom.bug().hasFix())
            ? replayer
                .replay(experiment, experiment.cluster().fixes())
                .filter(run -> run.counterpart(violation).isPresent())
            : Optional.empty();
    Optional<BugFolder> cause =
        control.flatMap(
            run -> findCause(run.counterpart(violation).orElseThrow(), experiment, run));
    control.ifPresent(run -> similar.removeIf(symptom -> run.rulesOut(symptom, violation)));
    if (cause.isPresent()) {
      return new Attribution(List.of(cause.get().report()), Optional.of(cause.get().name()));
    }
    Optional<KnownFinding> listed = KnownFindings.ofSystemFile(experiment).match(violation, events);
    return new Attribution(
        Stream.of(
                similar.stream().map(symptom -> symptom.bug().report()),
                ReleaseBug.similarTo(violation, experiment.cluster(), events).stream(),
                listed.map(KnownFinding::issue).stream())
            .flatMap(reports -> reports)
            .distinct()
            .toList(),
        Optional.empty());
  }

  /// Returns the known bug that has caused the violation `id` of a run, if that can be proven.
  public Optional<String> cause(Experiment experiment, RunResult result, Violation.Id id) {
    return result
        .violation(id)
        .flatMap(violation -> attribute(violation, experiment, result.record().events()).cause());
  }

  /// Returns a message for each unexplained violation that only a replay has shown.
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  /// Switches on one suspect's fix after another until the run has no violation, and returns the
  /// bug whose fix removed `violation`.
  private Optional<BugFolder> findCause(
      Violation violation, Experiment experiment, ProbedRun control) {
    EnabledFixes fixes = experiment.cluster().fixes();
    List<BugSymptom> original = suspects(violation, control, fixes);
    Optional<BugFolder> cause = Optional.empty();
    ProbedRun run = control;
    while (!run.relevantTo(violation, control).isEmpty()) {
      Violation next =
          run.counterpart(violation).orElse(run.relevantTo(violation, control).getFirst());
      List<BugSymptom> suspects = suspects(next, run, fixes);
      if (suspects.isEmpty()) {
        if (!control.shows(next)) {
          warnings.add(
              "%s may hide a new bug: a replay with known fixes showed %s; look for it with --set fixes=all"
                  .formatted(violation.title(), next.title()));
        }
        return Optional.empty();
      }
      BugSymptom suspect = suspects.getFirst();
      if (run.shows(violation) && original.contains(suspect)) {
        cause = Optional.of(suspect.bug());
      }
      fixes = fixes.with(suspect.bug().name(), run.probes().clocksAt(suspect.earliestNanos(next)));
      Optional<ProbedRun> fixed = replayer.replay(experiment, fixes);
      if (fixed.isEmpty()) {
        return Optional.empty();
      }
      run = fixed.get();
    }
    // An outage can keep faults from being healed, long before its fix is switched on.
    Set<String> tolerated = violation.kind().isLiveness() ? control.obstacles() : Set.of();
    return tolerated.containsAll(run.obstacles()) ? cause : Optional.empty();
  }

  /// Returns the unfixed bugs whose faulty conditions preceded a violation, the most recent first.
  private List<BugSymptom> suspects(Violation violation, ProbedRun run, EnabledFixes fixes) {
    return matching(violation, run.events()).stream()
        .filter(symptom -> !fixes.has(symptom.bug().name()))
        .filter(symptom -> run.probes().lastNanos(symptom, violation).isPresent())
        .sorted(
            Comparator.comparingLong(
                symptom -> -run.probes().lastNanos(symptom, violation).orElseThrow()))
        .toList();
  }

  private List<BugSymptom> matching(Violation violation, RunEvents events) {
    return symptoms.stream().filter(symptom -> symptom.describes(violation, events)).toList();
  }
}
