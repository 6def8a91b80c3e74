package dev.labrys.harness.engine;

import dev.labrys.checker.run.review.LinearizableModelCheck;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.workload.WorkloadPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The memory and the disk space that a run needs if its cluster keeps up with the load. A long run
/// should not find out at its end that it lacks them.
record CapacityEstimate(long operations, long heapBytes, long diskBytes) {
  /// The rate that is assumed for a load without a limit.
  private static final int UNLIMITED_RATE = 5_000;

  // For each operation. Linearizability is checked in batches, but other checks hold all
  // operations.
  private static final int HEAP_BYTES_IN_BATCHES = 120;
  private static final int HEAP_BYTES_AT_ONCE = 600;
  private static final int DISK_BYTES = 500;

  static CapacityEstimate of(Experiment experiment, WorkloadPlan workload) {
    Experiment.Load load = experiment.load();
    long operations =
        Math.round((load.rate() == 0 ? UNLIMITED_RATE : load.rate()) * load.time().toSeconds());
    boolean isBatched =
        workload.checks().values().stream().allMatch(LinearizableModelCheck.class::isInstance);
    boolean areNodesLocal =
        experiment.cluster().running().isEmpty() && experiment.cluster().hosts().isEmpty();
    // Each node has the preload in its log and in its state.
    long nodeBytes = areNodesLocal ? 2 * load.preload() * experiment.cluster().nodes() : 0;
    return new CapacityEstimate(
        operations,
        operations * (isBatched ? HEAP_BYTES_IN_BATCHES : HEAP_BYTES_AT_ONCE),
        operations * DISK_BYTES + nodeBytes);
  }

  /// Returns a warning about the resources that may not suffice.
  Optional<String> shortage(long maxHeapBytes, long freeDiskBytes) {
    List<String> warnings = new ArrayList<>();
    if (heapBytes > maxHeapBytes) {
      warnings.add(
          "checking up to %,d operations may take %,d MiB of heap, but the limit is %,d MiB: lower --rate or --time, or set JAVA_TOOL_OPTIONS=-Xmx%dm"
              .formatted(
                  operations, heapBytes >> 20, maxHeapBytes >> 20, (heapBytes * 5 / 4) >> 20));
    }
    if (diskBytes > freeDiskBytes) {
      warnings.add(
          "this run may write %,d MiB, but its disk has only %,d MiB free: make it smaller, or choose another directory with --out"
              .formatted(diskBytes >> 20, freeDiskBytes >> 20));
    }
    return warnings.stream().reduce((first, second) -> first + "; " + second);
  }
}
