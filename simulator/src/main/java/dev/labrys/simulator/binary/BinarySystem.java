package dev.labrys.simulator.binary;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.keyvalue.line.Dialer;
import dev.labrys.simulator.api.SimulatedSystem;
import java.io.IOException;
import java.time.Duration;

/// A system whose `start` command runs on the simulated Linux.
public interface BinarySystem extends SimulatedSystem {
  /// Returns the program for one run, whose requests go through `dialer`.
  Program program(Dialer dialer);

  /// Returns the faults that its clusters support.
  Capabilities capabilities() throws IOException;

  Duration electionTimeout();

  boolean reportsStatus();

  /// Returns the release of the system, and the hashes of its binaries.
  String version() throws IOException;
}
