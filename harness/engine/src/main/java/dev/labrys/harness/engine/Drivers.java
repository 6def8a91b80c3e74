package dev.labrys.harness.engine;

import dev.labrys.cluster.Program;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.systemfile.Workspace;
import dev.labrys.harness.systemfile.artifacts.BuildMode;
import java.io.IOException;
import java.util.Map;

/// Provides the [Driver] of each cluster, and owns the builds and child processes that their runs
/// share. A command opens one, and closes it after its last run. This class is thread-safe.
public final class Drivers implements AutoCloseable {
  private final Workspace workspace;
  private final HostPool hosts = new HostPool();

  public Drivers() {
    this(new Workspace());
  }

  public Drivers(Workspace workspace) {
    this.workspace = workspace;
  }

  /// Returns separate drivers with other builds, which the caller must close.
  public Drivers with(BuildMode mode) {
    return new Drivers(new Workspace(mode));
  }

  /// See [Workspace#builds].
  public Map<String, String> builds() {
    return workspace.builds();
  }

  /// Returns the driver of a cluster, without building or starting anything.
  ///
  /// @throws InvalidInputException if its system does not support its deployment
  public Driver of(ClusterPlan plan) {
    plan.requireSupportedDeployment();
    return switch (plan.deployment()) {
      case SIMULATION -> new SimulationDriver(plan, workspace);
      case PROCESSES ->
          plan.hosts().isEmpty()
              ? new ProcessDriver(plan, workspace)
              : new HostsDriver(plan, workspace, hosts);
      case CONTAINERS ->
          plan.tested()
              .compose()
              .<Driver>map(spec -> new ComposeDriver(plan, spec, workspace))
              .orElseGet(() -> new ContainerDriver(plan, workspace));
      case RUNNING -> running(plan);
    };
  }

  /// Returns the program of a plan's real nodes. The caller must close it, if it can be closed.
  public Program program(ClusterPlan plan) {
    return workspace.program(plan.tested(), plan.systemSettings());
  }

  /// Returns the driver of a plan with a cluster file.
  public ExistingClusterDriver running(ClusterPlan plan) {
    return new ExistingClusterDriver(plan, plan.running().orElseThrow(), workspace);
  }

  @Override
  public void close() {
    workspace.close();
    try {
      hosts.close();
    } catch (IOException _) {
      // A host that can't be reached removes the copies by itself, when its lease expires.
    }
  }
}
