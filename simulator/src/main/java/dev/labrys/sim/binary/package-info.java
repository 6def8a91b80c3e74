/// Runs a cluster of unmodified binaries in the simulator, with the clients, gateways and admin
/// requests of real runs.
@NullMarked
package dev.labrys.sim.binary;

import org.jspecify.annotations.NullMarked;
