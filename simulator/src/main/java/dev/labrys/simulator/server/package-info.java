/// Operates simulated servers like real ones. A driver provides only their processes
/// ([ServerProcess]).
@NullMarked
package dev.labrys.simulator.server;

import org.jspecify.annotations.NullMarked;
