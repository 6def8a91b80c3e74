/// Raft's invariants, checked against the events that nodes report. They hold for any correct
/// implementation; rules of one particular design belong in its adapter.
@NullMarked
package dev.labrys.sim.invariant;

import org.jspecify.annotations.NullMarked;
