package dev.labrys.simulator.linux;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.labrys.history.record.node.AdapterException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/// The calls of the real kernel that the JDK does not offer.
// The signatures follow the man pages.
@SuppressWarnings("restricted")
enum HostSyscall {
  CLOSE,
  FTRUNCATE,
  FUTEX,
  GETCPU,
  KILL,
  MEMFD_CREATE,
  MMAP,
  MUNMAP,
  PROCESS_VM_READV,
  PROCESS_VM_WRITEV,
  SCHED_GETAFFINITY,
  SCHED_SETAFFINITY,
  WAIT4;

  /// All of this process's memory.
  static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

  private static final MethodHandle SYSCALL = function("syscall", 7);
  private static final MethodHandle SPAWN = function("posix_spawn", 6);

  private final int number = CallNames.number(name().toLowerCase(Locale.ROOT));

  /// Returns -1 if the call fails.
  long attempt(long... arguments) {
    long[] all = Arrays.copyOf(arguments, 6);
    try {
      return (long)
          SYSCALL.invokeExact((long) number, all[0], all[1], all[2], all[3], all[4], all[5]);
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected exception from a C function", e);
    }
  }

  long call(long... arguments) {
    long result = attempt(arguments);
    if (result == -1) {
      throw new AdapterException(
          "this machine has refused the system call " + CallNames.name(number));
    }
    return result;
  }

  /// Starts a process that the caller must reap, and returns its ID.
  static int spawn(List<String> command, List<String> environment) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment pid = arena.allocate(JAVA_LONG);
      int errno =
          (int)
              (long)
                  SPAWN.invokeExact(
                      pid.address(),
                      arena.allocateFrom(command.getFirst()).address(),
                      0L,
                      0L,
                      strings(command, arena),
                      strings(environment, arena));
      if (errno != 0) {
        throw new AdapterException("can't start %s: errno %d".formatted(command.getFirst(), errno));
      }
      return (int) pid.get(JAVA_LONG, 0);
    } catch (AdapterException e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected exception from a C function", e);
    }
  }

  private static long strings(List<String> texts, Arena arena) {
    long[] addresses =
        texts.stream().mapToLong(text -> arena.allocateFrom(text).address()).toArray();
    return arena.allocateFrom(JAVA_LONG, Arrays.copyOf(addresses, addresses.length + 1)).address();
  }

  /// Returns a C function whose arguments and result are integers or pointers.
  private static MethodHandle function(String name, int arguments) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name),
        FunctionDescriptor.of(
            JAVA_LONG, Collections.nCopies(arguments, JAVA_LONG).toArray(MemoryLayout[]::new)));
  }
}
