/// A standalone Raft server: the core with TCP transport, disk storage and a client protocol.
@NullMarked
package dev.labrys.raft.node;

import org.jspecify.annotations.NullMarked;
