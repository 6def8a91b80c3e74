package dev.labrys.cluster.watch;

import dev.labrys.history.record.UnexpectedExit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Distinguishes unexpected exits of a node from those caused by a [dev.labrys.cluster.NodeAction].
/// This class is thread-safe.
public final class ExitWatch {
  private final Supplier<Optional<UnexpectedExit>> exit;
  private final List<UnexpectedExit> unexpected = new ArrayList<>();

  /// True if no exit needs to be reported because the node was never started, was terminated by an
  /// action, or already had its exit recorded.
  private boolean isExitHandled = true;

  private boolean isStopping;
  private long incarnation;

  /// @param exit supplies the exit of the node if it was started and is no longer running
  public ExitWatch(Supplier<Optional<UnexpectedExit>> exit) {
    this.exit = exit;
  }

  /// Records that the node has been started.
  public synchronized void markStarted() {
    isExitHandled = false;
    isStopping = false;
    incarnation++;
  }

  /// Marks the next exit as expected. Call this before the node is terminated or restarted.
  public synchronized void expectExit() {
    poll();
    isExitHandled = true;
  }

  /// Marks the next exit as expected, unless its code shows a failure. Call this before a graceful
  /// stop or a removal.
  public synchronized void expectShutdown() {
    poll();
    isStopping = true;
  }

  /// Returns the unexpected exits since the last call.
  public synchronized List<UnexpectedExit> take() {
    poll();
    List<UnexpectedExit> drained = List.copyOf(unexpected);
    unexpected.clear();
    return drained;
  }

  private void poll() {
    UnexpectedExit found = isExitHandled ? null : exit.get().orElse(null);
    if (found != null) {
      if (!isStopping || !found.hasShutdownCode()) {
        unexpected.add(
            new UnexpectedExit(
                found.code(), found.isMemoryKill(), found.output(), incarnation, isStopping));
      }
      isExitHandled = true;
    }
  }
}
