package dev.labrys.harness.suite;

import dev.labrys.harness.campaign.Goal;
import dev.labrys.harness.experiment.spec.Experiment;
import dev.labrys.harness.experiment.spec.Experiment.ClusterPlan;
import dev.labrys.harness.experiment.spec.ExperimentBuilder;
import dev.labrys.harness.results.Part;
import dev.labrys.harness.systemfile.Control;
import java.util.List;

/// One cell of a suite's matrix: a campaign on one cluster.
///
/// @param mixes what its runs do, in turns. There are several only if a violation is expected,
///   which any of them may find.
/// @param caveats what the suite leaves out for this system
public record Cell(
    Part.Label label, ClusterPlan cluster, Goal goal, List<Mix> mixes, List<String> caveats) {

  /// A workload, and faults in the syntax of `labrys run --faults`.
  public record Mix(String workload, String faults) {
    /// Stands for the runs of a hunt, which draws both.
    static final Mix HUNT = new Mix("any", "hunt");

    /// Returns the mix of a control experiment.
    public static Mix of(Control control, ClusterPlan cluster) {
      return new Mix(
          control.workload(),
          control.faults().isEmpty() ? cluster.defaultFaults() : control.faults());
    }

    /// Returns a builder of runs with a light load, and those faults that the cluster supports.
    public ExperimentBuilder on(ClusterPlan cluster) {
      return Experiment.builder(cluster)
          .name(workload + "-" + faults.replaceAll("[:=,].*", ""))
          .workload(workload)
          .lightLoad()
          .faults("auto:" + faults);
    }
  }
}
