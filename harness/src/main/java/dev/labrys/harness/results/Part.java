package dev.labrys.harness.results;

import dev.labrys.harness.campaign.CampaignOutcome;
import dev.labrys.harness.campaign.Goal;
import dev.labrys.harness.campaign.Tally;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The results of one campaign. A suite has one for each combination; a hunt or test has only one.
///
/// @param position its place among all parts, from 1
public record Part(int position, Label label, Goal goal, Scope scope, Tally tally) {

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
    return new Part(position, label, goal, scope, other);
  }

  /// Returns the verdict in a word or two.
  public String outcome() {
    if (tally.equals(Tally.EMPTY)) {
      return "not run";
    }
    return switch (verdict().status()) {
      case VALID -> goal.expectsViolation() ? "found" : "passed";
      case INVALID -> "violation";
      case VACUOUS, UNKNOWN, INCONCLUSIVE ->
          goal.expectsViolation() && !goal.isFoundIn(tally) ? "not found" : "no verdict";
    };
  }
}
