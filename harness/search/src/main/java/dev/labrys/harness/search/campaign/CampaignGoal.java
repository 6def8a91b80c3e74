package dev.labrys.harness.search.campaign;

import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.Symptom;
import dev.labrys.harness.systemfile.ControlExperiment;
import java.util.List;

/// What a campaign must show in order to pass.
///
/// @param symptoms the violations that count as the expected one; if empty, any violation of
///   consistency or of an invariant does
public record CampaignGoal(Kind kind, List<Symptom> symptoms) {
  public static final CampaignGoal CORRECT = new CampaignGoal(Kind.CORRECT, List.of());

  /// What is expected of the system.
  public enum Kind {
    CORRECT,
    /// The user knows that the system has a violation.
    VIOLATION,
    /// The system is broken on purpose, to show that its tests can fail.
    CANARY
  }

  public static CampaignGoal of(ControlExperiment control) {
    return control.isValid() ? CORRECT : new CampaignGoal(Kind.CANARY, control.expect().symptoms());
  }

  public boolean expectsViolation() {
    return kind != Kind.CORRECT;
  }

  /// Returns whether a violation is expected, and has been found.
  public boolean isFoundIn(Tally tally) {
    return expectsViolation()
        && tally.findings().stream().map(Finding::violation).anyMatch(this::isExpected);
  }

  public boolean isExpected(Violation violation) {
    return symptoms.isEmpty()
        ? violation.kind().isSafety()
        : symptoms.stream().anyMatch(symptom -> symptom.isShownBy(violation));
  }
}
