package dev.labrys.simulator.api;

import dev.labrys.cluster.ProgramFactory;
import dev.labrys.cluster.Settings;

/// A system whose nodes can also run in the simulator's own process.
public interface InProcessFactory extends ProgramFactory {
  SimulatedSystem simulated(Settings settings);
}
