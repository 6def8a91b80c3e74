package dev.labrys.harness.cli.run;

import dev.labrys.cluster.Client;
import dev.labrys.cluster.config.Tuning;
import dev.labrys.harness.cli.terminal.CountArgument;
import dev.labrys.harness.experiment.spec.ExperimentBuilder;
import dev.labrys.harness.systemfile.SystemUnderTest;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The workload options of `labrys run`.
final class LoadOptions {

  @Option(
      names = {"-w", "--workload"},
      paramLabel = "NAME",
      description =
          "What the clients do; see --list. Default: "
              + SystemUnderTest.DEFAULT_WORKLOAD
              + ", unless the system has its own.")
  private @Nullable String workload;

  @Option(
      names = {"-t", "--time"},
      paramLabel = "TIME",
      description =
          "Minimum duration of the workload, such as 30s or 5m. Default: "
              + ExperimentBuilder.DEFAULT_TIME_SECONDS
              + "s, or as long as the faults need.")
  private @Nullable Duration time;

  @Option(
      names = {"-r", "--rate"},
      paramLabel = "N",
      converter = CountArgument.class,
      description =
          "Maximum operations per second across all clients, or 0 for no limit. Default: "
              + ExperimentBuilder.DEFAULT_RATE
              + "; for"
              + " simulated servers, "
              + ExperimentBuilder.SIMULATED_SERVER_RATE
              + "; for a running cluster, max-rate from the cluster file.")
  private @Nullable Long rate;

  @Option(
      names = {"-c", "--clients"},
      paramLabel = "N",
      description =
          "Number of concurrent clients. Default: "
              + ExperimentBuilder.DEFAULT_CLIENTS
              + "; for a running cluster, max-clients from"
              + " the cluster file.")
  private @Nullable Integer clients;

  @Option(
      names = "--route",
      hidden = true,
      paramLabel = "TARGET",
      description =
          "Where clients send requests: 'leader', or 'own-node' to assign each client a"
              + " node that it uses whenever possible. Default: own-node.")
  private Client.@Nullable Routing routing;

  @Option(
      names = "--client-timeout",
      paramLabel = "TIME",
      description =
          "Time to wait for a response, after which the outcome is unknown. It grows up to 40%% of"
              + " --recovery if a server is slower. In simulation, each attempt also ends after 1s."
              + " Default: "
              + ExperimentBuilder.DEFAULT_TIMEOUT_SECONDS
              + "s.")
  private @Nullable Duration timeout;

  /// Sets the options that the user specified.
  void applyTo(ExperimentBuilder builder) {
    Optional.ofNullable(workload).ifPresent(builder::workload);
    Optional.ofNullable(time).ifPresent(builder::time);

    Optional.ofNullable(routing).ifPresent(builder::routing);
    builder.tuned(tuning());
  }

  Tuning tuning() {
    return new Tuning(
        Optional.empty(),
        Optional.ofNullable(timeout),
        Optional.ofNullable(rate),
        Optional.ofNullable(clients));
  }

  boolean hasTime() {
    return time != null;
  }
}
