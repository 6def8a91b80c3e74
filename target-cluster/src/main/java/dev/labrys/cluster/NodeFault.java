package dev.labrys.cluster;

import dev.labrys.history.PublicApi;
import dev.labrys.history.Value;
import dev.labrys.history.record.FaultEffect;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/// A fault of your own. The nemesis chooses its times and its target, records it, and heals it
/// before the run ends, as it does with the `commands` of a system file. Select it as
/// `command:name=NAME`.
///
/// ```java
/// public void inject(Injection fault) throws IOException {
///   fault.target().kill();
///   fault.target().run("rm", "{data}/raft.log");
///   fault.target().start();
/// }
/// ```
///
/// It needs real nodes. One instance serves many runs at once, so keep state in the variables of
/// [#inject], which an action for [Injection#onHeal] can use.
@PublicApi
public interface NodeFault {
  /// Returns a name such as `read-only`.
  String name();

  /// Returns what the commands of this fault may cause in a correct system, such as
  /// [FaultEffect#MAY_CRASH]. Without that effect, a crash of the node is a violation. Kills,
  /// pauses and cuts need no declaration.
  default Set<FaultEffect> effects() {
    return Set.of();
  }

  /// Brings the fault into force. If this throws, the fault does not count, and is healed.
  void inject(Injection fault) throws IOException;

  /// One injection of a fault. Healing it undoes its steps, the last one first.
  ///
  /// A kill, stop, pause or cut is recorded as a fault of its own. It throws if the cluster does
  /// not support it, or if it would take the majority of an existing cluster.
  interface Injection {
    /// Returns the node that the plan has chosen.
    Node target();

    /// Returns all nodes of the cluster.
    List<Node> nodes();

    /// Cuts the link between two nodes, in both directions.
    void cut(Node first, Node second) throws IOException;

    /// Records a value, which the check of a workload finds in `Review.recorded`.
    void record(String name, Value value);

    /// Adds an action to the healing. It is repeated until it succeeds, and can't be performed if
    /// Labrys is killed; for that, use [Node#runOnHeal].
    void onHeal(Healing action);
  }

  /// An action that undoes a step of a fault.
  @FunctionalInterface
  interface Healing {
    void heal() throws IOException;
  }

  /// A node of the cluster.
  interface Node {
    NodeId id();

    /// Returns the address of one of its ports, such as `client`, which no proxy affects.
    Address address(String port);

    /// Runs a command on the node's host or in its container, even if the node is down. `{data}`
    /// stands for its data directory, and `{pid}` for the ID of its process.
    ///
    /// @return what the command has written to standard output and standard error
    /// @throws IOException if the command fails or times out
    String run(String... command) throws IOException;

    /// Adds a command to the healing. The host of an existing cluster runs it by itself if Labrys
    /// is killed, so it must be harmless if there is nothing to undo.
    void runOnHeal(String... command) throws IOException;

    /// Kills the node, until [#start] or the healing.
    void kill() throws IOException;

    /// Shuts the node down gracefully, until [#start] or the healing.
    void stop() throws IOException;

    /// Ends a [#kill] or a [#stop], and waits until the node is ready.
    void start() throws IOException;

    /// Suspends the node, until [#resume] or the healing.
    void pause() throws IOException;

    /// Ends a [#pause].
    void resume() throws IOException;
  }
}
