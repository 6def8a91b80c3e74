package dev.labrys.simulator.server;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.keyvalue.line.Dialer;
import dev.labrys.simulator.api.SimulatedSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// A system whose `start` command runs on a simulated operating system.
public interface ServerSystem extends SimulatedSystem {
  /// Returns the program for one run, whose requests go through `dialer`.
  Program program(Dialer dialer);

  /// Returns the faults that its clusters support.
  Capabilities capabilities() throws IOException;

  Duration electionTimeout();

  boolean reportsStatus();

  /// Returns the release of the system and the hashes of its binaries, unless it is a Java program.
  Optional<String> version() throws IOException;
}
