package dev.labrys.cli.output;

import dev.labrys.history.Seed;
import java.util.Optional;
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
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the run, used in its directory name. Default: the workload name.")
  private @Nullable String name;

  @Option(
      names = {"-o", "--out"},
      paramLabel = "DIR",
      description = "Directory in which to save runs. Default: runs.")
  private String out = "runs";

  @Option(
      names = "--keep",
      description = "Keep the nodes' data directories. By default, only their logs are kept.")
  private boolean keep;

  @Option(names = "--fail-fast", description = "Stop at the first violation.")
  private boolean failFast;

  @Option(
      names = {"-q", "--quiet"},
      description = "Print errors only. The exit code reports the verdict.")
  private boolean quiet;

  @Option(names = "--json", description = "Print the contents of results.json instead of text.")
  private boolean json;

  @Option(
      names = "--list",
      description = "List the workloads, the faults and the options of labrys-raft, then exit.")
  private boolean list;

  /// Returns the given seed, or a new one.
  public long seed() {
    return seed == null ? Seed.random().number() : seed;
  }

  /// Returns the name of the run, if one was specified.
  public Optional<String> name() {
    return Optional.ofNullable(name);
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

  public boolean isQuiet() {
    return quiet || json;
  }

  public boolean isJson() {
    return json;
  }

  public boolean isList() {
    return list;
  }
}
