package dev.labrys.simulator.jvm.conformance;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.Objects;
import java.util.concurrent.Callable;

/// Assertions, with the expected value first.
final class Expect {
  private Expect() {}

  static void expect(Object expected, Object actual) {
    if (!Objects.equals(expected, actual)) {
      throw new AssertionError("expected " + expected + ", but got " + actual);
    }
  }

  static void expectAtLeast(long min, long actual) {
    if (actual < min) {
      throw new AssertionError("expected at least " + min + ", but got " + actual);
    }
  }

  /// Requires the exact type, because subclasses stand for different error numbers.
  static Throwable expectThrows(Class<? extends Throwable> type, Action action) {
    try {
      action.run();
    } catch (Throwable e) {
      if (e.getClass() != type) {
        throw new AssertionError("expected " + type.getName() + ", but got " + e, e);
      }
      return e;
    }
    throw new AssertionError("expected " + type.getName() + ", but nothing was thrown");
  }

  static void expectDelay(long minMillis, Action action) throws Exception {
    long start = System.nanoTime();
    action.run();
    expectAtLeast(MILLISECONDS.toNanos(minMillis), System.nanoTime() - start);
  }

  static void expectEventually(Object expected, Callable<?> probe) throws Exception {
    long start = System.nanoTime();
    Object actual = probe.call();
    while (!expected.equals(actual) && System.nanoTime() - start < SECONDS.toNanos(30)) {
      // The probed states offer no notification.
      Thread.sleep(1);
      actual = probe.call();
    }
    expect(expected, actual);
  }
}
