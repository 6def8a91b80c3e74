/// A deterministic simulator for any Raft: one thread, virtual time, and simulated networks, disks
/// and clocks. It treats messages and files as bytes. Start with [Simulation].
@NullMarked
package dev.labrys.simulator;

import org.jspecify.annotations.NullMarked;
