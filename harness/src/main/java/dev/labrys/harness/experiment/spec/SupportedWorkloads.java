package dev.labrys.harness.experiment.spec;

import dev.labrys.cluster.Operations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.workload.Workload;
import dev.labrys.workload.WorkloadPlan;
import dev.labrys.workload.Workloads;
import java.util.List;

/// The workloads that a cluster can run.
///
/// @param all the workloads that exist, including the user's own
public record SupportedWorkloads(String system, Operations operations, Workloads all) {
  /// Returns the workloads of `cluster`, without building or starting it.
  public static SupportedWorkloads of(ClusterPlan cluster) {
    return new SupportedWorkloads(
        cluster.system(),
        cluster.operations(),
        Workloads.BUILT_IN.plus(cluster.userCode().workloads()));
  }

  public List<String> names() {
    return all.runningOn(operations).names();
  }

  /// Returns the workloads that test one of the system's own models.
  public List<String> own() {
    return all.runningOn(new Operations(false, operations.models())).members().stream()
        .map(Workload::name)
        .toList();
  }

  /// Returns whether the cluster can run a workload, such as `queue:keys=2`.
  public boolean contains(String workload) {
    return names().contains(Workloads.nameIn(workload));
  }

  /// Returns a workload. `mixed` combines only those that the cluster can run.
  ///
  /// @throws InvalidInputException if there is no such workload, or the cluster can't run it
  public WorkloadPlan require(String workload) {
    if (!contains(workload)) {
      String name = all.named(workload).name();
      throw new InvalidInputException(
          Workloads.BUILT_IN.names().contains(name)
              ? "this cluster of %s lacks the operations of the workload '%s'; use one of: %s"
                  .formatted(system, workload, String.join(", ", names()))
              : "clients can't perform the workload '%s' on %s: list it under 'operations' in the system file, add a ClientFactory, or give it an emulation for a key/value store"
                  .formatted(name, system));
    }
    return all.runningOn(operations).named(workload);
  }
}
