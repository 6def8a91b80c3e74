package dev.labrys.raft.system;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.raft.sim.SimulatedRaft;
import dev.labrys.simulator.api.InProcessFactory;
import dev.labrys.simulator.api.SimulatedSystem;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The client of `labrys-raft.yaml`.
public record RaftProgramFactory() implements InProcessFactory {
  private static final String NAME = "labrys-raft";
  private static final String EVENTS = "report-events";
  private static final String CLOCK = "timer-clock";

  /// A planted bug may select lease reads, which no correct Raft could keep safe under clock skew.
  /// The other options that it overrides don't change what the system claims to tolerate.
  @Override
  public Settings resolve(Settings settings) {
    return settings.with(
        "reads", setup(settings).options().reads().name().toLowerCase(Locale.ROOT));
  }

  @Override
  public Program program(SystemSettings settings) {
    if (settings.deployment() == Deployment.RUNNING) {
      return RaftProgram.running(NAME, settings.keyPrefix());
    }
    List<String> options =
        Stream.concat(
                settings.options().without(EVENTS).without(CLOCK).assignments().stream()
                    .flatMap(option -> Stream.of("--set", option)),
                Stream.of("--clock", settings.options().text(CLOCK)))
            .toList();
    // Concurrent runs may reuse each other's ports, so each cluster gets a unique name.
    String unique = NAME + "-" + OwnerTag.next().text();
    if (settings.deployment() == Deployment.CONTAINERS) {
      return RaftProgram.inImage(unique, options).with(settings.extensions().commands());
    }
    RaftProgram program =
        RaftProgram.ofThisJvm(unique, options).with(settings.extensions().commands());
    return settings.options().isTrue(EVENTS) ? program : program.withoutEvents();
  }

  @Override
  public SimulatedSystem simulated(Settings settings) {
    return new SimulatedRaft(setup(settings));
  }

  @Override
  public ImageRecipe image(SystemSettings settings) {
    return RaftProgram.image(settings.image());
  }

  private static RaftSetup setup(Settings settings) {
    try {
      return RaftSetup.parse(settings.without(EVENTS).without(CLOCK).assignments());
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(e);
    }
  }
}
