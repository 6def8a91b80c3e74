package dev.labrys.harness.report;

import dev.labrys.history.Outcome;

/// The numeric codes that the page scripts use for outcomes.
final class OutcomeCode {
  static final int OK = 0;
  static final int UNKNOWN = 1;
  static final int FAILED = 2;

  private OutcomeCode() {}

  static int of(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Ok ok -> OK;
      case Outcome.Unknown unknown -> UNKNOWN;
      case Outcome.Failed failed -> FAILED;
    };
  }
}
