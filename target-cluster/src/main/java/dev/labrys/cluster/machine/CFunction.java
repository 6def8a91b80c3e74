package dev.labrys.cluster.machine;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.List;

/// A C library function that returns a negative number on failure.
///
/// Used for system calls that the JDK does not expose.
record CFunction(String name, MethodHandle handle) {
  private static final StructLayout STATE = Linker.Option.captureStateLayout();
  private static final VarHandle ERRNO =
      STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
  private static final MethodType CALL_TYPE =
      MethodType.methodType(long.class, MemorySegment.class, Object[].class);

  /// Returns the function called `name`.
  ///
  /// @param result the return type: an `int` or a `long`
  static CFunction of(String name, MemoryLayout result, MemoryLayout... arguments) {
    return find(name, result, List.of(arguments), Linker.Option.captureCallState("errno"));
  }

  /// Returns the variadic function called `name`, whose result is an `int`.
  ///
  /// @param fixedArgumentCount the number of its fixed arguments
  static CFunction variadic(String name, int fixedArgumentCount, MemoryLayout... arguments) {
    return find(
        name,
        ValueLayout.JAVA_INT,
        List.of(arguments),
        Linker.Option.captureCallState("errno"),
        Linker.Option.firstVariadicArg(fixedArgumentCount));
  }

  // The JDK offers no alternative, and the signatures follow the man pages.
  @SuppressWarnings("restricted")
  private static CFunction find(
      String name, MemoryLayout result, List<MemoryLayout> arguments, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    FunctionDescriptor descriptor =
        FunctionDescriptor.of(result, arguments.toArray(MemoryLayout[]::new));
    MethodHandle exact =
        linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor, options);
    return new CFunction(
        name, exact.asSpreader(Object[].class, arguments.size()).asType(CALL_TYPE));
  }

  /// Calls the function.
  ///
  /// @return its result, or the negated `errno`
  long attempt(Object... arguments) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = arena.allocate(STATE);
      long result = (long) handle.invokeExact(state, arguments);
      return result < 0 ? -(int) ERRNO.get(state, 0L) : result;
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected exception from a C function", e);
    }
  }

  /// Calls the function.
  ///
  /// @param action the action, for the error message
  /// @return the function's result
  /// @throws IOException if it fails; the message includes `errno`
  long call(String action, Object... arguments) throws IOException {
    long result = attempt(arguments);
    if (result < 0) {
      throw new IOException("can't %s: %s failed with errno %d".formatted(action, name, -result));
    }
    return result;
  }
}
