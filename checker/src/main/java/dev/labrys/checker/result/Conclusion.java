package dev.labrys.checker.result;

import dev.labrys.checker.Status;
import java.util.List;

/// The overall verdict of a run.
///
/// @param status the worst status of all check results
/// @param reasons at least one sentence, the most important first
public record Conclusion(Status status, List<String> reasons) {
  public Conclusion {
    reasons = List.copyOf(reasons);
    if (reasons.isEmpty()) {
      throw new IllegalArgumentException("a run that is " + status + " needs a reason");
    }
  }

  /// Returns the conclusion of a run with these check results.
  public static Conclusion of(List<CheckResult> results) {
    Status status = results.stream().map(CheckResult::status).reduce(Status.VALID, Status::worse);
    if (status == Status.VALID) {
      return new Conclusion(status, List.of("no problems found"));
    }
    return new Conclusion(
        status,
        results.stream()
            .filter(result -> result.status() == status)
            .map(result -> "%s: %s".formatted(result.checker(), result.reason()))
            .toList());
  }
}
