package jdk.internal.sim;

import dev.labrys.simulator.os.Clock;
import dev.labrys.simulator.os.file.Inode;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// The entry points of rewritten code. The JVM calls them while it boots.
public final class Calls {
  /// The initialized [Statics] of the running process, by the number of their class.
  public static Object[] statics;

  static final String NOT_SUPPORTED = ", which the simulation does not support";

  static Task current;

  /// The real thread that runs all tasks, if a debugger may attach. The JDWP agent aborts in a
  /// thread that the JVM has not started, so only rewritten code then sees the simulated threads.
  static Thread debuggedThread;

  /// The backward jumps that the running thread may still make before it must let time pass.
  static int fuel;

  private Calls() {}

  /// Returns whether the caller is a simulated thread.
  public static boolean isSimulated() {
    Task task = current;
    return task != null
        && (Thread.currentThread() == task.thread || Thread.currentThread() == debuggedThread);
  }

  /// Returns the thread that the program takes for its own.
  public static Thread currentThread() {
    return isSimulated() ? current.thread : Thread.currentThread();
  }

  /// Like [#isSimulated], but false within the initializer of a JDK class. That runs once per JVM,
  /// and so must not affect the run in which it happens to be needed.
  public static boolean isRepeatable() {
    return isSimulated() && current.canYield();
  }

  /// Precedes the places in the program at which threads race.
  public static void mayPreempt() {
    if (isSimulated() && !current.isLogging) {
      current.machine.scheduler.mayPreempt(current);
    }
  }

  /// Surrounds debug logging, in which a thread is not preempted. The log level then leaves the
  /// schedule unchanged, unless logging has to wait for another thread.
  public static void setLogging(boolean isLogging) {
    if (isSimulated()) {
      current.isLogging = isLogging;
    }
  }

  /// Precedes each backward jump in the program.
  public static void loop() {
    if (--fuel < 0 && isSimulated()) {
      current.spin();
    }
  }

  /// Replaces the method of the SDK's class `Bugs`, which can't reach the host.
  public static boolean isFixed(String bug) {
    return Machine.current().hardware.isFixed(bug);
  }

  /// Like [#isFixed]. It evaluates the condition without changing the schedule.
  public static boolean probe(String bug, BooleanSupplier isFaulty) {
    boolean wasLogging = current.isLogging;
    int fuelBefore = fuel;
    setLogging(true);
    boolean holds = isFaulty.getAsBoolean();
    setLogging(wasLogging);
    fuel = fuelBefore;
    return Machine.current().hardware.probe(bug, holds);
  }

  /// Like [#isFixed].
  public static boolean hasUnsyncedWrites(String file) {
    return Machine.current().volume.find(file).filter(Inode::hasUnsyncedWrites).isPresent();
  }

  /// Replaces the method of the SDK's class `RanBlocks`. Probes and debug messages are not
  /// reported.
  public static void enterBlock(String name) {
    if (isSimulated() && !current.isLogging) {
      current.machine.hardware.ran(name);
    }
  }

  public static void enter(Object lock) {
    if (isSimulated()) {
      current.machine.monitors.enter(current, Objects.requireNonNull(lock));
    }
  }

  public static void exit(Object lock) {
    if (isSimulated()) {
      current.machine.monitors.exit(current, lock);
    }
  }

  public static void wait(Object lock) throws InterruptedException {
    wait(lock, 0, 0);
  }

  public static void wait(Object lock, long millis) throws InterruptedException {
    wait(lock, millis, 0);
  }

  public static void wait(Object lock, long millis, int nanos) throws InterruptedException {
    if (millis < 0 || nanos < 0 || nanos > 999_999) {
      throw new IllegalArgumentException("timeout value is out of range");
    }
    if (!isSimulated()) {
      // A real thread of the JDK polls, since a spurious wakeup is always allowed.
      Thread.sleep(10);
      return;
    }
    long timeout = Math.min(TimeUnit.MILLISECONDS.toNanos(millis), Clock.NEVER) + nanos;
    current.machine.monitors.await(current, lock, timeout == 0 ? Clock.NEVER : timeout);
  }

  public static void notify(Object lock) {
    if (isSimulated()) {
      current.machine.monitors.signal(current, lock, false);
    }
  }

  public static void notifyAll(Object lock) {
    if (isSimulated()) {
      current.machine.monitors.signal(current, lock, true);
    }
  }

  /// Ends the run without a verdict if a simulated thread needs something that is not simulated.
  public static void unsupported(String feature) {
    if (isSimulated()) {
      throw current.abort("uses " + feature + NOT_SUPPORTED);
    }
  }
}
