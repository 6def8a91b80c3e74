/// The binary encoding of messages and stored data.
@NullMarked
package dev.labrys.raft.wire;

import org.jspecify.annotations.NullMarked;
