package dev.labrys.harness.search.campaign;

import dev.labrys.cluster.Settings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.plan.Plan;
import java.util.List;
import java.util.stream.IntStream;

/// Decides how far the cluster of a run may shrink.
record ClusterReductions(Experiment run) {
  /// Returns the smaller numbers of nodes that the user and the system allow, the largest first.
  List<Integer> smallerSizes() {
    List<Integer> declared = run.cluster().tested().clusterSizes();
    Plan plan = run.nemesis().plan();
    // With fewer nodes, those that are lost could be half of the remaining voters.
    boolean needsAllNodes =
        !plan.ending().permanent().isEmpty()
            && plan.faults().stream().anyMatch(Fault::changesMembers);
    return run.huntContext().isSizePinned() || needsAllNodes
        ? List.of()
        : IntStream.range(1, run.cluster().nodes())
            .boxed()
            .filter(size -> declared.isEmpty() || declared.contains(size))
            .toList()
            .reversed();
  }

  /// Returns whether `setting` may be removed, which requires that a hunt has drawn it. Settings
  /// that all hunts use, such as short timeouts, are kept. So are those that the system needs to
  /// tolerate the faults of the run.
  boolean isRemovable(String setting, Settings rest) {
    ClusterPlan cluster = run.cluster();
    return run.huntContext().drawnSettings().contains(setting)
        && cluster.tested().variedSettings(cluster.deployment(), Settings.NONE).stream()
            .noneMatch(varied -> varied.values().size() == 1 && varied.name().equals(setting))
        && keepsTolerances(cluster, rest);
  }

  private static boolean keepsTolerances(ClusterPlan cluster, Settings settings) {
    try {
      return cluster.with(cluster.nodes(), settings).tolerances().containsAll(cluster.tolerances());
    } catch (InvalidInputException _) {
      // Another setting depends on the removed one.
      return false;
    }
  }
}
