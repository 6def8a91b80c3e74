package dev.labrys.cluster.machine;

import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.UnexpectedExit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A node that runs as a process group or in a container. Actions that do not apply to its state
/// have no effect.
public interface MachineNode {

  NodeState state() throws IOException;

  NodeLog log();

  /// Returns the data folder as seen by the node.
  Path data();

  /// Returns the data folder as seen by this process, if it is accessible.
  default Optional<Path> localData() throws IOException {
    return Optional.of(data());
  }

  /// Returns the file to which the node may append its events.
  Path events();

  /// Returns the folder of the node's configuration files, as the node sees it.
  Path templates();

  /// Returns the unexpected exits since the last call.
  List<UnexpectedExit> takeUnexpectedExits();

  /// Returns how the node has exited, if it has, whether or not that was expected.
  Optional<UnexpectedExit> exit();

  /// Returns the node's processes that are visible on this machine, starting with its main process.
  Stream<ProcessHandle> visibleProcesses();

  /// Keeps the next exit from being reported as unexpected, unless it shows a failure.
  void expectShutdown();

  /// Waits up to `millis` for the node to exit, and returns whether it has.
  boolean awaitExit(long millis);

  /// Describes how the node exited.
  String describeExit() throws IOException;

  /// Stops the node gracefully, and kills it after a timeout.
  void stop() throws IOException;

  /// Kills all processes of the node.
  void kill() throws IOException;

  /// Suspends all processes ahead of [#kill], without waiting for their system calls to return.
  void halt() throws IOException;

  void pause() throws IOException;

  void resume() throws IOException;
}
