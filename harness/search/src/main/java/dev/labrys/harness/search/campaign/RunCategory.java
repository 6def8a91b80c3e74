package dev.labrys.harness.search.campaign;

import dev.labrys.checker.Status;
import java.util.List;

/// What one run means for its campaign: its verdict, unless all its violations are known.
public enum RunCategory {
  VALID(Status.VALID),
  VACUOUS(Status.VACUOUS),
  /// A known violation has ended the run or suspended checks, so the run shows nothing to work.
  KNOWN(Status.VACUOUS),
  UNKNOWN(Status.UNKNOWN),
  INCONCLUSIVE(Status.INCONCLUSIVE),
  INVALID(Status.INVALID);

  private final Status status;

  RunCategory(Status status) {
    this.status = status;
  }

  static RunCategory of(Status status, List<Finding> findings) {
    return switch (status) {
      case VALID -> VALID;
      case VACUOUS -> VACUOUS;
      case UNKNOWN -> UNKNOWN;
      case INCONCLUSIVE -> INCONCLUSIVE;
      case INVALID -> findings.stream().anyMatch(Finding::isNew) ? INVALID : KNOWN;
    };
  }

  /// Returns the verdict of a campaign that consists of such runs.
  Status status() {
    return status;
  }

  /// Returns the words that follow a number of runs.
  public String label() {
    return this == KNOWN ? "with known findings" : status.word();
  }
}
