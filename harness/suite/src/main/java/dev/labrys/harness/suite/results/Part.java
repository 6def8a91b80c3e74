package dev.labrys.harness.suite.results;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.harness.search.campaign.CampaignGoal;
import dev.labrys.harness.search.campaign.CampaignOutcome;
import dev.labrys.harness.search.campaign.GrayFailureSurvival;
import dev.labrys.harness.search.campaign.Tally;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The results of one campaign. A suite has one for each combination; a hunt or test has only one.
///
/// @param position its place among all parts, from 1
/// @param sample the name of a saved run that shows why a combination has passed
public record Part(
    int position,
    Label label,
    CampaignGoal goal,
    CampaignScope scope,
    Tally tally,
    Optional<String> sample) {
  public Part(int position, Label label, CampaignGoal goal, CampaignScope scope, Tally tally) {
    this(position, label, goal, scope, tally, Optional.empty());
  }

  /// What a campaign tests. Outside of suites, only the system is given.
  ///
  /// @param system its name and the settings that the user has chosen
  /// @param cluster the number of nodes, and whatever else the user has chosen
  public record Label(String system, String cluster, String workload, String faults) {
    @Override
    public String toString() {
      return Stream.of(system, cluster, workload, faults)
          .filter(text -> !text.isEmpty())
          .collect(Collectors.joining(", "));
    }
  }

  public CampaignOutcome verdict() {
    return CampaignOutcome.of(goal, tally);
  }

  public Part with(Tally other) {
    return new Part(position, label, goal, scope, other, sample);
  }

  public Part withSample(Optional<String> name) {
    return new Part(position, label, goal, scope, tally, name);
  }

  /// Returns the verdict in a word or two.
  public String outcome() {
    return tally.equals(Tally.EMPTY) ? "not run" : verdict().status().word();
  }

  /// Returns what the verdict rests on.
  public String describe() {
    return goal.expectsViolation()
        ? "the expected violation was %s in %s"
            .formatted(
                goal.isFoundIn(tally) ? "found" : "not found",
                CheckResult.count(tally.runs(), "run"))
        : tally.describe();
  }

  /// Returns the longest outage of the gray failure that this part has measured, if it has.
  Optional<GrayFailureSurvival> survival() {
    return tally.statistics().survivals().reversed().stream().findFirst();
  }
}
