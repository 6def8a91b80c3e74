package dev.labrys.harness.engine.spec;

import dev.labrys.checker.isolation.Level;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.workload.Workload;
import dev.labrys.workload.WorkloadPlan;
import dev.labrys.workload.Workloads;
import java.util.List;
import java.util.Optional;

/// The workloads that a cluster can run.
///
/// @param all the workloads that exist, including the user's own
/// @param level what the system promises; empty for linearizability
public record SupportedWorkloads(
    String system, SupportedOperations operations, Workloads all, Optional<Level> level) {
  /// Returns the workloads of `cluster`, without building or starting it.
  public static SupportedWorkloads of(ClusterPlan cluster) {
    return new SupportedWorkloads(
        cluster.system(),
        cluster.operations(),
        Workloads.BUILT_IN.plus(cluster.userCode().workloads()),
        cluster.tested().level(cluster.settings()));
  }

  public List<String> names() {
    return runningOn(operations).names();
  }

  private Workloads runningOn(SupportedOperations offered) {
    return level.map(all.runningOn(offered)::checkableAt).orElseGet(() -> all.runningOn(offered));
  }

  /// Returns the workloads that test one of the system's own models.
  public List<String> own() {
    return runningOn(new SupportedOperations(false, operations.models())).members().stream()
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
      if (all.runningOn(operations).names().contains(name)) {
        throw new InvalidInputException(
            "the workload '%s' can't be checked at the level %s, which %s promises; use one of: %s%s"
                .formatted(
                    name,
                    level.orElseThrow(),
                    system,
                    String.join(", ", names()),
                    Workloads.BUILT_IN.names().contains(name) ? "" : ", or implement checkAt"));
      }
      throw new InvalidInputException(
          Workloads.BUILT_IN.names().contains(name)
              ? "this cluster of %s lacks the operations of the workload '%s'; use one of: %s"
                  .formatted(system, workload, String.join(", ", names()))
              : "clients can't perform the workload '%s' on %s: list it under 'operations' in the system file, add a ClientFactory, or give it an emulation for a key/value store"
                  .formatted(name, system));
    }
    return runningOn(operations).named(workload).at(level);
  }
}
