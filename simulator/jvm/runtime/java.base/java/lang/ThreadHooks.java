package java.lang;

import dev.labrys.simulator.os.Clock;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import jdk.internal.sim.Calls;
import jdk.internal.sim.Hook;
import jdk.internal.sim.Machine;
import jdk.internal.sim.ProcessHooks;
import jdk.internal.sim.Task;
import jdk.internal.vm.annotation.ChangesCurrentThread;

/// Maps threads to [Task]s.
public final class ThreadHooks {
  private static final String THREAD = "java.lang.Thread";
  private static final String UNSAFE = "jdk.internal.misc.Unsafe";

  /// Stands in for a virtual thread. Only the program sees a difference from a platform thread.
  private static final class Virtual extends Thread {
    Virtual(String name, int flags, Runnable body) {
      super(null, name, flags, body, 0);
    }
  }

  private ThreadHooks() {}

  /// Makes `thread` the result of `Thread.currentThread`, and returns the real thread.
  @ChangesCurrentThread
  public static Thread mount(Thread thread) {
    Thread carrier = Thread.currentCarrierThread();
    carrier.setCurrentThread(thread);
    return carrier;
  }

  public static void release(Thread thread) {
    thread.clearReferences();
  }

  public static boolean isRepeatable() {
    return Calls.isRepeatable();
  }

  public static boolean hasTask(Thread thread) {
    return Calls.isSimulated() && Task.find(thread) != null;
  }

  @Hook(value = THREAD, when = "isRepeatable")
  public static void start0(Thread thread) {
    Task.of(thread).start();
  }

  @Hook(THREAD)
  public static long threadId(Thread thread) {
    return hasTask(thread) || (!thread.isAlive() && isRepeatable()) ? Task.of(thread).id : 0;
  }

  @Hook(value = THREAD, when = "hasTask")
  public static boolean alive(Thread thread) {
    return Task.find(thread).isAlive();
  }

  @Hook(value = THREAD, when = "hasTask")
  public static Thread.State threadState(Thread thread) {
    Task task = Task.find(thread);
    return isVirtual(thread) && task.waitsForInput() ? Thread.State.WAITING : task.state();
  }

  @Hook(value = THREAD, when = "hasTask")
  public static void interrupt0(Thread thread) {
    Task.find(thread).wake();
  }

  @Hook(value = THREAD, when = "hasTask")
  public static StackTraceElement[] asyncGetStackTrace(Thread thread) {
    return Task.find(thread).stack();
  }

  @Hook(THREAD)
  public static Thread currentThread() {
    return Calls.currentThread();
  }

  @Hook(THREAD)
  public static void yield0() {
    Task.current().spin();
  }

  @Hook(value = THREAD, kind = Hook.Kind.CALL)
  public static void onSpinWait() {
    Task.current().poll(100);
  }

  @Hook(THREAD)
  public static boolean holdsLock(Object lock) {
    return Task.current().holds(Objects.requireNonNull(lock));
  }

  @Hook(THREAD)
  public static Thread[] getThreads() {
    return Machine.current().scheduler.threads();
  }

  @Hook(THREAD)
  public static StackTraceElement[][] dumpThreads(Thread[] threads) {
    return Stream.of(threads).map(Thread::getStackTrace).toArray(StackTraceElement[][]::new);
  }

  @Hook(THREAD)
  public static void sleepNanos0(long nanos) throws InterruptedException {
    if (!currentThread().isInterrupted()) {
      Task.current().sleep(Task.Wait.SLEEP, nanos);
    }
    if (Thread.interrupted()) {
      throw new InterruptedException("sleep interrupted");
    }
  }

  @Hook(THREAD)
  public static void join(Thread thread, long millis) throws InterruptedException {
    Clock clock = Machine.current().clock;
    long startNanos = clock.nowNanos();
    Calls.enter(thread);
    LockSupport.setCurrentBlocker(thread);
    try {
      for (long left = millis; thread.isAlive(); ) {
        Calls.wait(thread, left);
        left =
            millis == 0 ? 0 : millis - TimeUnit.NANOSECONDS.toMillis(clock.nowNanos() - startNanos);
        if (millis > 0 && left <= 0) {
          return;
        }
      }
    } finally {
      LockSupport.setCurrentBlocker(null);
      Calls.exit(thread);
    }
  }

  @Hook("java.lang.ThreadBuilders")
  public static Thread newVirtualThread(Object scheduler, String name, int flags, Runnable body) {
    Thread thread = new Virtual(name == null ? "" : name, flags, body);
    thread.setDaemon(true);
    return thread;
  }

  @Hook(value = THREAD, kind = Hook.Kind.CALL)
  public static boolean isVirtual(Thread thread) {
    return thread instanceof Virtual;
  }

  /// Removes the frames of the real thread from a stack trace.
  @Hook(value = "java.lang.Throwable", name = "getOurStackTrace", kind = Hook.Kind.RESULT)
  public static Object ownFrames(Object trace) {
    StackTraceElement[] frames = (StackTraceElement[]) trace;
    for (int i = frames.length - 1; i > 0; i--) {
      if (frames[i].getMethodName().equals("run")
          && frames[i].getClassName().equals(Task.class.getName())) {
        return Arrays.copyOfRange(frames, loaderFrames(frames), i);
      }
    }
    return frames;
  }

  /// The JVM remembers that a class is missing, so only the first process would see these frames.
  private static int loaderFrames(StackTraceElement[] frames) {
    int count = 0;
    while (frames[count].getMethodName().equals("loadClass")) {
      count++;
    }
    return count;
  }

  @Hook(UNSAFE)
  public static void park(Object unsafe, boolean isAbsolute, long time) {
    long relative = time == 0 ? Clock.NEVER : time;
    Task.current()
        .park(
            isAbsolute
                ? TimeUnit.MILLISECONDS.toNanos(time - ProcessHooks.currentTimeMillis())
                : relative);
  }

  @Hook(UNSAFE)
  public static void unpark(Object unsafe, Object target) {
    if (target instanceof Thread thread && hasTask(thread)) {
      Task.find(thread).unpark();
    }
  }

  @Hook(THREAD)
  public static String genThreadName() {
    return "Thread-" + ProcessHooks.serialNumber();
  }

  @Hook(THREAD)
  public static void setDefaultUncaughtExceptionHandler(Object handler) {
    defaultHandler().set(handler);
  }

  @Hook(THREAD)
  public static Object getDefaultUncaughtExceptionHandler() {
    return defaultHandler().get();
  }

  private static AtomicReference<Object> defaultHandler() {
    return Machine.current().global(Thread.UncaughtExceptionHandler.class, AtomicReference::new);
  }
}
