package dev.labrys.harness.experiment.spec;

import dev.labrys.cluster.Operations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.workload.Workload;
import dev.labrys.workload.Workloads;
import java.util.List;

/// The workloads that a cluster can run.
public record SupportedWorkloads(String system, Operations operations) {
  /// Returns the workloads of `cluster`, without building or starting anything.
  public static SupportedWorkloads of(Experiment.ClusterPlan cluster) {
    return new SupportedWorkloads(cluster.system(), cluster.operations());
  }

  public List<String> names() {
    return Workloads.names(operations);
  }

  /// Returns the workloads that test one of the system's own models.
  public List<String> own() {
    return Workloads.names(new Operations(false, operations.models())).stream()
        .filter(name -> !name.equals(Workloads.DEFAULT))
        .toList();
  }

  /// Returns whether the cluster can run a workload, such as `queue:keys=2`.
  ///
  /// @throws InvalidInputException if there is no such workload
  public boolean contains(String workload) {
    return names().contains(Workloads.named(workload).name());
  }

  /// Returns a workload. `mixed` combines only those that the cluster can run.
  ///
  /// @throws InvalidInputException if there is no such workload, or the cluster can't run it
  public Workload require(String workload) {
    if (!contains(workload)) {
      throw new InvalidInputException(
          "this cluster of %s lacks the operations of the workload '%s'; use one of: %s"
              .formatted(system, workload, String.join(", ", names())));
    }
    return Workloads.named(workload, names());
  }
}
