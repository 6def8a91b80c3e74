package dev.labrys.raft.sim;

import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.sim.protocol.ProtocolServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Runs labrys-raft in a child process, where it can use only the public protocol. This shows which
/// bugs the simulator finds in a Raft that it knows nothing about.
public final class RaftChild {
  private static final String NO_MUTANT = "mutant=none";

  /// The timing that the system file's `election-timeout` describes.
  private static final List<String> TIMING =
      List.of("heartbeat=40ms", "election-min=100ms", "election-max=200ms");

  private RaftChild() {}

  public static void main(String[] args) throws IOException {
    ProtocolServer.serve(() -> new RaftAdapter(RaftChild::setup), SimulatedRaft.FEATURES);
  }

  private static RaftSetup setup(Map<String, String> settings) {
    List<String> options = new ArrayList<>(TIMING);
    settings.forEach((name, value) -> options.add(name + "=" + value));
    options.remove(NO_MUTANT);
    try {
      return RaftSetup.parse(options);
    } catch (IllegalArgumentException _) {
      // A system file varies each setting independently, but some read modes require these two.
      options.removeAll(List.of("check-quorum=false", "no-op=false"));
      return RaftSetup.parse(options);
    }
  }
}
