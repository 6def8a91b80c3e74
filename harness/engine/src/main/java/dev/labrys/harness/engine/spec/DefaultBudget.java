package dev.labrys.harness.engine.spec;

import dev.labrys.cluster.Deployment;
import java.time.Duration;

/// How much testing a deployment gets by default.
///
/// @param huntTime the length of a hunt
/// @param cleanupTime the maximum time to reserve for stopping the last runs
/// @param fixSeeds the number of new seeds with which a fix is tested

public record DefaultBudget(Duration huntTime, Duration cleanupTime, int fixSeeds) {
  public static final int SIMULATED_MINUTES = 1;
  public static final int REAL_MINUTES = 5;
  public static final int SIMULATED_SEEDS = 50;
  public static final int REAL_SEEDS = 3;

  public static DefaultBudget of(Deployment deployment) {
    return switch (deployment) {
      case SIMULATION ->
          new DefaultBudget(Duration.ofMinutes(SIMULATED_MINUTES), Duration.ZERO, SIMULATED_SEEDS);
      case PROCESSES, CONTAINERS, RUNNING ->
          new DefaultBudget(Duration.ofMinutes(REAL_MINUTES), Duration.ofSeconds(10), REAL_SEEDS);
    };
  }
}
