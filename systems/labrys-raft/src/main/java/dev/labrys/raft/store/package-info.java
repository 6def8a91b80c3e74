/// Client sessions, which ensure that a retried command is executed once. See
/// [Sessions][dev.labrys.raft.store.Sessions].
@NullMarked
package dev.labrys.raft.store;

import org.jspecify.annotations.NullMarked;
