package dev.labrys.cluster.host;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Applies an operation to every element, continuing after failures.
public final class TryAll {

  private TryAll() {}

  /// The operation on one element.
  @FunctionalInterface
  public interface Operation<T> {
    void apply(T element) throws IOException;
  }

  /// Applies `operation` to each element in order.
  ///
  /// @throws IOException the first failure, with later ones suppressed
  public static <T> void forEach(Iterable<? extends T> elements, Operation<T> operation)
      throws IOException {
    IOException failure = null;
    for (T element : elements) {
      try {
        operation.apply(element);
      } catch (IOException e) {
        if (failure == null) {
          failure = e;
        } else {
          failure.addSuppressed(e);
        }
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  /// Like [#forEach], but applies `operation` to all elements in parallel.
  public static <T> void forEachInParallel(Collection<? extends T> elements, Operation<T> operation)
      throws IOException {
    Queue<IOException> failures = new ConcurrentLinkedQueue<>();
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("parallel-", 1).factory())) {
      for (T element : elements) {
        threads.execute(() -> {
          try {
            operation.apply(element);
          } catch (IOException e) {
            failures.add(e);
          } catch (RuntimeException | Error e) {
            failures.add(new IOException(e.getMessage(), e));
          }
        });
      }
    }
    forEach(
        failures,
        failure -> {
          throw failure;
        });
  }

  /// Closes a resource whose setup has failed, and adds any further exception to `failure`.
  public static void closeAfter(Exception failure, Closeable resource) {
    try {
      resource.close();
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }
}
