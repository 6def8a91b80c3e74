/// Runs a cluster of unmodified binaries in the simulator, with the clients, gateways and admin
/// requests of real runs.
@NullMarked
package dev.labrys.simulator.binary;

import org.jspecify.annotations.NullMarked;
