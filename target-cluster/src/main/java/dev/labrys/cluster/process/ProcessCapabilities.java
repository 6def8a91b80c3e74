package dev.labrys.cluster.process;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.machine.MachineConditions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Probes the capabilities of process clusters on this machine.
public final class ProcessCapabilities {

  private ProcessCapabilities() {}

  /// Tries each fault on a throwaway process or file. Some faults require a
  /// [dev.labrys.cluster.machine.NodeProvision] before nodes start.
  public static Capabilities probe() {
    return basic().with(MachineConditions.probe());
  }

  /// Probes the capabilities for nodes that run `program`.
  public static Capabilities probe(Program program) {
    return basic().with(MachineConditions.probe(program));
  }

  /// Returns `nodes` plus the capabilities that depend on the links.
  public static Capabilities withLinks(Capabilities nodes, Links links) {
    boolean isLinux = System.getProperty("os.name").equals("Linux");
    return links
        .add(nodes)
        .without(
            Capability.CLASSIFY_MESSAGES, "real messages are opaque; use after=send or after=reply")
        .probed(
            Capability.TRIGGER_CRASHES,
            isLinux && links.canIntercept()
                ? Optional.empty()
                : Optional.of("this needs Linux and the built-in proxies"));
  }

  /// Returns the capabilities that need no preparation.
  static Capabilities basic() {
    return Capabilities.none()
        .with(Capability.KILL)
        .probed(Capability.PAUSE, pauseUnavailableReason());
  }

  /// Sends a harmless signal. `SIGSTOP` would leave a stopped process behind if this JVM were
  /// killed during the probe.
  private static Optional<String> pauseUnavailableReason() {
    try {
      // This process exits on its own if the JVM is killed.
      Process idle = ExternalCommand.builder(List.of("/bin/sh", "-c", "read nothing")).start();
      try {
        new ProcessGroup(idle.toHandle()).send(Signal.CONT);
      } finally {
        idle.destroyForcibly().onExit().join();
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("can't send signals: " + e.getMessage());
    }
  }
}
