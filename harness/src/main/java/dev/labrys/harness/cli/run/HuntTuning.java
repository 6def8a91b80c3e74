package dev.labrys.harness.cli.run;

import dev.labrys.cluster.config.Tuning;
import dev.labrys.harness.cli.terminal.CountArgument;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `labrys hunt` that replace values which it would draw.
final class HuntTuning {
  @Option(
      names = "--recovery",
      paramLabel = "TIME",
      description = "The bound within which a healthy majority must make progress.")
  private @Nullable Duration recovery;

  @Option(
      names = "--client-timeout",
      paramLabel = "TIME",
      description = "Time to wait for a response.")
  private @Nullable Duration timeout;

  @Option(
      names = "--rate",
      paramLabel = "N",
      converter = CountArgument.class,
      description = "Operations per second across all clients.")
  private @Nullable Long rate;

  @Option(names = "--clients", paramLabel = "N", description = "Number of concurrent clients.")
  private @Nullable Integer clients;

  Tuning tuning() {
    return new Tuning(
        Optional.ofNullable(recovery),
        Optional.ofNullable(timeout),
        Optional.ofNullable(rate),
        Optional.ofNullable(clients));
  }
}
