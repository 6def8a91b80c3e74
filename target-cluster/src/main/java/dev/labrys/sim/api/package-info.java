/// The interface between the simulator and a Raft implementation. Start with [Node].
///
/// `docs/reference/simulator-protocol.md` defines the same inputs and outputs as lines of text, for
/// nodes in a child process. The inputs and outputs are in [dev.labrys.record.node].
@NullMarked
package dev.labrys.sim.api;

import org.jspecify.annotations.NullMarked;
