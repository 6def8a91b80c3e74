package jdk.internal.sim;

import static jdk.internal.sim.Hook.Kind.STATIC_FIELD;

import dev.labrys.simulator.os.Clock;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.foreign.Linker;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileLock;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.ZipFile;
import sun.net.www.http.KeepAliveCache;

/// Gives each process its own clocks, environment, and copy of the JDK's global state.
public final class ProcessHooks {
  private static final String RUNTIME = "java.lang.Runtime";
  private static final String SYSTEM = "java.lang.System";
  private static final String POOL = "java.util.concurrent.ForkJoinPool";
  private static final String NETTY = "io.netty.";
  private static final int PROCESSORS = 2;
  private static final long HEAP_BYTES = 256 << 20;

  /// The monotonic clocks of two hosts are unrelated.
  private static final long HOST_CLOCK_OFFSET_NANOS = 1_000_000_000_000L;

  private ProcessHooks() {}

  @Hook(SYSTEM)
  public static long nanoTime() {
    return Machine.current().clock.nowNanos() + Machine.current().host * HOST_CLOCK_OFFSET_NANOS;
  }

  @Hook(SYSTEM)
  public static long currentTimeMillis() {
    return Machine.current().clock.wallNanos() / 1_000_000;
  }

  @Hook("java.time.Clock")
  public static Instant currentInstant() {
    return Instant.ofEpochSecond(0, Machine.current().clock.wallNanos());
  }

  @Hook(RUNTIME)
  public static int availableProcessors(Runtime runtime) {
    return PROCESSORS;
  }

  @Hook(RUNTIME)
  public static long freeMemory(Runtime runtime) {
    return HEAP_BYTES / 2;
  }

  @Hook(
      value = RUNTIME,
      name = {"totalMemory", "maxMemory"})
  public static long memory(Runtime runtime) {
    return HEAP_BYTES;
  }

  @Hook(RUNTIME)
  public static void gc(Runtime runtime) {}

  @Hook(RUNTIME)
  public static void addShutdownHook(Runtime runtime, Thread hook) {}

  @Hook(RUNTIME)
  public static boolean removeShutdownHook(Runtime runtime, Thread hook) {
    return true;
  }

  @Hook(
      value = RUNTIME,
      name = {"exit", "halt"})
  public static void exit(Runtime runtime, int code) {
    Machine.current().exit(code);
    Task.current().block(Task.Wait.KERNEL, Clock.NEVER);
  }

  @Hook("jdk.internal.misc.Signal")
  public static Object handle(Object signal, Object handler) {
    return null;
  }

  @Hook(
      value = SYSTEM,
      name = {"setOut", "setErr"})
  public static void redirect(PrintStream stream) {}

  @Hook(SYSTEM)
  public static String getenv(String name) {
    return getenv().get(name);
  }

  @Hook(SYSTEM)
  public static Map<String, String> getenv() {
    return Collections.unmodifiableMap(Machine.current().environment);
  }

  @Hook(value = SYSTEM, kind = STATIC_FIELD)
  public static Object props(Object real) {
    return Calls.isSimulated() ? Machine.current().properties : real;
  }

  public static boolean tunesNetty(String property) {
    return Calls.isSimulated()
        && property != null
        && property.contains(NETTY)
        && !Machine.current().properties.containsKey(property);
  }

  /// Every start would clear Netty's large arenas. Shaded copies put a prefix before the names.
  @Hook(value = SYSTEM, when = "tunesNetty")
  public static String getProperty(String name) {
    return switch (name.substring(name.indexOf(NETTY) + NETTY.length())) {
      case "allocator.maxOrder" -> "4";
      case "allocator.numHeapArenas", "allocator.numDirectArenas" -> "1";
      case "maxDirectMemory" -> "0";
      case "leakDetection.level" -> "disabled";
      case "transport.noNative", "handler.ssl.noOpenSsl" -> "true";
      default -> null;
    };
  }

  @Hook("java.lang.ProcessHandleImpl")
  public static long pid(Object handle) {
    return 1000 + Machine.current().host;
  }

  @Hook("java.lang.ProcessBuilder")
  public static Process start(ProcessBuilder builder, Object redirects) throws IOException {
    throw new IOException(refuse("the child process " + builder.command()));
  }

  /// Logs a call that fails only in simulation, since the program may exit without saying why.
  private static String refuse(String feature) {
    String message = "the program uses " + feature + Calls.NOT_SUPPORTED;
    Machine machine = Machine.current();
    if (machine.refusals.add(message)) {
      machine.hardware.refused(message);
    }
    machine.hardware.print("labrys: " + message);
    return message;
  }

  public static boolean isFromProgram(Runtime runtime, Class<?> caller) {
    return Calls.isSimulated() && !caller.getModule().isNamed();
  }

  /// Libraries such as Netty then fall back to the JDK.
  @Hook(
      value = RUNTIME,
      name = {"load0", "loadLibrary0"},
      when = "isFromProgram")
  public static void load(Runtime runtime, Class<?> caller, String library) {
    throw new UnsatisfiedLinkError(refuse("the native code of " + library));
  }

  @Hook("java.util.Timer")
  public static int serialNumber() {
    return counter().getAndIncrement();
  }

  @Hook(POOL)
  public static int getAndAddPoolIds(int count) {
    return counter().getAndAdd(count);
  }

  @Hook(value = "java.util.concurrent.Executors$DefaultThreadFactory", kind = STATIC_FIELD)
  public static Object poolNumber(Object real) {
    return Calls.isSimulated() ? counter() : real;
  }

  private static AtomicInteger counter() {
    return Machine.current().global(Thread.class, AtomicInteger::new);
  }

  @Hook(value = POOL, kind = STATIC_FIELD)
  public static Object common(Object real) {
    return Calls.isRepeatable()
        ? Machine.current().global(ForkJoinPool.class, () -> new ForkJoinPool(PROCESSORS))
        : real;
  }

  @Hook(
      value = {"java.util.concurrent.CompletableFuture", "jdk.internal.net.http.HttpClientImpl"},
      name = "ASYNC_POOL",
      kind = STATIC_FIELD)
  public static Object asyncPool(Object real) {
    return common(real);
  }

  @Hook(value = "sun.nio.ch.FileLockTable", kind = STATIC_FIELD)
  public static Object lockMap(Object real) {
    return Calls.isSimulated()
        ? Machine.current().global(FileLock.class, ConcurrentHashMap::new)
        : real;
  }

  @Hook(value = "java.util.zip.ZipFile$Source", name = "files", kind = STATIC_FIELD)
  public static Object openZipFiles(Object real) {
    return Calls.isSimulated() ? Machine.current().global(ZipFile.class, HashMap::new) : real;
  }

  @Hook(value = "sun.net.www.http.HttpClient", name = "kac", kind = STATIC_FIELD)
  public static Object idleConnections(Object real) {
    return Calls.isSimulated()
        ? Machine.current().global(KeepAliveCache.class, KeepAliveCache::new)
        : real;
  }

  @Hook(
      value = "sun.nio.ch.SimpleAsynchronousFileChannelImpl$DefaultExecutorHolder",
      kind = STATIC_FIELD)
  public static Object defaultExecutor(Object real) {
    return Calls.isSimulated()
        ? Machine.current()
            .global(AsynchronousFileChannel.class, Executors::newVirtualThreadPerTaskExecutor)
        : real;
  }

  /// All processes share the loggers, so these keep writing to the console.
  @Hook(
      value = "java.util.logging.Logger",
      name = {"addHandler", "removeHandler"},
      kind = Hook.Kind.CALL)
  public static void keepHandlers(Object logger, Object handler) {}

  @Hook(value = "java.lang.foreign.Linker", kind = Hook.Kind.CALL)
  public static Linker nativeLinker() {
    throw new UnsupportedOperationException(refuse("native code"));
  }
}
