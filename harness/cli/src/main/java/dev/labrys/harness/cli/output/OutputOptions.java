package dev.labrys.harness.cli.output;

import dev.labrys.history.Seed;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The seed and output options of `labrys run`.
public final class OutputOptions {
  @Option(
      names = {"-s", "--seed"},
      paramLabel = "SEED",
      description = "Seed for all random choices. Default: a random seed, which is printed.")
  private @Nullable Long seed;

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      description = "Directory in which to save runs. Default: ${DEFAULT-VALUE}.")
  private String out = "runs";

  @Option(
      names = "--keep-data",
      hidden = true,
      description = "Keep the nodes' data directories. By default, only their logs are kept.")
  private boolean keep;

  @Option(names = "--fail-fast", description = "Stop at the first violation.")
  private boolean failFast;

  @Option(
      names = "--list",
      description = "List the workloads, settings and possible faults instead of running.")
  private boolean list;

  /// Returns the given seed, or a new one.
  public long seed() {
    return seed == null ? Seed.random().number() : seed;
  }

  public String out() {
    return out;
  }

  public boolean keepsData() {
    return keep;
  }

  public boolean endsAtViolation() {
    return failFast;
  }

  public boolean isList() {
    return list;
  }
}
