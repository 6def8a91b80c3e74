package dev.labrys.harness.search.campaign;

import java.util.Comparator;

/// The place of a run in its campaign.
///
/// @param number its position, from 1
/// @param group the name under which it is counted, such as that of its scenario
/// @param isProbe whether it only looks for one earlier violation, as a shrunk plan does. Such a
///   run can fail a campaign, but is too narrow to count toward a pass.
public record RunId(long number, String group, boolean isProbe) {
  static final Comparator<RunId> ORDER =
      Comparator.comparingLong(RunId::number).thenComparing(RunId::group);

  @Override
  public String toString() {
    return "run %d (%s)".formatted(number, group);
  }
}
