package dev.labrys.cluster.process;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.machine.NodeConditionInjector;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Probes the capabilities of process clusters .
public final class ProcessCapabilities {

  private ProcessCapabilities() {}

  /// Probes the capabilities for nodes that run `program`.
  public static Capabilities probe(Program program) throws IOException {
    return basic().with(NodeConditionInjector.probe(program));
  }

  /// Probes the capabilities for nodes that run `program` on other hosts.
  public static Capabilities probe(Program program, List<RemoteHost> hosts) {
    return basic()
        .with(NodeConditionInjector.probe(program, hosts.stream().map(RemoteHost::lease).toList()));
  }

  /// Returns `nodes` plus the capabilities that depend on the links.
  public static Capabilities withLinks(Capabilities nodes, Links links) {

    return links
        .add(nodes)
        .probed(
            Capability.TRIGGER_CRASHES,
            links.canIntercept()
                ? Optional.empty()
                : Optional.of("this needs the built-in proxies: use --links proxies"));
  }

  /// Returns the capabilities that need no preparation.
  static Capabilities basic() {
    return Capabilities.none().with(Set.of(Capability.KILL, Capability.STOP, Capability.PAUSE));
  }
}
