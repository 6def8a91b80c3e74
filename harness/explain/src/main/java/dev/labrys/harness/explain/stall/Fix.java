package dev.labrys.harness.explain.stall;

import dev.labrys.cluster.Settings;
import dev.labrys.nemesis.liveness.SleepStall;
import java.time.Duration;
import java.util.List;

/// A candidate fix for the sleep stall, as settings of labrys-raft.
///
/// @param stall the length of the stall that it is tried against
public record Fix(String title, Settings changes, Duration stall, String drawback) {

  /// The settings with which labrys-raft behaves like a solution to the MIT labs.
  public static final Settings LAB_SETTINGS =
      Settings.of("no-op=false", "reads=log", "pre-vote=false", "check-quorum=false");

  /// The fixes to compare.
  public static final List<Fix> ALL =
      List.of(
          new Fix(
              "no-op entry",
              Settings.of("no-op=true"),
              SleepStall.ORIGINAL_LENGTH,
              "not allowed in the labs, whose tests expect exact indexes"),
          new Fix(
              "PreVote + CheckQuorum",
              Settings.of("pre-vote=true", "check-quorum=true"),
              SleepStall.ORIGINAL_LENGTH,
              "only guards against partitioned nodes"),
          longerTimeout(SleepStall.ORIGINAL_LENGTH),
          longerTimeout(Duration.ofSeconds(5)));

  private static Fix longerTimeout(Duration stall) {
    return new Fix(
        "election timeout 2..4 s",
        Settings.of("election-min=2s", "election-max=4s"),
        stall,
        "failover takes longer");
  }

  /// Returns the settings of a lab with this fix.
  public Settings settings() {
    return LAB_SETTINGS.with(changes);
  }
}
