package dev.labrys.harness.search.campaign;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.checker.run.coverage.CoverageEvidence;
import dev.labrys.checker.run.coverage.CrashPointCoverage;
import dev.labrys.harness.engine.spec.KnownFinding;
import dev.labrys.harness.engine.spec.KnownFindings;
import dev.labrys.harness.engine.spec.ViolationCircumstances;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Results of runs that were never performed.
public final class Tallies {
  public static final List<CoverageEvidence.Subject> SUBJECTS =
      Stream.of("read", "write", "cas")
          .map(name -> new CoverageEvidence.Subject(CoverageEvidence.Subject.Kind.OPERATION, name))
          .toList();

  private Tallies() {}

  /// The facts of one run.
  public record Sample(
      RunId id,
      Status status,
      boolean isSimulated,
      List<Violation> violations,
      CoverageEvidence evidence,
      String version) {
    /// Returns its result, if the violations of some kinds are accepted.
    public Tally tally(Set<Violation.Kind> accepted) {
      List<Finding> findings = new ArrayList<>();
      for (Violation violation : violations) {
        Optional<KnownFinding> known =
            Optional.of(KnownFinding.of(violation))
                .filter(_ -> accepted.contains(violation.kind()));
        findings.add(
            new Finding(
                KnownFindings.NONE.id(violation),
                new Finding.Labels(known, List.of(), Optional.empty(), Optional.empty()),
                violation,
                1,
                id,
                List.of(id.group()),
                ViolationCircumstances.UNKNOWN,
                Optional.empty()));
      }
      RunCategory outcome = RunCategory.of(status, findings);
      Optional<UndecidedRuns> undecided =
          Optional.of(
                  new UndecidedRuns(
                      outcome, !isSimulated, "cause", "reason of " + id, 1, id, Optional.empty()))
              .filter(_ -> status != Status.VALID && status != Status.INVALID);
      return Tally.of(
          id,
          outcome,
          evidence,
          findings,
          undecided,
          new Statistics(
              List.of(version),
              100,
              0,
              0,
              Coverage.NONE,
              CrashPointCoverage.NONE,
              0,
              0,
              0,
              0,
              List.of(),
              Performance.NONE,
              List.of()));
    }
  }

  public static Violation violation(String property, Violation.Kind kind) {
    return new Violation(property, kind, List.of(), 0, "evidence");
  }

  /// Returns the result of one real run.
  public static Tally of(Status status, String version, Violation... violations) {
    return new Sample(
            new RunId(1, "mixed", false),
            status,
            false,
            List.of(violations),
            CoverageEvidence.NONE,
            version)
        .tally(Set.of());
  }

  /// Returns a copy whose findings resemble the reports.
  public static Tally similarTo(Tally tally, String... reports) {
    Finding.Labels labels =
        new Finding.Labels(Optional.empty(), List.of(reports), Optional.empty(), Optional.empty());
    List<Finding> findings =
        tally.findings().stream()
            .map(each ->
                new Finding(
                    each.id(),
                    labels,
                    each.violation(),
                    each.runs(),
                    each.firstRun(),
                    each.groups(),
                    each.circumstances(),
                    each.saved()))
            .toList();
    return new Tally(
        tally.counts(),
        tally.evidence(),
        findings,
        tally.undecided(),
        tally.problems(),
        tally.statistics());
  }

  /// Draws a run, which is valid more often than not.
  public static Sample draw(RandomGenerator random, long number) {
    Status status =
        random.nextBoolean()
            ? Status.VALID
            : Status.values()[random.nextInt(Status.values().length)];
    List<Violation> violations =
        random
            .ints(
                status == Status.INVALID ? 1 + random.nextInt(2) : 0,
                0,
                Violation.Kind.values().length)
            .distinct()
            .mapToObj(kind -> violation("Property", Violation.Kind.values()[kind]))
            .toList();
    Set<CoverageEvidence.Subject> observed =
        SUBJECTS.stream().filter(_ -> random.nextInt(4) > 0).collect(Collectors.toSet());
    return new Sample(
        new RunId(number, "group " + random.nextInt(3), random.nextInt(6) == 0),
        status,
        random.nextBoolean(),
        violations,
        new CoverageEvidence(
            Set.copyOf(SUBJECTS),
            observed,
            SUBJECTS.stream().collect(Collectors.toMap(CoverageEvidence.Subject::name, _ -> 100L))),
        "1.0");
  }
}
