/// The requests, the client and the events that simulated and real nodes of labrys-raft share.
@NullMarked
package dev.labrys.raft.protocol;

import org.jspecify.annotations.NullMarked;
