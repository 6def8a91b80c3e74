package dev.labrys.harness.suite.results;

import static dev.labrys.history.record.ServerMilestone.COMPACTION;
import static dev.labrys.history.record.ServerMilestone.MEMBERSHIP_CHANGE;
import static dev.labrys.history.record.ServerMilestone.SNAPSHOT_TRANSFER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.cluster.Deployment;
import dev.labrys.history.record.ServerMilestone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MilestoneNotesTest {
  private static final CampaignScope HUNT =
      new CampaignScope(
          Deployment.PROCESSES,
          List.of(
              new CampaignScope.Row("lagging-follower", "", ""),
              new CampaignScope.Row("membership", "", "it needs at least 3 nodes")),
          List.of(),
          List.of(),
          List.of(),
          Optional.empty());

  private static Coverage coverage(Map<ServerMilestone, Long> milestones) {
    return new Coverage(0, 0, 0, Map.of(), 0, Map.of(), milestones);
  }

  @Test
  void addsUpRunsAndNamesWhatNoneReached() {
    Coverage run = coverage(Map.of(SNAPSHOT_TRANSFER, 0L, COMPACTION, 2L, MEMBERSHIP_CHANGE, 0L));

    assertThat(MilestoneNotes.of(HUNT, run.plus(run)))
        .containsExactly(
            "the runs had 4 log compactions",
            "no snapshot transfer was seen: try --scenario lagging-follower, with servers that keep"
                + " fewer log entries",
            "no membership change was seen: the scenario membership does not apply (it needs at"
                + " least 3 nodes)");
  }

  @Test
  void doesNotReportUnobservableMilestonesAsAbsent() {
    assertThat(MilestoneNotes.of(HUNT, coverage(Map.of(MEMBERSHIP_CHANGE, 1L))))
        .hasSize(2)
        .last()
        .asString()
        .startsWith("snapshot transfers and log compactions may be untested");
  }

  @Test
  void givesNoAdviceAboutAScenarioThatWasNotSelected() {
    CampaignScope other =
        new CampaignScope(
            Deployment.PROCESSES,
            List.of(new CampaignScope.Row("failover", "", "")),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty());

    assertThat(MilestoneNotes.of(other, coverage(Map.of(COMPACTION, 0L))))
        .anyMatch(note -> note.endsWith("was not selected"));
  }
}
