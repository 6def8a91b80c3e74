package dev.labrys.nemesis;

import dev.labrys.history.record.FaultPhase;
import dev.labrys.nemesis.fault.Fault;

/// A phase transition of a fault that the nemesis injected or tried to inject.
///
/// @param timeNanos the time since the start of the run
/// @param entry the number of the fault in the run
/// @param fault the fault; its target is resolved once injection has started
/// @param detail why the fault failed or was missed, or a remark on its healing; otherwise empty
public record FaultIncident(
    long timeNanos, long entry, FaultPhase phase, Fault fault, String detail) {}
