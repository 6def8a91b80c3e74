/// The simulator adapter of labrys-raft. It uses only the public node interface.
@NullMarked
package dev.labrys.raft.sim;

import org.jspecify.annotations.NullMarked;
