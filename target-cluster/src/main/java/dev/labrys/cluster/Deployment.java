package dev.labrys.cluster;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.history.record.Guarantee;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The ways to deploy a cluster.
public enum Deployment {
  /// Local processes.
  PROCESSES,
  /// Docker containers.
  CONTAINERS,
  /// A single-threaded simulation in virtual time.
  SIMULATION,
  /// An existing cluster that Labrys did not start.
  RUNNING;

  public List<Guarantee> guarantees() {
    return this == SIMULATION ? List.of(Guarantee.values()) : List.of();
  }

  public boolean has(Guarantee guarantee) {
    return guarantees().contains(guarantee);
  }

  /// Parses the name of a deployment whose nodes Labrys starts.
  ///
  /// @throws InvalidInputException if there is none with that name
  public static Deployment parse(String name) {
    return Stream.of(PROCESSES, CONTAINERS, SIMULATION)
        .filter(deployment -> deployment.toString().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(() ->
            new InvalidInputException(
                "'%s' is not one of processes, containers, simulation".formatted(name)));
  }

  /// Returns the name used in options, such as `processes`.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
