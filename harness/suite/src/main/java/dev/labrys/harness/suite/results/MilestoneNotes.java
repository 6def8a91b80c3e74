package dev.labrys.harness.suite.results;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.coverage.Coverage;
import dev.labrys.harness.search.scenario.Scenarios;
import dev.labrys.history.record.ServerMilestone;
import java.util.ArrayList;
import java.util.List;

/// Says which milestones a hunt of real servers has reached, and what the others would take.
final class MilestoneNotes {
  private MilestoneNotes() {}

  static List<String> of(CampaignScope scope, Coverage coverage) {
    if (scope.scenarios().isEmpty() || coverage.milestones().isEmpty()) {
      return List.of();
    }
    List<String> reached = new ArrayList<>();
    List<String> uncounted = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (ServerMilestone milestone : ServerMilestone.values()) {
      Long count = coverage.milestones().get(milestone);
      if (count == null) {
        uncounted.add(milestone.noun() + "s");
      } else if (count == 0) {
        notes.add("no %s was seen: %s".formatted(milestone.noun(), advice(milestone, scope)));
      } else {
        reached.add(CheckResult.count(count, milestone.noun()));
      }
    }
    if (!reached.isEmpty()) {
      notes.addFirst("the runs had " + String.join(", ", reached));
    }
    if (!uncounted.isEmpty()) {
      notes.add(
          "%s may be untested: counting them needs the nodes' logs, and 'log-patterns' in the system file"
              .formatted(String.join(" and ", uncounted)));
    }
    return notes;
  }

  private static String advice(ServerMilestone milestone, CampaignScope scope) {
    String scenario = Scenarios.reaching(milestone).name();
    if (scope.scenarios().stream().noneMatch(row -> row.name().equals(scenario))) {
      return "the scenario %s was not selected".formatted(scenario);
    }
    return scope.scenarios().stream()
        .filter(row -> row.name().equals(scenario) && !row.need().isEmpty())
        .findFirst()
        .map(row -> "the scenario %s does not apply (%s)".formatted(scenario, row.need()))
        .orElse(
            switch (milestone) {
              case MEMBERSHIP_CHANGE -> "try --scenario " + scenario;
              case SNAPSHOT_TRANSFER, COMPACTION ->
                  "try --scenario %s, with servers that keep fewer log entries".formatted(scenario);
            });
  }
}
