package dev.labrys.sim.linux;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.labrys.record.node.AdapterException;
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
enum RealCall {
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

  private static final Linker LINKER = Linker.nativeLinker();

  /// Calls a function with up to seven integers or pointers. It ignores those that it lacks.
  private static final MethodHandle FUNCTION =
      LINKER.downcallHandle(
          FunctionDescriptor.of(
              JAVA_LONG, Collections.nCopies(7, JAVA_LONG).toArray(MemoryLayout[]::new)));

  private static final MemorySegment SYSCALL = LINKER.defaultLookup().findOrThrow("syscall");
  private static final MemorySegment SPAWN = LINKER.defaultLookup().findOrThrow("posix_spawn");

  private final int number = CallNames.number(name().toLowerCase(Locale.ROOT));

  /// Returns -1 if the call fails.
  long attempt(long... arguments) {
    return invoke(SYSCALL, number, arguments);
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
              invoke(
                  SPAWN,
                  pid.address(),
                  arena.allocateFrom(command.getFirst()).address(),
                  0,
                  0,
                  strings(command, arena),
                  strings(environment, arena));
      if (errno != 0) {
        throw new AdapterException("can't start %s: errno %d".formatted(command.getFirst(), errno));
      }
      return (int) pid.get(JAVA_LONG, 0);
    }
  }

  private static long strings(List<String> texts, Arena arena) {
    long[] addresses =
        texts.stream().mapToLong(text -> arena.allocateFrom(text).address()).toArray();
    return arena.allocateFrom(JAVA_LONG, Arrays.copyOf(addresses, addresses.length + 1)).address();
  }

  private static long invoke(MemorySegment function, long first, long... others) {
    long[] rest = Arrays.copyOf(others, 6);
    try {
      return (long)
          FUNCTION.invokeExact(
              function, first, rest[0], rest[1], rest[2], rest[3], rest[4], rest[5]);
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected exception from a C function", e);
    }
  }
}
