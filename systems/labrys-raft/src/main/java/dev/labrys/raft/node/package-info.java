/// A standalone Raft server: the step function of `raft.sim` with real sockets, timers and files.
@NullMarked
package dev.labrys.raft.node;

import org.jspecify.annotations.NullMarked;
