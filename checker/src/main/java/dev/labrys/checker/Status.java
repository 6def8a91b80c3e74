package dev.labrys.checker;

import dev.labrys.history.PublicApi;

/// The status of a verdict, from best to worst. Combining verdicts yields the worst status.
@PublicApi
public enum Status {
  /// The history satisfies the checked property.
  VALID,
  /// Too little was tested to prove anything.
  VACUOUS,
  /// A checker ran out of time or memory.
  UNKNOWN,
  /// The run itself failed because of a stalled host or an error of the harness.
  INCONCLUSIVE,
  /// There is a counterexample.
  INVALID;

  public Status worse(Status other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /// Returns the word for this verdict in the terminal and on pages. People get one of three words
  /// and a reason; exit codes and JSON also tell the causes of an inconclusive verdict apart.
  public String word() {
    return switch (this) {
      case VALID -> "valid";
      case INVALID -> "invalid";
      case VACUOUS, UNKNOWN, INCONCLUSIVE -> "inconclusive";
    };
  }
}
