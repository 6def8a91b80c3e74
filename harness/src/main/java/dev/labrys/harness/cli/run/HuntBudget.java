package dev.labrys.harness.cli.run;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.cluster.Deployment;
import dev.labrys.harness.campaign.Deadline;
import dev.labrys.harness.campaign.PlannedRun;
import dev.labrys.harness.campaign.Shard;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.CountArgument;
import dev.labrys.harness.cli.terminal.DurationArgument;
import dev.labrys.harness.cli.terminal.ShardArgument;
import dev.labrys.harness.experiment.spec.RunBudget;
import dev.labrys.harness.hunt.Hunt;
import dev.labrys.harness.report.Seconds;
import dev.labrys.harness.scenario.Swarm;
import dev.labrys.history.Seed;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that say which runs of a hunt are performed, and for how long.
final class HuntBudget {

  /// Shrinking takes at most one of this many parts of a hunt on servers.
  private static final int PARTS = 5;

  private static final long MAX_SHRINKING_RUNS = 1_000;
  private static final long MAX_RUN_NUMBER = 1_000_000_000;

  @Option(
      names = {"-t", "--time"},
      paramLabel = "TIME",
      converter = DurationArgument.class,
      description =
          "Time limit for the runs and for shrinking. Builds, hints and the replays that recognize"
              + " known bugs may exceed it. A run that is cut short counts only if it found a"
              + " violation. Default: none with --runs; otherwise "
              + RunBudget.SIMULATED_MINUTES
              + "m in simulation, and "
              + RunBudget.REAL_MINUTES
              + "m on real clusters.")
  private @Nullable Duration limit;

  @Option(
      names = "--runs",
      paramLabel = "N",
      converter = CountArgument.class,
      description =
          "Stop after this many runs. With --seed and without --time, a simulated hunt then has the"
              + " same results at any --parallel.")
  private @Nullable Long runs;

  @Option(
      names = {"-s", "--seed"},
      paramLabel = "SEED",
      description =
          "Seed from which the seeds of all runs are derived. Default: a random seed, which is"
              + " printed.")
  private @Nullable Long seed;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      converter = ShardArgument.class,
      description =
          "Perform every Nth run, starting with run I, to split a hunt across N machines. Requires"
              + " --seed. See 'labrys merge'.")
  private @Nullable Shard shard;

  @Option(
      names = "--only",
      hidden = true,
      paramLabel = "N",
      converter = CountArgument.class,
      description =
          "Perform only run number N, to repeat a finding without its saved files. Requires the"
              + " --seed of that hunt.")
  private @Nullable Long only;

  private final long randomSeed = Seed.random().number();

  void validate() {
    if (seed == null && (shard != null || only != null)) {
      throw CommandFailure.usage("--shard and --only select runs of one hunt: specify its --seed");
    }
    if (only != null && (only < 1 || only > MAX_RUN_NUMBER || runs != null || shard != null)) {
      throw CommandFailure.usage(
          "--only takes the number of a run, from 1, and cannot be combined with --runs or"
              + " --shard");
    }
    if (shard != null && runs != null && runs < shard.count()) {
      throw CommandFailure.usage(
          "--runs is the total of all shards, and must be at least " + shard.count());
    }
  }

  long seed() {
    return seed == null ? randomSeed : seed;
  }

  Optional<Long> runs() {
    return only == null ? Optional.ofNullable(runs) : Optional.of(1L);
  }

  Optional<Shard> shard() {
    return Optional.ofNullable(shard);
  }

  Stream<PlannedRun> select(Swarm swarm) {
    Shard part = shard().orElse(Shard.WHOLE);
    return PlannedRun.drawnFrom(swarm, new Seed(seed()))
        .skip(only == null ? 0 : only - 1)
        .limit(runs().orElse(Long.MAX_VALUE))
        .filter(run -> part.contains(run.id().number()));
  }

  /// Starts the clock. The deadline leaves time to stop the last runs.
  Deadline start(Deployment deployment) {
    Duration cleanup = RunBudget.of(deployment).cleanupTime();
    return time(deployment)
        .map(all ->
            Deadline.none().within(all.minus(Collections.min(List.of(all.dividedBy(10), cleanup)))))
        .orElseGet(Deadline::none);
  }

  /// Returns the budget for shrinking, which is the same in every shard.
  ///
  /// @param isLibrary whether runs are so fast that shrinking can be allowed to finish
  Hunt.Shrinking shrinking(Deployment deployment, boolean isLibrary) {
    if (isLibrary) {
      return new Hunt.Shrinking(
          time(deployment).map(all -> all.dividedBy(2)),
          time(deployment).isPresent() ? Long.MAX_VALUE : MAX_SHRINKING_RUNS);
    }
    return new Hunt.Shrinking(
        time(deployment).map(all -> all.dividedBy(PARTS)),
        runs().map(count -> Math.min(count / 2, MAX_SHRINKING_RUNS)).orElse(Long.MAX_VALUE));
  }

  private Optional<Duration> time(Deployment deployment) {
    return limit == null && runs().isEmpty()
        ? Optional.of(RunBudget.of(deployment).huntTime())
        : Optional.ofNullable(limit);
  }

  String describe(Deployment deployment) {
    String length =
        time(deployment)
            .map(all -> Seconds.format(all.toNanos(), 1))
            .orElseGet(() -> CheckResult.count(runs().orElseThrow(), "run"));
    return "%s, seed %d%s".formatted(length, seed(), shard == null ? "" : ", shard " + shard);
  }
}
