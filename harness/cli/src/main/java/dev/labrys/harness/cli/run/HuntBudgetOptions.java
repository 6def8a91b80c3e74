package dev.labrys.harness.cli.run;

import dev.labrys.harness.api.HuntBudget;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.CountArgument;
import dev.labrys.harness.cli.terminal.DurationArgument;
import dev.labrys.harness.cli.terminal.ShardArgument;
import dev.labrys.harness.engine.spec.DefaultBudget;
import dev.labrys.harness.search.campaign.Shard;
import dev.labrys.history.Seed;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that say which runs of a hunt are performed, and for how long.
final class HuntBudgetOptions {

  private static final long MAX_RUN_NUMBER = 1_000_000_000;

  @Option(
      names = {"-t", "--time"},
      paramLabel = "TIME",
      converter = DurationArgument.class,
      description =
          "Time limit for the runs and for shrinking. Builds, hints and the replays that recognize"
              + " known bugs may exceed it. A run that is cut short counts only if it found a"
              + " violation. Default: none with --runs; otherwise "
              + DefaultBudget.SIMULATED_MINUTES
              + "m in simulation, and "
              + DefaultBudget.REAL_MINUTES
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

  HuntBudget budget() {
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
    return new HuntBudget(
        Optional.ofNullable(limit),
        only == null ? Optional.ofNullable(runs) : Optional.of(1L),
        only == null ? 1 : only,
        seed == null ? Seed.random().number() : seed,
        Optional.ofNullable(shard));
  }
}
