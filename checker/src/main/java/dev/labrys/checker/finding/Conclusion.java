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
}
