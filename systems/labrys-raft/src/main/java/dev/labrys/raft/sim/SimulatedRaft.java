package dev.labrys.raft.sim;

import dev.labrys.cluster.AsyncClient;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.api.Nodes;
import dev.labrys.simulator.api.SimulatedSystem;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// labrys-raft in the simulator's own process.
public record SimulatedRaft(RaftSetup setup) implements SimulatedSystem {
  private static final Set<Feature> FEATURES =
      Collections.unmodifiableSet(
          EnumSet.complementOf(
              EnumSet.of(
                  Feature.CONFIG_AT_COMMIT,
                  Feature.CONFIG_AT_APPLY,
                  Feature.FLEXIBLE,
                  Feature.RESIGNS,
                  Feature.VOTES,
                  Feature.ACKNOWLEDGMENTS,
                  Feature.READ_INDEX,
                  Feature.ALWAYS_REPLIES,
                  Feature.DISK_ERRORS,
                  Feature.UNORDERED,
                  Feature.LEARNERS,
                  Feature.CAMPAIGN,
                  Feature.PROCESS,
                  Feature.INEXACT)));

  @Override
  public Set<Feature> features() {
    return FEATURES;
  }

  @Override
  public Map<String, String> settings() {
    return Map.of();
  }

  @Override
  public Nodes open() {
    return Nodes.of(() -> new RaftAdapter(setup, RaftAdapter.GroupCommit.ADJACENT_WRITES));
  }

  @Override
  public Optional<AsyncClient> client(Transport transport) {
    return Optional.of(new SessionClient(transport));
  }
}
