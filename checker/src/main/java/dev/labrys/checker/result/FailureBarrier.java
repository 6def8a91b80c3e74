package dev.labrys.checker.result;

import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Supplier;

/// Keeps a bug in one check, or in one part of a report, from discarding the results of the others.
public final class FailureBarrier {
  private FailureBarrier() {}

  /// Returns the result of `part`, or else that of `onFailure`, which receives the exception and
  /// the line that threw it. A cancellation is not a failure, and is thrown on.
  public static <T> T call(Supplier<T> part, Function<String, T> onFailure) {
    try {
      return part.get();
    } catch (CancellationException e) {
      throw e;
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      return onFailure.apply(describe(e));
    }
  }

  /// Returns an exception with the innermost line of Labrys in its stack.
  public static String describe(Throwable failure) {
    for (StackTraceElement frame : failure.getStackTrace()) {
      if (frame.getClassName().startsWith("dev.labrys.")) {
        return "%s, at %s:%d".formatted(failure, frame.getFileName(), frame.getLineNumber());
      }
    }
    return failure.toString();
  }
}
