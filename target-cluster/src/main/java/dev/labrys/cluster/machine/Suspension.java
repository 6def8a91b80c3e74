package dev.labrys.cluster.machine;

import java.lang.foreign.ValueLayout;

/// Suspends processes within microseconds, which starting `kill` would not. Linux only.
public final class Suspension {
  private static final int SIGSTOP = 19;
  private static final CFunction KILL =
      CFunction.of("kill", ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);

  private Suspension() {}

  /// Links the system call, so that its first use is fast.
  public static void prepare() {
    long _ = KILL.attempt(Math.toIntExact(ProcessHandle.current().pid()), 0);
  }

  /// Suspends a process if it is alive and, if it leads a process group, all members of that group.
  public static void suspend(ProcessHandle process) {
    int pid = Math.toIntExact(process.pid());
    if (pid > 1 && process.isAlive() && KILL.attempt(-pid, SIGSTOP) < 0) {
      long _ = KILL.attempt(pid, SIGSTOP);
    }
  }
}
