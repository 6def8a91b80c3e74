package dev.labrys.workload.revision;

import dev.labrys.checker.run.review.Check;
import dev.labrys.cluster.Action;
import dev.labrys.workload.Generator;
import dev.labrys.workload.Workload;
import dev.labrys.workload.WorkloadOptions;
import java.util.Map;

/// Tests the watches of a multi-version store.
public final class WatchWorkload implements Workload {
  @Override
  public String name() {
    return "watch";
  }

  @Override
  public String summary() {
    return "long-lived, resumed and slow watches of keys that are changed and compacted";
  }

  @Override
  public Generator generator(WorkloadOptions options) {
    return new WatchLoad(RevisionLoad.of(this, false, options), Map.of(), 0);
  }

  @Override
  public Check check() {
    return WatchCheck::check;
  }

  @Override
  public boolean affectsOthers(Action action) {
    return action.function().equals(RevisionLoad.COMPACT);
  }
}
