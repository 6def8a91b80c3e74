package dev.labrys.checker.result;

import dev.labrys.checker.LevelVerdict;
import dev.labrys.checker.Status;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.isolation.Witness;
import dev.labrys.history.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The verdict of one checker.
public sealed interface CheckResult {
  /// Returns the display name of the checker.
  String checker();

  Status status();

  /// Returns a one-sentence reason for the status.
  String reason();

  /// Returns the violation, which is present exactly when the status is invalid.
  Optional<Violation> violation();

  /// Returns the client operations that prove the violation, if there are any.
  default List<Operation> operations() {
    return List.of();
  }

  /// Returns the rule that a workload's own check has found to be broken.
  default Optional<Rule> rule() {
    return Optional.empty();
  }

  /// Returns a label for grouping check results that have the same cause.
  default String cause() {
    return checker();
  }

  /// Returns whether the result is inconclusive for a reason that no stalled host can explain, so
  /// that the system or its adapter is at fault.
  default boolean isAnomaly() {
    return qualifier() == Qualifier.ANOMALY;
  }

  default Qualifier qualifier() {
    return Qualifier.NONE;
  }

  /// Returns the word with which reports show the status.
  default String label() {
    return qualifier() == Qualifier.UNCHECKED ? "unchecked" : status().word();
  }

  /// What is known about a result, beyond its status.
  enum Qualifier {
    NONE,
    /// The check had nothing to examine, which does not fail the run.
    UNCHECKED,
    /// The result is inconclusive, and a measurement shows that the host is the cause.
    HOST,
    /// The result is inconclusive, and the system may be at fault however busy the host was.
    ANOMALY
  }

  /// Returns the duration of the check, or 0 if it was not measured.
  default long nanos() {
    return 0;
  }

  /// Returns the violations in `results`, deduplicated by [Violation#id], data loss first.
  static List<Violation> violations(List<CheckResult> results) {
    Set<Violation.Id> seen = new HashSet<>();
    return results.stream()
        .flatMap(result -> result.violation().stream())
        .sorted(Violation.BY_SEVERITY)
        .filter(violation -> seen.add(violation.id()))
        .toList();
  }

  /// Formats a number with its noun, such as `3 faults`.
  static String count(long count, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
  }

  /// A verdict with a certificate or counterexample that the page can show. The checked history may
  /// be a subset of the run's, or have different keys; its operations keep their indices.
  ///
  /// @param lostWrite the write that the violation names, which the counterexample may not contain
  record Checked(
      CheckedHistory checkedHistory, Optional<Violation> violation, Optional<Operation> lostWrite)
      implements CheckResult {
    public Checked(CheckedHistory checkedHistory, Optional<Violation> violation) {
      this(checkedHistory, violation, Optional.empty());
    }

    public Checked {
      if (violation.isPresent() != checkedHistory.verdict() instanceof Verdict.Invalid) {
        throw new IllegalArgumentException(
            "the verdict is %s, but the violation is %s"
                .formatted(checkedHistory.status(), violation));
      }
    }

    @Override
    public String reason() {
      return switch (checkedHistory.verdict()) {
        case Verdict.Valid valid ->
            "%s in %s, each with a verified linearization"
                .formatted(
                    count(valid.effort().operations(), "operation"),
                    count(valid.effort().partitions(), "independent part"));
        case Verdict.Invalid invalid -> violation.orElseThrow().describe();
        case Verdict.Undecided undecided -> undecided.reason();
      };
    }

    @Override
    public String checker() {
      return checkedHistory.checker();
    }

    @Override
    public Status status() {
      return checkedHistory.status();
    }

    @Override
    public List<Operation> operations() {
      return checkedHistory.verdict() instanceof Verdict.Invalid invalid
          ? invalid.counterexample().minimal().stream()
              .map(Verdict.Contribution::operation)
              .toList()
          : List.of();
    }

    @Override
    public long nanos() {
      return checkedHistory.verdict().effort().nanos();
    }
  }

  /// The verdict on a level other than linearizability.
  record Leveled(String checker, LevelVerdict verdict, Optional<Violation> violation)
      implements CheckResult {
    public Leveled {
      if (violation.isPresent() != verdict.witness().isPresent()) {
        throw new IllegalArgumentException(
            "the verdict is %s, but the violation is %s".formatted(verdict.status(), violation));
      }
    }

    @Override
    public Status status() {
      return verdict.status();
    }

    @Override
    public String reason() {
      return violation.map(Violation::describe).orElseGet(verdict::reason);
    }

    @Override
    public List<Operation> operations() {
      return verdict.witness().map(Witness::operations).orElse(List.of());
    }

    @Override
    public Optional<Rule> rule() {
      return verdict.witness().map(witness -> Rule.of(witness.name(), verdict.required().rule()));
    }

    @Override
    public long nanos() {
      return verdict.nanos();
    }
  }

  /// A violation that was found without a search.
  ///
  /// @param clauses for operations with long replies, the part that matters: `committed revision 5`
  record Violated(
      String checker,
      Violation proven,
      List<Operation> operations,
      Map<Operation, String> clauses,
      Optional<Rule> rule)
      implements CheckResult {
    public Violated(String checker, Violation proven, List<Operation> operations) {
      this(checker, proven, operations, Map.of(), Optional.empty());
    }

    public Violated(String checker, Violation proven) {
      this(checker, proven, List.of());
    }

    @Override
    public Status status() {
      return Status.INVALID;
    }

    @Override
    public String reason() {
      return proven.describe();
    }

    @Override
    public Optional<Violation> violation() {
      return Optional.of(proven);
    }
  }

  /// A verdict other than invalid that has only a reason, and no certificate.
  record StatusOnly(String checker, Status status, String cause, String reason, Qualifier qualifier)
      implements CheckResult {
    public static StatusOnly anomaly(String checker, String cause, String reason) {
      return new StatusOnly(checker, Status.INCONCLUSIVE, cause, reason, Qualifier.ANOMALY);
    }

    public static StatusOnly ofHost(String checker, String cause, String reason) {
      return new StatusOnly(checker, Status.INCONCLUSIVE, cause, reason, Qualifier.HOST);
    }

    public static StatusOnly unchecked(String checker, String reason) {
      return new StatusOnly(checker, Status.VALID, checker, reason, Qualifier.UNCHECKED);
    }

    public StatusOnly(String checker, Status status, String cause, String reason) {
      this(checker, status, cause, reason, Qualifier.NONE);
    }

    public StatusOnly(String checker, Status status, String reason) {
      this(checker, status, checker, reason);
    }

    public StatusOnly {
      if (status == Status.INVALID) {
        throw new IllegalArgumentException("an invalid result needs a Violation: " + reason);
      }
    }

    @Override
    public Optional<Violation> violation() {
      return Optional.empty();
    }
  }
}
