package dev.labrys.harness.engine.host;

/// The likely cause of a stall.
public enum StallCause {
  /// The collector of this JVM stopped its threads.
  GARBAGE_COLLECTION("garbage collection"),
  /// The cgroup's CPU quota was exhausted.
  THROTTLED("throttled by the cgroup"),
  /// The hypervisor ran other virtual machines.
  STOLEN("CPU time stolen by the hypervisor"),
  /// The wall clock advanced while the monotonic one did not, or was set.
  CLOCK_JUMPED("the machine was suspended, or its clock was set"),
  /// Other programs needed the processors.
  PRESSURE("CPU contention"),
  /// The runner's client threads were late for another reason.
  RUNNER("the runner did not keep up"),
  /// The proxies between the nodes forwarded data late.
  PROXIES("the proxies did not keep up"),
  /// A small write to the disk took too long.
  DISK("the disk was busy"),
  UNKNOWN("cause unknown");

  private final String meaning;

  StallCause(String meaning) {
    this.meaning = meaning;
  }

  /// Returns a description for reports.
  public String meaning() {
    return meaning;
  }
}
