package dev.labrys.workload.lease;

import dev.labrys.checker.run.review.Check;
import dev.labrys.workload.Generator;
import dev.labrys.workload.Workload;
import dev.labrys.workload.WorkloadOptions;
import java.util.Map;

/// Tests that leases end neither early nor late.
public final class LeaseWorkload implements Workload {
  @Override
  public String name() {
    return "lease";
  }

  @Override
  public String summary() {
    return "attaches keys to leases, which are renewed, revoked or left to expire";
  }

  @Override
  public Generator generator(WorkloadOptions options) {
    return new LeaseLoad(this, Map.of(), 0);
  }

  @Override
  public Check check() {
    return LeaseCheck::check;
  }
}
