package dev.labrys.simulator.server;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Program;
import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.SimCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The capabilities of a cluster of simulated servers.
public final class ServerCapabilities {
  private ServerCapabilities() {}

  /// Returns the faults that a cluster of a program supports.
  public static Capabilities of(Program program, Set<Feature> features) {
    Capabilities all =
        SimCluster.capabilities(features)
            .with(Capability.SHIFT_CLOCK)
            .probed(Capability.DAMAGE_FILES, Optional.of("this needs processes or containers"));
    for (Capability admin :
        List.of(
            Capability.CHANGE_MEMBERS, Capability.TRANSFER_LEADERSHIP, Capability.TAKE_SNAPSHOTS)) {
      all =
          all.probed(
              admin,
              program.offers().contains(admin)
                  ? Optional.empty()
                  : Optional.of("the field 'admin' does not list that request"));
    }
    return all.with(program.runbook().capabilities());
  }
}
