package dev.labrys.system.raft;

import dev.labrys.cluster.Control;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.SimulatedSystem;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.SystemUnderTest;
import dev.labrys.cluster.Tolerance;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.host.RunTag;
import dev.labrys.raft.RaftOptions;
import dev.labrys.raft.mutant.RaftSetup;
import dev.labrys.raft.sim.SimulatedRaft;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/// The built-in Raft implementation.
public final class RaftSystem implements SystemUnderTest {
  /// Turns off the events of real nodes, to measure which bugs are found without them.
  private static final String NO_EVENTS = "report-events=false";

  /// All safe settings except the timeouts. [RaftOptions] rejects the combinations that conflict.
  private static final List<VariedSetting> VARIED =
      List.of(
          VariedSetting.of("reads", "index", "index", "lease", "lease", "log"),
          VariedSetting.of("pre-vote", "true", "false"),
          VariedSetting.of("check-quorum", "true", "false"),
          VariedSetting.of("no-op", "true", "true", "true", "false"),
          VariedSetting.of("snapshot-entries", "0", "5", "20", "200"),
          VariedSetting.of("snapshot-chunk", "64k", "64k", "256"),
          VariedSetting.of("batch-entries", "1", "20", "1000"),
          VariedSetting.of("batch-bytes", "1m", "1m", "1m", "256"),
          VariedSetting.of("pipeline", "1", "8", "64"),
          VariedSetting.of("waiting-requests", "10000", "10000", "10000", "16"),
          VariedSetting.of("lease-permille", "900", "900", "900", "500"));

  @Override
  public String name() {
    return "labrys-raft";
  }

  @Override
  public String description() {
    return "Labrys's own Raft: the default";
  }

  @Override
  public List<Control> controls() {
    return List.of(
        new Control(List.of(), "", "", true), new Control(List.of("reads=local"), "", "", false));
  }

  @Override
  public Program program(SystemSettings settings) {
    setup(settings);
    List<String> options =
        raftOptions(settings).stream().flatMap(option -> Stream.of("--set", option)).toList();
    // Concurrent runs may reuse each other's ports, so each cluster gets a unique name.
    String unique = name() + "-" + RunTag.next().text();
    return switch (settings.deployment()) {
      case CONTAINERS -> RaftProgram.inImage(unique, options);
      case PROCESSES, SIMULATION -> {
        RaftProgram program = RaftProgram.ofThisJvm(unique, options);
        yield settings.options().contains(NO_EVENTS) ? program.withoutEvents() : program;
      }
      case RUNNING -> RaftProgram.running(name(), settings.keyPrefix());
    };
  }

  @Override
  public Optional<SimulatedSystem> simulated(SystemSettings settings) {
    return Optional.of(new SimulatedRaft(setup(settings)));
  }

  @Override
  public ImageRecipe image(SystemSettings settings) {
    return RaftProgram.image(settings.image());
  }

  @Override
  public Duration electionTimeout(SystemSettings settings) {
    return Duration.ofNanos(setup(settings).options().electionMaxNanos());
  }

  @Override
  public Set<Deployment> deployments() {
    return EnumSet.allOf(Deployment.class);
  }

  @Override
  public String defaultFaults() {
    return SystemUnderTest.super.defaultFaults() + ",stall-timers";
  }

  @Override
  public boolean hasNativeWorkloads() {
    return true;
  }

  @Override
  public Optional<String> framing() {
    return Optional.of(RaftProgram.FRAMING);
  }

  @Override
  public List<VariedSetting> variedSettings(SystemSettings settings) {
    List<VariedSetting> timeouts =
        settings.deployment() == Deployment.SIMULATION
            ? timeouts("40ms", "100ms", "200ms")
            : timeouts("50ms", "250ms", "500ms");
    // The timeouts depend on each other, so setting one disables all of them.
    boolean hasTimeout =
        timeouts.stream()
            .anyMatch(timeout -> settings.options().stream().anyMatch(timeout::isSetBy));
    return hasTimeout ? VARIED : Stream.concat(VARIED.stream(), timeouts.stream()).toList();
  }

  @Override
  public SequencedMap<String, String> settingDescriptions() {
    SequencedMap<String, String> descriptions = new LinkedHashMap<>();
    Iterator<String> defaults = RaftOptions.DEFAULTS.keyValues().iterator();
    RaftOptions.keys().values().forEach(text -> descriptions.put(defaults.next(), text));
    return descriptions;
  }

  /// Returns true: all settings are parsed as numbers or keywords.
  @Override
  public boolean isTrusted(String setting, Deployment deployment) {
    return true;
  }

  private static List<VariedSetting> timeouts(String heartbeat, String min, String max) {
    return List.of(
        VariedSetting.of("heartbeat", heartbeat),
        VariedSetting.of("election-min", min),
        VariedSetting.of("election-max", max));
  }

  @Override
  public Set<Tolerance> tolerances(SystemSettings settings) {
    // A planted bug may override options, but does not change what the system claims.
    RaftOptions claimed =
        RaftOptions.DEFAULTS
            .with("reads", "log")
            .withAll(
                settings.options().stream()
                    .filter(option -> option.matches("\\s*(pre-vote|check-quorum|no-op)\\s*=.*"))
                    .toList());
    Set<Tolerance> tolerances = EnumSet.of(Tolerance.NEW_NODES);
    if (claimed.hasPreVote() && claimed.hasCheckQuorum()) {
      tolerances.add(Tolerance.PARTIAL_PARTITIONS);
    }
    if (claimed.hasPreVote() || claimed.hasCheckQuorum()) {
      tolerances.add(Tolerance.MEMBERSHIP_CHANGES);
    }
    if (setup(settings).options().reads() != RaftOptions.Reads.LEASE) {
      tolerances.add(Tolerance.CLOCK_SKEW);
    }
    if (claimed.hasNoop()) {
      tolerances.add(Tolerance.IDLE_PERIODS);
    }
    if (settings.deployment() != Deployment.SIMULATION) {
      tolerances.add(Tolerance.CORRUPT_FILES);
    }
    return tolerances;
  }

  private static List<String> raftOptions(SystemSettings settings) {
    return settings.options().stream().filter(option -> !option.equals(NO_EVENTS)).toList();
  }

  private static RaftSetup setup(SystemSettings settings) {
    try {
      return RaftSetup.parse(raftOptions(settings));
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(e);
    }
  }
}
