package dev.labrys.nemesis;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Timed;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Records admin requests that fail, and the success that ends a series of failures.
///
/// All methods run on the timeline's thread.
final class AdminLog {
  /// The minimum interval between records of the same failing request.
  private static final long MIN_INTERVAL_NANOS = 500_000_000;

  private final Timeline timeline;
  private final Consumer<Entry> recorder;

  /// The last recorded failure of each operation that has not succeeded since.
  private final Map<Entry.AdminOperation, Timed<Entry.AdminRequest>> failing =
      new EnumMap<>(Entry.AdminOperation.class);

  AdminLog(Timeline timeline, Consumer<Entry> recorder) {
    this.timeline = timeline;
    this.recorder = recorder;
  }

  /// Records the result of a request sent at `fromNanos`. Unchecked exceptions are ignored, because
  /// they indicate a bug in the harness and not in the system.
  void completed(
      Entry.AdminOperation kind,
      Collection<NodeId> nodes,
      long fromNanos,
      Optional<Exception> failure) {
    if (failure.orElse(null) instanceof RuntimeException) {
      return;
    }
    List<String> names = nodes.stream().map(NodeId::name).toList();
    Optional<String> error = failure.map(cause -> String.valueOf(cause.getMessage()));
    Entry.AdminRequest request = new Entry.AdminRequest(kind, names, fromNanos, error);
    Timed<Entry.AdminRequest> last = failing.get(kind);
    if (error.isEmpty()) {
      if (failing.remove(kind) != null) {
        recorder.accept(request);
      }
    } else if (last == null
        || !last.entry().nodes().equals(names)
        || timeline.nowNanos() - last.nanos() >= MIN_INTERVAL_NANOS) {
      failing.put(kind, new Timed<>(timeline.nowNanos(), request));
      recorder.accept(request);
    }
  }
}
