package dev.labrys.harness.engine;

import dev.labrys.cluster.Capabilities;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.harness.systemfile.Workspace;
import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.server.ServerSystem;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Runs nodes in the simulator: in its own process, in an adapter's, or on the simulated operating
/// system.
public record SimulationDriver(ClusterPlan plan, Workspace workspace) implements Driver {
  @Override
  public void check() {
    SimulatedSystem _ = system();
  }

  @Override
  public Capabilities capabilities() throws IOException {
    return system() instanceof ServerSystem servers
        ? servers.capabilities()
        : SimCluster.capabilities(system().features());
  }

  @Override
  public Optional<String> version() {
    try {
      Optional<String> binaries =
          system() instanceof ServerSystem servers ? servers.version() : Optional.empty();
      return binaries.or(() -> workspace.version(plan.tested(), plan.settings()));
    } catch (IOException _) {
      // Any attempt to run it reports the reason.
      return Optional.empty();
    }
  }

  @Override
  public int parallelRuns(int processors) {
    return processors;
  }

  @Override
  public boolean isDeterministic() throws IOException {
    return !system().features().contains(Feature.INEXACT);
  }

  @Override
  public Optional<SimulatedSystem> simulated() {
    return Optional.of(system());
  }

  @Override
  public Optional<RunResult> inMemory(Experiment experiment, BooleanSupplier isCanceled)
      throws IOException {
    return Optional.of(
        SimulatedRun.observed(
            experiment,
            this,
            simulation -> simulation.observe(new SimulationCanceler(isCanceled))));
  }

  private SimulatedSystem system() {
    return workspace.simulated(plan.tested(), plan.systemSettings());
  }
}
