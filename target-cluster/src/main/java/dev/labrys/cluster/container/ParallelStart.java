package dev.labrys.cluster.container;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.TryAll;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Starts all nodes in parallel. Docker starts five containers almost as fast as one.
final class ParallelStart {

  private ParallelStart() {}

  /// Waits until all nodes are ready. The first failure interrupts the other starts, which may be
  /// waiting for the failed node.
  static void run(List<NodeId> nodes, TryAll.Operation<NodeId> start) throws IOException {
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("start-", 1).factory())) {
      CompletionService<NodeId> starts = new ExecutorCompletionService<>(threads);
      for (NodeId node : nodes) {
        starts.submit(() -> {
          start.apply(node);
          return node;
        });
      }
      try {
        for (int i = 0; i < nodes.size(); i++) {
          await(starts);
        }
      } catch (IOException | RuntimeException e) {
        threads.shutdownNow();
        throw e;
      }
    }
  }

  private static void await(CompletionService<NodeId> starts) throws IOException {
    try {
      starts.take().get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        case null, default -> throw new IllegalStateException(e);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while nodes were starting");
    }
  }
}
