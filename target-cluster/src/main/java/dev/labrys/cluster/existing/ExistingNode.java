package dev.labrys.cluster.existing;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.machine.MachineNode;
import dev.labrys.cluster.machine.NodeHostLocation;
import dev.labrys.history.record.UnexpectedExit;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/// A node of an existing cluster: a service behind a shell, or a pod.
///
/// Its [#state] is the one that Labrys has put it into, or else [NodeState#STOPPED] while it is
/// down on its own. Before a fault is injected, a [HostLease] stores the command that undoes it.
public interface ExistingNode extends MachineNode {
  /// Returns the address at which clients reach the node.
  Address client();

  /// Returns where the files of the node are.
  NodeHostLocation home();

  /// Returns the lease of the host on which [commands][#execute] run; empty if that can't hold one.
  Optional<HostLease> commandLease();

  /// Probes how the node can be stopped and paused, and whether its files can be damaged.
  Capabilities probe();

  /// Describes how Labrys reaches the node.
  String describe();

  /// Returns whether Labrys has ended the node, or may have, and has not started it again. It
  /// starts no other node, because an operator may have stopped that.
  boolean isHalted();

  /// Makes Labrys responsible for starting the node if it exits, until the result is closed.
  Closeable expectCrash() throws IOException;

  /// Starts a node that [is halted][#isHalted], or waits for its supervisor to do so.
  void start(Duration timeout) throws IOException;

  /// Notes that the node serves again.
  void onStarted() throws IOException;

  /// Deletes the pod of the node.
  void delete() throws IOException;

  /// Returns whether the node shows every sign of life that it has shown before, other than its
  /// status.
  boolean responds();

  /// Returns whether the server is seen to [react][Address#reacts] to a client.
  boolean reacts();

  /// Brings the [#log] up to date.
  void fetchLog() throws IOException;

  @Override
  default OptionalLong hostPid() {
    return OptionalLong.empty();
  }

  @Override
  default Path templates() {
    throw new UnsupportedOperationException("the nodes of an existing cluster have no templates");
  }

  /// A start says nothing about how long the server lives, so only its timeout ends the wait for
  /// one.
  @Override
  default boolean awaitExit(long millis) {
    Await.sleep(Duration.ofMillis(millis));
    return false;
  }

  @Override
  default String describeExit() {
    return "has exited";
  }

  @Override
  default Optional<UnexpectedExit> exit() {
    return Optional.empty();
  }

  /// The membership of an existing cluster is never changed.
  @Override
  default void expectShutdown() {}
}
