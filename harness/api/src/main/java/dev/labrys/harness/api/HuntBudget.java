package dev.labrys.harness.api;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.cluster.Deployment;
import dev.labrys.harness.engine.spec.DefaultBudget;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.search.campaign.Deadline;
import dev.labrys.harness.search.campaign.PlannedRun;
import dev.labrys.harness.search.campaign.Shard;
import dev.labrys.harness.search.hunt.Hunt;
import dev.labrys.harness.search.scenario.ScenarioSwarm;
import dev.labrys.history.Seed;
import dev.labrys.history.record.Guarantee;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Which runs of a hunt are performed, and for how long.
///
/// @param limit the time for the runs and for shrinking; without it and `runs`, a default applies
/// @param runs the number of runs, in all shards together
/// @param firstRun the number of the first run, from 1
public record HuntBudget(
    Optional<Duration> limit,
    Optional<Long> runs,
    long firstRun,
    long seed,
    Optional<Shard> shard) {
  /// Shrinking takes at most one of this many parts of a hunt on servers.
  private static final int PARTS = 5;

  private static final long MAX_SHRINKING_RUNS = 1_000;

  Stream<PlannedRun> select(ScenarioSwarm swarm) {
    Shard part = shard.orElse(Shard.WHOLE);
    return PlannedRun.drawnFrom(swarm, new Seed(seed))
        .skip(firstRun - 1)
        .limit(runs.orElse(Long.MAX_VALUE))
        .filter(run -> part.contains(run.id().number()));
  }

  /// Starts the clock. The deadline leaves time to stop the last runs.
  Deadline start(Deployment deployment, Deadline stop) {
    Duration cleanup = DefaultBudget.of(deployment).cleanupTime();
    return time(deployment)
        .map(all -> stop.within(all.minus(Collections.min(List.of(all.dividedBy(10), cleanup)))))
        .orElse(stop);
  }

  /// Returns the budget for shrinking, which is the same in every shard.
  ///
  /// @param isLibrary whether runs are so fast that shrinking can be allowed to finish
  Hunt.Shrinking shrinking(Deployment deployment, boolean isLibrary) {
    if (!deployment.has(Guarantee.REPEATABLE)) {
      // Real runs are slow, so a finding is only repeated without faults.
      return new Hunt.Shrinking(time(deployment).map(all -> all.dividedBy(PARTS)), 0);
    }
    if (isLibrary) {
      return new Hunt.Shrinking(
          time(deployment).map(all -> all.dividedBy(2)),
          time(deployment).isPresent() ? Long.MAX_VALUE : MAX_SHRINKING_RUNS);
    }
    return new Hunt.Shrinking(
        time(deployment).map(all -> all.dividedBy(PARTS)),
        runs.map(count -> Math.min(count / 2, MAX_SHRINKING_RUNS)).orElse(Long.MAX_VALUE));
  }

  private Optional<Duration> time(Deployment deployment) {
    return limit.isEmpty() && runs.isEmpty()
        ? Optional.of(DefaultBudget.of(deployment).huntTime())
        : limit;
  }

  String describe(Deployment deployment) {
    String length =
        time(deployment)
            .map(all -> Seconds.format(all.toNanos(), 1))
            .orElseGet(() -> CheckResult.count(runs.orElseThrow(), "run"));
    return "%s, seed %d%s".formatted(length, seed, shard.map(part -> ", shard " + part).orElse(""));
  }
}
