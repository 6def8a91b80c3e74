package dev.labrys.checker.finding;

import dev.labrys.checker.Status;
import java.util.List;

/// The overall verdict of a run.
///
/// @param status the worst status of all findings
/// @param reasons at least one sentence, the most important first
public record Conclusion(Status status, List<String> reasons) {
  public Conclusion {
    reasons = List.copyOf(reasons);
    if (reasons.isEmpty()) {
      throw new IllegalArgumentException("a run that is " + status + " needs a reason");
    }
  }

  /// Returns the conclusion of a run with these findings.
  public static Conclusion of(List<Finding> findings) {
    Status status = findings.stream().map(Finding::status).reduce(Status.VALID, Status::worse);
    if (status == Status.VALID) {
      return new Conclusion(status, List.of("no problems found"));
    }
    return new Conclusion(
        status,
        findings.stream()
            .filter(finding -> finding.status() == status)
            .map(finding -> "%s: %s".formatted(finding.checker(), finding.reason()))
            .toList());
  }
}
