package dev.labrys.cluster;

import dev.labrys.history.PublicApi;
import dev.labrys.history.record.FaultEffect;
import java.io.IOException;
import java.util.Set;

/// A fault of your own. The nemesis chooses its times and its node, records it, and heals it before
/// the run ends, as it does with the `commands` of a system file. Select it as `command:name=NAME`.
///
/// It needs nodes that Labrys has started as processes or containers. One instance serves many runs
/// at once, so it must have no mutable state. If Labrys is killed, `labrys clean` removes the
/// nodes, but can't undo what the fault has done elsewhere.
@PublicApi
public interface NodeFault {
  /// Returns a name such as `read-only`.
  String name();

  /// Returns what the fault may cause in a correct system, such as [FaultEffect#MAY_CRASH]. Without
  /// that effect, a crash of the node is a violation.
  default Set<FaultEffect> effects() {
    return Set.of();
  }

  /// Brings the fault into force. If this throws, the fault does not count, and is healed.
  void inject(Target node) throws IOException;

  /// Undoes the fault. It is repeated until it succeeds, and must also work if there is nothing to
  /// undo.
  void heal(Target node) throws IOException;

  /// The node on which a fault acts.
  interface Target {
    NodeId id();

    /// Returns the address of one of its ports, such as `client`, which no network fault affects.
    Address address(String port);

    /// Runs a command in the node's container or namespace. `{data}` stands for its data directory.
    ///
    /// @throws IOException if the command fails or times out
    void run(String... command) throws IOException;
  }
}
