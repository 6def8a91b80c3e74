/// labrys-raft as a step function, which the simulator and the server run, and its client.
@NullMarked
package dev.labrys.raft.sim;

import org.jspecify.annotations.NullMarked;
