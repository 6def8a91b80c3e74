package sun.nio.ch;

import static jdk.internal.sim.Hook.Kind.BEFORE;
import static jdk.internal.sim.Hook.Kind.CALL;
import static jdk.internal.sim.Hook.Kind.RESULT;

import java.io.FileInputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.ref.Cleaner;
import java.lang.ref.ReferenceQueue;
import java.net.SocketImpl;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.util.HashSet;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import jdk.internal.access.SharedSecrets;
import jdk.internal.misc.Unsafe;
import jdk.internal.sim.Calls;
import jdk.internal.sim.Hook;
import jdk.internal.sim.Machine;
import jdk.internal.sim.Memory;

/// Hides the garbage collector, and ties native memory to the life of its process.
public final class MemoryHooks {
  private static final String BUFFER = "java.nio.ByteBuffer";
  private static final String QUEUE = "java.lang.ref.ReferenceQueue";
  private static final String UNSAFE = "sun.misc.Unsafe";
  private static final int MIN_LAZY_BYTES = 1 << 17;
  private static final long MAX_DIRECT_BYTES = 4L << 30;
  private static final int MAP_PRIVATE = 2;

  private MemoryHooks() {}

  /// Reserves zeroed memory for the running process. Only the pages that it touches cost anything.
  public static long reserve(long bytes) throws IOException {
    try (FileInputStream zeros = new FileInputStream("/dev/zero")) {
      long address = UnixFileDispatcherImpl.map0(zeros.getFD(), MAP_PRIVATE, 0, bytes, false);
      Machine.current().onKill(() -> UnixFileDispatcherImpl.unmap0(address, bytes));
      return address;
    } catch (OutOfMemoryError e) {
      // All nodes share this JVM, so its limits say nothing about one of them.
      Calls.unsupported("more memory than this machine allows");
      throw e;
    }
  }

  public static boolean isLarge(int bytes) {
    return bytes >= MIN_LAZY_BYTES && Calls.isRepeatable();
  }

  @Hook(value = BUFFER, when = "isLarge")
  public static ByteBuffer allocateDirect(int bytes) throws IOException {
    if (Machine.current().global(ByteBuffer.class, AtomicLong::new).addAndGet(bytes)
        > MAX_DIRECT_BYTES) {
      Calls.unsupported("more than 4 GiB of direct buffers over its lifetime");
    }
    return SharedSecrets.getJavaNioAccess().newDirectByteBuffer(reserve(bytes), bytes);
  }

  @Hook(value = BUFFER, name = "allocateDirect", kind = RESULT)
  public static Object freedAtKill(Object buffer) {
    if (Calls.isRepeatable()) {
      Machine.current().onKill(((DirectBuffer) buffer).cleaner()::clean);
    }
    return buffer;
  }

  @Hook(value = UNSAFE, kind = CALL)
  public static long allocateMemory(Object unsafe, long bytes) {
    return reallocateMemory(unsafe, 0, bytes);
  }

  @Hook(value = UNSAFE, kind = CALL)
  public static long reallocateMemory(Object unsafe, long address, long bytes) {
    long moved = Memory.UNSAFE.reallocateMemory(address, bytes);
    allocations().remove(address);
    allocations().add(moved);
    return moved;
  }

  @Hook(value = UNSAFE, kind = CALL)
  public static void freeMemory(Object unsafe, long address) {
    if (allocations().remove(address)) {
      Memory.UNSAFE.freeMemory(address);
    }
  }

  private static Set<Long> allocations() {
    return Machine.current()
        .global(
            Unsafe.class,
            () -> {
              Set<Long> addresses = new HashSet<>();
              Machine.current().onKill(() -> addresses.forEach(Memory.UNSAFE::freeMemory));
              return addresses;
            });
  }

  @Hook(value = "java.lang.foreign.Arena", name = "ofShared", kind = RESULT)
  public static Object closedAtKill(Object result) {
    if (Calls.isRepeatable() && result instanceof Arena arena) {
      Machine.current()
          .onKill(() -> {
            if (arena.scope().isAlive()) {
              arena.close();
            }
          });
    }
    return result;
  }

  @Hook(value = "java.lang.ref.Reference", name = "<init>", kind = BEFORE)
  public static void retain(Object referent, Object queue) {
    if (Calls.isSimulated()) {
      Machine.current().retain(referent);
    }
  }

  @Hook(QUEUE)
  public static Object remove(ReferenceQueue<?> queue) throws InterruptedException {
    return remove(queue, 0);
  }

  @Hook(QUEUE)
  public static Object remove(ReferenceQueue<?> queue, long millis) throws InterruptedException {
    // The collector never enqueues a reference of a simulated process.
    Thread.sleep(millis == 0 ? Long.MAX_VALUE : millis);
    return queue.poll();
  }

  public static boolean belongsToProcess(Object cleaner, Object owner) {
    return Calls.isSimulated()
        && (owner instanceof ExecutorService
            || owner instanceof Timer
            || owner instanceof SocketImpl
            || owner instanceof Channel
            || owner.getClass().getClassLoader() != null);
  }

  /// A real cleaner would keep the process alive, and run its code on a real thread.
  @Hook(value = "java.lang.ref.Cleaner", when = "belongsToProcess")
  public static Cleaner.Cleanable register(Object cleaner, Object owner, Runnable action) {
    AtomicBoolean isClean = new AtomicBoolean();
    return () -> {
      if (!isClean.getAndSet(true)) {
        action.run();
      }
    };
  }
}
