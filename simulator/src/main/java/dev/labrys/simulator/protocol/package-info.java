/// Runs simulated nodes in a child process, as specified in `docs/reference/simulator-protocol.md`.
///
/// [ChildPool] is the simulator's side, and [dev.labrys.sdk.ProtocolServer] is the side of a child
/// written in Java.
@NullMarked
package dev.labrys.simulator.protocol;

import org.jspecify.annotations.NullMarked;
