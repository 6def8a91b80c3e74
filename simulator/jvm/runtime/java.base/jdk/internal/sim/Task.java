package jdk.internal.sim;

import dev.labrys.simulator.os.Clock;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.internal.ref.CleanerFactory;
import jdk.internal.vm.Continuation;
import jdk.internal.vm.ContinuationScope;
import jdk.internal.vm.annotation.ChangesCurrentThread;

/// A simulated thread: an ordinary `Thread` that never really starts, and a continuation. Unlike a
/// virtual thread, it can be an instance of a subclass.
public final class Task {
  private static final ContinuationScope SCOPE = new ContinuationScope("simulation");

  /// The field that the patch adds to `Thread`.
  private static final long FIELD = Memory.UNSAFE.objectFieldOffset(Thread.class, "simulatedTask");

  private static final int FUEL = 1_000_000;
  private static final long MIN_SPIN_NANOS = 16_000;
  private static final int MAX_SPIN_DOUBLINGS = 8;
  private static final int MAX_IDLE_WAKEUPS = 4;
  private static final long IDLE_TICK_NANOS = 20_000_000;
  private static final int MAX_FRAMES = 10;

  private static long switches;

  public final long id;
  final Thread thread;
  final Machine machine;

  /// The monitors that it has entered, with repetitions. A list would be noticeably slower.
  Object[] monitors = new Object[4];

  int monitorCount;

  /// The monitor on which it is blocked or waiting.
  Object monitor;

  /// The number of static initializers on its stack.
  int initializers;

  /// See [Calls#setLogging].
  boolean isLogging;

  /// Why it is suspended; null if it can run.
  Wait wait;

  /// The end of its wait, if that is timed.
  Clock.Alarm timeout;

  private final Runnable waker = this::wake;
  private Continuation continuation;
  private boolean hasEnded;
  private boolean hasPermit;
  private boolean isProbing;
  private int idleWakeups;
  private int spins;

  /// What a thread waits for.
  public enum Wait {
    MONITOR,
    NOTIFICATION,
    PERMIT,
    SLEEP,
    /// I/O, or the processor.
    KERNEL
  }

  Task(Thread thread, Machine machine) {
    this.thread = thread;
    this.machine = machine;
    this.id = machine.scheduler.nextThreadId();
    Memory.UNSAFE.putReference(thread, FIELD, this);
  }

  /// Starts the real threads that the JDK would otherwise start from a simulated one.
  public static void prepareJvm(boolean hasDebugger) {
    Calls.debuggedThread = hasDebugger ? Thread.currentThread() : null;
    new Continuation(SCOPE, () -> {}).run();
    CleanerFactory.cleaner();
  }

  /// Returns a counter by which a watchdog sees progress.
  public static long switches() {
    return switches;
  }

  public static Task current() {
    return Calls.current;
  }

  /// Returns the task of a thread, or null.
  public static Task find(Thread thread) {
    return (Task) Memory.UNSAFE.getReference(thread, FIELD);
  }

  public static Task of(Thread thread) {
    return find(thread) == null ? new Task(thread, Machine.current()) : find(thread);
  }

  public String name() {
    return thread.getName();
  }

  public void start() {
    if (state() != Thread.State.NEW) {
      throw new IllegalThreadStateException();
    }
    continuation =
        new Continuation(SCOPE, this::run) {
          @Override
          protected void onPinned(Pinned reason) {
            // The result of the yield tells the caller.
          }
        };
    machine.scheduler.tasks.add(this);
    machine.scheduler.makeRunnable(this);
  }

  private void run() {
    boolean hasFailed = false;
    try {
      thread.run();
    } catch (Throwable uncaught) {
      hasFailed = true;
      dispatch(uncaught);
    }
    machine.monitors.enter(this, thread);
    hasEnded = true;
    machine.monitors.signal(this, thread, true);
    machine.monitors.exit(this, thread);
    ThreadHooks.release(thread);
    machine.scheduler.tasks.remove(this);
    machine.ended(this, hasFailed);
  }

  private void dispatch(Throwable uncaught) {
    Stream.iterate(uncaught, Objects::nonNull, Throwable::getCause)
        .limit(MAX_FRAMES)
        .filter(error ->
            error instanceof UnsatisfiedLinkError
                || machine.refusals.stream().anyMatch(error.toString()::contains))
        .forEach(error -> abort("fails only in simulation, with " + error));
    try {
      thread.getUncaughtExceptionHandler().uncaughtException(thread, uncaught);
    } catch (Throwable _) {
      // The JVM ignores this too.
    }
  }

  /// Runs the thread until it blocks or ends.
  @ChangesCurrentThread
  void resume() {
    Calls.statics = machine.statics.initialized;
    Calls.fuel = FUEL;
    switches++;
    Calls.current = this;
    Thread carrier = ThreadHooks.mount(Objects.requireNonNullElse(Calls.debuggedThread, thread));
    try {
      do {
        continuation.run();
      } while (isProbing);
    } finally {
      ThreadHooks.mount(carrier);
      Calls.current = null;
    }
  }

  /// Suspends the calling thread until [#wake] or the timeout.
  public void block(Wait reason, long nanos) {
    wait = reason;
    isLogging = false;
    spins = 0;
    timeout = nanos < Clock.NEVER ? machine.clock.after(nanos, waker) : null;
    machine.monitors.suspended(this);
    Deadlocks.check(this);
    if (!Continuation.yield(SCOPE)) {
      throw abort("blocks below native code or the initializer of a JDK class");
    }
    machine.monitors.resumed(this);
  }

  public void wake() {
    if (wait != null) {
      wait = null;
      machine.clock.cancel(timeout);
      machine.scheduler.makeRunnable(this);
      markBusy();
    }
  }

  /// Notes that the running thread, if any, has had an effect.
  public static void markBusy() {
    if (Calls.current != null) {
      Calls.current.idleWakeups = 0;
    }
  }

  /// Blocks for at least the given time, unless woken. A thread that keeps waking up without an
  /// effect, such as a timer wheel, oversleeps until the next tick.
  public void sleep(Wait reason, long nanos) {
    boolean isIdle = ++idleWakeups > MAX_IDLE_WAKEUPS && nanos < Clock.NEVER;
    long startNanos = machine.clock.nowNanos();
    long extraNanos = isIdle ? Math.floorMod(-startNanos - nanos, IDLE_TICK_NANOS) : 0;
    block(reason, nanos + extraNanos);
    long lateNanos = machine.clock.nowNanos() - startNanos - nanos;
    if (nanos > IDLE_TICK_NANOS && lateNanos >= 0 && lateNanos < extraNanos) {
      // Oversleeping has suppressed a timeout. Doing so every time could cause a false livelock.
      idleWakeups = 0;
    }
  }

  public void park(long nanos) {
    if (hasPermit || thread.isInterrupted() || nanos <= 0) {
      poll(1_000);
    } else {
      sleep(Wait.PERMIT, nanos);
    }
    hasPermit = false;
  }

  public void unpark() {
    hasPermit = true;
    if (wait == Wait.PERMIT) {
      wake();
    }
  }

  /// Counts a call that could have blocked. After `limit` of them in a row, the thread is spinning.
  public void poll(int limit) {
    Calls.fuel -= FUEL / limit;
    if (Calls.fuel < 0) {
      spin();
    }
  }

  /// Lets time pass for a thread that does not block, with exponential backoff.
  public void spin() {
    int count = spins;
    block(Wait.KERNEL, MIN_SPIN_NANOS << Math.min(count, MAX_SPIN_DOUBLINGS));
    spins = count + 1;
  }

  /// Yields and continues at once, if possible. `Continuation.isPinned` is always true here.
  boolean canYield() {
    isProbing = true;
    boolean hasYielded = Continuation.yield(SCOPE);
    isProbing = false;
    return hasYielded;
  }

  /// Ends the run without a verdict. It returns only if the thread can't be suspended.
  Error abort(String problem) {
    machine.scheduler.halt();
    machine.hardware.abort("the thread '" + name() + "' " + problem + describeStack());
    Continuation.yield(SCOPE);
    return new InternalError(problem);
  }

  public boolean holds(Object lock) {
    return indexOf(lock) >= 0;
  }

  int indexOf(Object lock) {
    int index = monitorCount - 1;
    while (index >= 0 && monitors[index] != lock) {
      index--;
    }
    return index;
  }

  public boolean waitsForInput() {
    return wait == Wait.KERNEL && timeout == null;
  }

  public boolean isAlive() {
    return continuation != null && !hasEnded;
  }

  public Thread.State state() {
    if (!isAlive()) {
      return hasEnded ? Thread.State.TERMINATED : Thread.State.NEW;
    }
    return switch (wait == null ? Wait.KERNEL : wait) {
      case KERNEL -> Thread.State.RUNNABLE;
      case MONITOR -> Thread.State.BLOCKED;
      case SLEEP -> Thread.State.TIMED_WAITING;
      case NOTIFICATION, PERMIT ->
          timeout == null ? Thread.State.WAITING : Thread.State.TIMED_WAITING;
    };
  }

  public StackTraceElement[] stack() {
    return this == Calls.current ? new Throwable().getStackTrace() : continuation.getStackTrace();
  }

  /// Returns the program's innermost frames, each after a tab.
  String describeStack() {
    return Stream.of(stack())
        .filter(frame -> frame.getModuleName() == null && frame.getFileName() != null)
        .limit(MAX_FRAMES)
        .map(frame ->
            "\t  at %s.%s (%s:%d)"
                .formatted(
                    frame.getClassName(),
                    frame.getMethodName(),
                    frame.getFileName(),
                    frame.getLineNumber()))
        .collect(Collectors.joining());
  }

  void discard() {
    continuation = null;
    ThreadHooks.release(thread);
    Memory.UNSAFE.putReference(thread, FIELD, null);
  }
}
