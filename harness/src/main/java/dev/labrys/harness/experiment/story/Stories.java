package dev.labrys.harness.experiment.story;

import dev.labrys.checker.result.Violation;
import dev.labrys.harness.report.RunReport;
import dev.labrys.harness.report.Story;
import dev.labrys.history.record.RunRecord;
import java.io.IOException;

/// Explains a violation in three stages: [Facts] reads the record, [Selection] chooses what the
/// violation depends on, and [Wording] puts that into English.
public final class Stories {
  private Stories() {}

  /// Returns the story of one of a run's violations.
  public static Story of(RunReport report, RunRecord record, Violation violation)
      throws IOException {
    Facts facts = Facts.of(report, record, violation);
    return new Illustration(facts, new Selection(facts)).story();
  }
}
