package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.watch.NodeLog;
import dev.labrys.history.record.NodeState;
import dev.labrys.history.record.UnexpectedExit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A real node: a process group, a container, a pod, or a service that Labrys did not start.
/// Actions that do not apply to its state have no effect.
public interface MachineNode {

  NodeState state() throws IOException;

  NodeLog log();

  /// Returns whether the [#log] receives the output of the node as it is written.
  default boolean isLogFollowed() {
    return true;
  }

  /// Returns the data folder as seen by the node.
  Path data();

  /// Returns the data folder as seen from the node's [home][NodeHostLocation], if it is accessible.
  default Optional<Path> hostData() throws IOException {
    return Optional.of(data());
  }

  /// Returns the file to which the node may append its events.
  default Path events() {
    return NodeSetup.NO_EVENTS;
  }

  /// Returns the folder of the node's configuration files, as the node sees it.
  Path templates();

  /// Returns the unexpected exits since the last call.
  List<UnexpectedExit> takeUnexpectedExits();

  /// Returns how the node has exited, if it has, whether or not that was expected.
  Optional<UnexpectedExit> exit();

  /// Returns the ID of the node's first process as seen from its [home][NodeHostLocation]; empty if
  /// it has none, or that is unknown.
  OptionalLong hostPid() throws IOException;

  /// Returns the ID of the server's process as [commands][#execute] see it; empty if it is down.
  default OptionalLong pid() throws IOException {
    return hostPid();
  }

  /// Returns what a tracer must know of the running node.
  default Tracee tracee() throws IOException {
    return new Tracee(hostPid().orElseThrow(() -> new IOException("the node is down")), data());
  }

  /// Runs a command where the node runs, even if the node is down. See [Runbook.Access#run].
  String execute(List<String> command, Duration timeout) throws IOException;

  /// Keeps the next exit from being reported as unexpected, unless it shows a failure.
  void expectShutdown();

  /// Waits up to `millis` for the node to exit, and returns whether it has.
  boolean awaitExit(long millis);

  /// Describes how the node exited.
  String describeExit() throws IOException;

  /// Stops the node gracefully.
  ///
  /// @return `false` if it is still running after a timeout
  boolean stop() throws IOException;

  /// Kills all processes of the node.
  void kill() throws IOException;

  void pause() throws IOException;

  void resume() throws IOException;

  /// Runs a user's command, and returns what it has written to both streams.
  static String output(ExternalCommand command, Duration timeout) throws IOException {
    try {
      return command.mergingErrors().timeout(timeout).interruptible().output();
    } catch (ExternalCommand.FailedException e) {
      throw new IOException(
          "the command " + e.reason() + (e.lastOutput().isEmpty() ? "" : ": " + e.lastOutput()), e);
    }
  }

  /// A running node, as a tracer sees it.
  ///
  /// @param pid its first process, as seen from its [home][NodeHostLocation]
  /// @param data the folder that a read-only disk protects, as the node sees it
  record Tracee(long pid, Path data) {}
}
