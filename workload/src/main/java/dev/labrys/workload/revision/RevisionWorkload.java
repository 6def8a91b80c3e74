package dev.labrys.workload.revision;

import dev.labrys.checker.run.review.Check;
import dev.labrys.cluster.Action;
import dev.labrys.workload.Generator;
import dev.labrys.workload.Workload;
import dev.labrys.workload.WorkloadOptions;

/// Tests the revisions of a multi-version store.
public final class RevisionWorkload implements Workload {
  @Override
  public String name() {
    return "revision";
  }

  @Override
  public String summary() {
    return "conditional transactions, reads of past revisions, and compactions";
  }

  @Override
  public Generator generator(WorkloadOptions options) {
    return RevisionLoad.of(this, true, options);
  }

  @Override
  public Check check() {
    return RevisionCheck::check;
  }

  @Override
  public boolean affectsOthers(Action action) {
    return action.function().equals(RevisionLoad.COMPACT);
  }
}
