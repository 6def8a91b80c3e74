package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.AsyncClient;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.Outcome;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Lets the clients of a pool wait longer than their timeout if the system's replies take that
/// long. Otherwise a system that is merely slow would look unavailable. This class is thread-safe.
public final class AdaptiveTimeout {
  private final long maxNanos;
  private final Timeline timeline;

  /// Twice the latency of the last success of each function.
  private final Map<String, Long> neededNanos = new ConcurrentHashMap<>();

  /// A client that takes a timeout with each action.
  @FunctionalInterface
  public interface TimedClient {
    void invoke(Action action, Duration timeout, Consumer<Reply> callback);
  }

  /// @param max the limit, which also applies to probes, and until a function has first succeeded
  public AdaptiveTimeout(Duration max, Timeline timeline) {
    this.maxNanos = max.toNanos();
    this.timeline = timeline;
  }

  /// Returns a client that waits for at least `timeout`.
  public AsyncClient wrap(TimedClient client, Duration timeout) {
    return new AsyncClient() {
      @Override
      public void invoke(Action action, Consumer<Reply> callback) {
        call(action, neededNanos.getOrDefault(action.function(), maxNanos), callback);
      }

      @Override
      public void probe(Action action, Consumer<Reply> callback) {
        call(action, maxNanos, callback);
      }

      private void call(Action action, long nanos, Consumer<Reply> callback) {
        long startNanos = timeline.nowNanos();
        client.invoke(
            action,
            Duration.ofNanos(Math.max(nanos, timeout.toNanos())),
            reply -> {
              if (reply.outcome() instanceof Outcome.Ok) {
                neededNanos.put(
                    action.function(), Math.min(maxNanos, 2 * (timeline.nowNanos() - startNanos)));
              }
              callback.accept(reply);
            });
      }
    };
  }
}
