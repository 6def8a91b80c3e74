package dev.labrys.harness.engine;

import dev.labrys.cluster.Capabilities;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.simulator.api.SimulatedSystem;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Runs the nodes of one cluster in its deployment. [Drivers] provides it.

public sealed interface Driver permits RealDriver, SimulationDriver {
  /// Checks that the cluster can run on this machine, without building or starting it.
  ///
  /// @throws dev.labrys.cluster.config.InvalidInputException if the settings are invalid
  /// @throws dev.labrys.cluster.SystemMissingException if the system is not installed
  void check();

  /// Predicts the capabilities of the cluster. The started cluster may have fewer, for example if a
  /// node ignores a request or a proxy is missing.
  ///
  /// @throws IOException if the system can't be built, or no container engine is available
  Capabilities capabilities() throws IOException;

  /// Returns the version of the system, if it is known without starting it.
  Optional<String> version();

  /// Returns how many runs a machine can perform at once.
  int parallelRuns(int processors);

  /// Returns whether a seed always produces the same run. This may build the system.
  default boolean isDeterministic() throws IOException {
    return false;
  }

  /// Returns the nodes, if they run in the simulator.
  default Optional<SimulatedSystem> simulated() {
    return Optional.empty();
  }

  /// Performs and judges a run on this cluster in memory; empty if it needs a [Run] with a folder.
  ///
  /// @throws java.util.concurrent.CancellationException as soon as `isCanceled` holds
  default Optional<RunResult> inMemory(Experiment experiment, BooleanSupplier isCanceled)
      throws IOException {
    return Optional.empty();
  }
}
