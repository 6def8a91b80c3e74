package dev.labrys.cluster.container;

import com.github.dockerjava.api.model.Info;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.machine.NodeConditionInjector;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.cluster.membership.MemberRejoins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// The capabilities of container clusters, as reported by the engine.
public final class ContainerCapabilities {
  private static final String REMOTE_ENGINE =
      "the engine is on another machine and can't access local files";

  private static final Set<Capability> FILE_CAPABILITIES =
      EnumSet.of(Capability.DAMAGE_FILES, Capability.WIPE_FILES, Capability.ROLL_BACK_FILES);

  private ContainerCapabilities() {}

  /// Probes the capabilities for containers that run `program`. Some faults require a
  /// [dev.labrys.cluster.machine.NodeProvision] before nodes start.
  public static Capabilities probe(Engine engine, Program program) throws IOException {
    return of(engine, program, NodeConditionInjector.probe(program));
  }

  /// Returns the capabilities of containers of `engine`.
  ///
  /// @param local the capabilities of this machine
  static Capabilities of(Engine engine, Program program, Capabilities local) throws IOException {
    Info info = Engine.call("query the Docker engine", () -> engine.client().infoCmd().exec());
    Capabilities all =
        Capabilities.none()
            .with(Set.of(Capability.KILL, Capability.STOP))
            .probed(Capability.PAUSE, pauseUnavailableReason(info))
            .with(local)
            .with(
                engine.isLocal()
                    ? Capabilities.none()
                    : NodeConditionInjector.allUnsupported(REMOTE_ENGINE));
    Path volumes = Path.of(String.valueOf(info.getDockerRootDir()), "volumes");
    if (!engine.isLocal() || !Files.isWritable(volumes)) {
      String reason = "this user has no write access to %s".formatted(volumes);
      all = all.probed(FILE_CAPABILITIES, Optional.of(reason));
      // Such a user does not own the processes of the containers either.
      all =
          all.probed(
              NodeProvision.TRACERS.enables(),
              Optional.of("only the user who runs the engine can trace its containers"));
      if (program instanceof Program.LateTimers) {
        all = all.with(Capability.STALL_TIMERS);
      }
      if (MemberRejoins.areNeeded(program)) {
        all = all.without(Capability.CHANGE_MEMBERS, reason);
      }
    }
    return all;
  }

  /// Returns why containers cannot be paused. A rootless engine on cgroups v1 has no freezer.
  private static Optional<String> pauseUnavailableReason(Info info) {
    return Optional.ofNullable(info.getRawValues().get("CgroupDriver"))
        .filter("none"::equals)
        .map(none -> "the engine is not allowed to use control groups");
  }
}
