package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.harness.systemfile.artifacts.Memo;
import dev.labrys.history.Seed;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.LimitException;
import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.api.Nodes;
import dev.labrys.simulator.api.NotSimulatedException;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.jvm.Boot;
import dev.labrys.simulator.jvm.JavaCommand;
import dev.labrys.simulator.jvm.ServerNodes;
import dev.labrys.simulator.os.file.Durability;
import dev.labrys.simulator.protocol.ChildPool;
import dev.labrys.simulator.server.Placement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A system file's `start` command, which is a Java program, on the simulated operating system.
record SimulatedServers(
    SystemUnderTest system,
    Settings values,
    DescribedProgram program,
    BuildMode mode,
    Memo<Key, Hosts> started,
    Memo<List<String>, JavaCommand> commands)
    implements SimulatedSystem, ServerNodes.Program {
  static final VariedSetting FILE_SYSTEM =
      VariedSetting.of(FILE_SYSTEM_SETTING, "ext4", "ext4", "ext4", "posix");

  private static final int PROBE_NODES = 3;
  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
  private static final Map<Capability, Feature> ADMIN =
      Map.of(
          Capability.CHANGE_MEMBERS,
          Feature.MEMBERS,
          Capability.TRANSFER_LEADERSHIP,
          Feature.TRANSFER,
          Capability.TAKE_SNAPSHOTS,
          Feature.SNAPSHOT);

  record Key(Path file, List<String> options, List<Path> classPath) {}

  record Hosts(ChildPool pool, Set<Feature> features) {}

  /// The nodes of the first run, which shows whether they start and what they report.
  private record Probe(Nodes open, Set<Feature> features, Map<String, String> settings)
      implements SimulatedSystem {}

  @Override
  public Set<Feature> features() throws IOException {
    return hosts().features;
  }

  @Override
  public Map<String, String> settings() {
    return Map.of();
  }

  @Override
  public Nodes open() throws IOException {
    return new ServerNodes(hosts().pool.open(), this);
  }

  @Override
  public List<String> rejectedPatches() throws IOException {
    return program.rejectedPatches();
  }

  @Override
  public void stopIdleProcesses() throws IOException {
    hosts().pool.close();
  }

  @Override
  public List<String> crashMessages() {
    return program.crashMessages();
  }

  @Override
  public Boot boot(int node, List<Integer> members, boolean hasLostPower) throws IOException {
    Launch launch = launch(node, members);
    JavaCommand command = parse(launch.command());
    Durability model =
        Durability.valueOf(values.text(FILE_SYSTEM_SETTING).toUpperCase(Locale.ROOT));
    return new Boot(
        command.arguments(),
        command.properties(),
        launch.environment(),
        Optional.of(model).filter(_ -> hasLostPower));
  }

  private Launch launch(int node, List<Integer> members) {
    return program.launch(
        new Placement(
            NodeId.numbered(node),
            members.stream().map(NodeId::numbered).toList(),
            program,
            Release.OLDER));
  }

  private JavaCommand parse(List<String> words) throws IOException {
    return commands.get(words, () -> JavaCommand.parse(words));
  }

  /// @throws NotSimulatedException if the program can't run in the simulator
  private Hosts hosts() throws IOException {
    List<String> words = launch(1, List.of(1)).command();
    try {
      JavaCommand command = parse(words);
      Key key = new Key(system.recipe().file(), command.options(), command.classPath());
      return started.get(
          key,
          () -> {
            ChildPool pool =
                new ChildPool(Builds.jvmHost(command), mode.addNodeVariables(new HashMap<>()))
                    .limitedTo(Runtime.getRuntime().availableProcessors());
            try {
              return new Hosts(pool, probe(pool));
            } catch (IOException | RuntimeException e) {
              pool.close();
              throw e;
            }
          });
    } catch (IOException | AdapterException | LimitException e) {
      throw new NotSimulatedException(system.name(), e);
    }
  }

  private Set<Feature> probe(ChildPool pool) throws IOException {
    Set<Feature> features = EnumSet.of(Feature.PROCESS, Feature.UNORDERED);
    system.recipe().admin().capabilities().stream().map(ADMIN::get).forEach(features::add);
    ServerNodes nodes = new ServerNodes(pool.open(), this);
    int size = system.clusterSizes().stream().findFirst().orElse(PROBE_NODES);
    try (Simulation simulation =
        new Simulation(new Probe(nodes, features, Map.of()), size, size, new Seed(0))) {
      simulation.onCrash((node, reason) -> {
        throw new AdapterException(
            "n%d does not start: %s".formatted(node, reason.replace("\t", "\n  ")));
      });
      simulation.start();
      if (!simulation.runUntil(nodes::areServing, START_TIMEOUT.toNanos())) {
        throw new IOException(
            "its nodes do not answer on their client ports within a minute of virtual time; the log"
                + " of n1 ends with:\n"
                + nodes.tail(1));
      }
      features.addAll(nodes.declaredFeatures());
    }
    return Collections.unmodifiableSet(features);
  }
}
