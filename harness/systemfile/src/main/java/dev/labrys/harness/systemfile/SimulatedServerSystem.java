package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SystemMissingException;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.UserCache;
import dev.labrys.cluster.keyvalue.line.Dialer;
import dev.labrys.cluster.keyvalue.line.SocketDialer;
import dev.labrys.harness.systemfile.access.StartupFailureDiagnoser;
import dev.labrys.harness.systemfile.artifacts.Memo;
import dev.labrys.history.Seed;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.api.NotSimulatedException;
import dev.labrys.simulator.jvm.JavaCommand;
import dev.labrys.simulator.jvm.JvmProcess;
import dev.labrys.simulator.jvm.JvmRuntime;
import dev.labrys.simulator.linux.SharedMachineConfig;
import dev.labrys.simulator.os.file.PowerLossPolicy;
import dev.labrys.simulator.os.file.Volume;
import dev.labrys.simulator.protocol.ChildPool;
import dev.labrys.simulator.server.BinaryProcess;
import dev.labrys.simulator.server.Placement;
import dev.labrys.simulator.server.ServerCapabilities;
import dev.labrys.simulator.server.ServerCluster;
import dev.labrys.simulator.server.ServerNodes;
import dev.labrys.simulator.server.ServerProcess;
import dev.labrys.simulator.server.ServerSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/// A system file's `start` command and gateway on a simulated operating system.
///
/// @param known provisional traits, which are present only while the system is being probed
record SimulatedServerSystem(
    SystemUnderTest system,
    Launcher launcher,
    SystemSettings chosen,
    Shared shared,
    Optional<Traits> known)
    implements ServerSystem {
  static final VariedSetting FILE_SYSTEM =
      VariedSetting.of(FILE_SYSTEM_SETTING, "ext4", "ext4", "ext4", "posix");

  private static final int PROBE_NODES = 3;
  private static final long PROBE_NANOS = 200_000_000;
  private static final int HASH_DIGITS = 16;

  /// What the runs of all systems share.
  ///
  /// @param commands the parsed commands of Java servers; expanding a class path opens every jar
  record Shared(
      Memo<List<Object>, Traits> traits,
      Memo<List<Object>, ChildPool> jvms,
      Memo<List<String>, JavaCommand> commands) {}

  /// @param jvms the child processes, if the servers run on the patched JDK
  /// @param gaps the gaps in the model with which the system starts
  record Traits(
      SharedMachineConfig installation,
      Optional<ChildPool> jvms,
      Set<Feature> features,
      Set<String> gaps,
      Optional<String> version) {}

  @Override
  public Set<Feature> features() throws IOException {
    return traits().features;
  }

  @Override
  public Map<String, String> settings() {
    return Map.of();
  }

  @Override
  public Program program(Dialer dialer) {
    return new DescribedProgram(launcher, chosen, dialer);
  }

  @Override
  public Capabilities capabilities() throws IOException {
    Capabilities servers = ServerCapabilities.of(program(SocketDialer.PLAIN), features());
    return traits().jvms.isPresent()
        ? JvmProcess.capabilities(servers)
        : BinaryProcess.capabilities(servers);
  }

  @Override
  public Duration electionTimeout() {
    return system.file().electionTimeout().with(chosen.options());
  }

  @Override
  public boolean reportsStatus() {
    return system.reportsStatus();
  }

  @Override
  public Optional<String> version() throws IOException {
    return system.file().driver() == SystemFile.DriverName.JVM
        ? Optional.empty()
        : traits().version;
  }

  @Override
  public List<String> rejectedPatches() throws IOException {
    return launcher.builds().rejectedPatches(launcher.file(), chosen.options());
  }

  @Override
  public void stopIdleProcesses() throws IOException {
    traits().jvms.ifPresent(ChildPool::close);
  }

  @Override
  public ServerNodes open() throws IOException {
    ServerProcess.Platform platform = platform();
    Optional<ChildPool> jvms = traits().jvms;
    return new ServerNodes(
        platform,
        jvms.isPresent()
            ? JvmProcess.driver(jvms.get().open(), this::parse)
            : BinaryProcess.driver());
  }

  /// @throws AdapterException if the command can't be simulated
  private JavaCommand parse(List<String> words) {
    try {
      return shared.commands.get(words, () -> JavaCommand.parse(words));
    } catch (IOException e) {
      throw new AdapterException(String.valueOf(e.getMessage()), e);
    }
  }

  private ServerProcess.Platform platform() throws IOException {
    String temporary = Volume.TEMPORARY_FOLDER.toString();
    Stream<String> needed =
        Stream.concat(
            system.file().preparation().needs().keySet().stream(),
            Stream.of(
                    system.file().server().start().stream(),
                    system.file().clients().gateway().stream(),
                    system.file().server().commands())
                .flatMap(commands -> commands)
                .map(command -> command.words().getFirst()));
    Set<Path> folders =
        needed
            .flatMap(name -> ExternalCommand.find(name).stream())
            .map(program -> program.resolveSibling(""))
            .collect(Collectors.toSet());
    // The order of the user's PATH decides which of two programs with one name runs.
    List<Path> order = PreparationFields.searchPath();
    String path =
        Stream.concat(
                folders.stream()
                    .sorted(
                        Comparator.<Path>comparingInt(order::indexOf).thenComparing(Path::toString))
                    .map(Path::toString),
                Stream.of("/usr/local/bin", "/usr/bin", "/bin"))
            .distinct()
            .collect(Collectors.joining(":"));
    Map<String, String> environment =
        new HashMap<>(Map.of("PATH", path, "HOME", temporary, "TMPDIR", temporary, "TZ", "UTC"));
    environment.put("PYTHONDONTWRITEBYTECODE", "1");
    if (system.fallsBackToStub()) {
      environment.put("JDK_JAVA_OPTIONS", JvmRuntime.SIMULATED_OPTION);
    }
    return new ServerProcess.Platform(
        traits().installation,
        PowerLossPolicy.valueOf(
            chosen.options().text(FILE_SYSTEM_SETTING).toUpperCase(Locale.ROOT)),
        environment,
        system.file().simulation().simulatedFiles().entrySet().stream()
            .collect(
                Collectors.toMap(file -> Path.of("/").resolve(file.getKey()), Map.Entry::getValue)),
        traits().gaps);
  }

  /// @throws NotSimulatedException if the system can't be simulated on this machine
  private Traits traits() throws IOException {
    if (known.isPresent()) {
      return known.get();
    }
    return system.file().simulatesJava() ? javaTraits() : binaryTraits();
  }

  private Traits binaryTraits() throws IOException {
    Path _ = SyscallStub.folder(system.name());
    List<Path> programs = launcher.programs();
    return shared.traits.get(
        List.of(system.file().path(), build(), programs),
        () -> probe(Optional.empty(), Optional.of(describe(programs))));
  }

  private Traits javaTraits() throws IOException {
    Program program = program(SocketDialer.PLAIN);
    NodeId first = NodeId.numbered(1);
    List<String> words =
        program.launch(new Placement(first, List.of(first), program, Release.OLDER)).command();
    try {
      JavaCommand command = parse(words);
      List<Object> key = List.of(system.file().path(), command.options(), command.classPath());
      ChildPool jvms = shared.jvms.get(key, () -> startPool(command));
      return shared.traits.get(
          List.of(key, probedSettings()), () -> probe(Optional.of(jvms), Optional.empty()));
    } catch (IOException | AdapterException | SystemMissingException e) {
      throw new NotSimulatedException(system.name(), e);
    }
  }

  private ChildPool startPool(JavaCommand command) throws IOException {
    Builds builds = launcher.builds();
    return new ChildPool(
            Builds.jvmHost(builds.instrument(command, launcher.file(), launcher.settings())),
            builds.mode().addNodeVariables(new HashMap<>()))
        .limitedTo(Runtime.getRuntime().availableProcessors());
  }

  /// Returns the settings that may change the features of the nodes. A probe costs half a run, so
  /// those that differ between the runs of a hunt are left out, and must not change them.
  private Settings probedSettings() {
    Set<String> drawn =
        system.variedSettings(Deployment.SIMULATION, Settings.NONE).stream()
            .filter(setting -> setting.values().size() > 1)
            .map(VariedSetting::name)
            .collect(Collectors.toSet());
    return chosen
        .options()
        .without(EnabledFixes.SETTING)
        .filter((name, _) -> !drawn.contains(name));
  }

  private Path build() throws IOException {
    return Path.of(
        Objects.requireNonNull(
                launcher.builds().get(launcher.file(), launcher.settings()).get("build"))
            .getFirst());
  }

  private String describe(List<Path> programs) throws IOException {
    List<String> parts = new ArrayList<>();
    launcher
        .printedVersion(launcher.releases().initial())
        .or(launcher::installedNumber)
        .ifPresent(parts::add);
    for (Path program : programs) {
      String hash = DigestUtils.sha256Hex(Files.readAllBytes(program));
      parts.add("%s sha256:%s".formatted(program.getFileName(), hash.substring(0, HASH_DIGITS)));
    }
    return String.join(", ", parts);
  }

  /// Starts a cluster, to see that it can start, and what it reports. Binaries start twice, because
  /// only a difference shows that they use an instruction that can't be trapped.
  private Traits probe(Optional<ChildPool> jvms, Optional<String> version) throws IOException {
    SequencedMap<Path, Path> mounts = new LinkedHashMap<>();
    mounts.put(Path.of("/labrys-build"), build());
    mounts.put(Path.of("/labrys-cache"), UserCache.folder());
    SharedMachineConfig installation =
        new SharedMachineConfig(
            () -> SyscallStub.folder(system.name()),
            mounts,
            system.file().simulation().refusedCalls());
    Set<Feature> features = EnumSet.of(Feature.PROCESS, Feature.UNORDERED);
    Traits found =
        new Traits(installation, jvms, EnumSet.copyOf(features), new HashSet<>(), version);
    StartupFailureDiagnoser probe =
        new StartupFailureDiagnoser(
            system.name(), jvms.isPresent() ? "java-servers.md" : "binaries.md");
    SimulatedServerSystem provisional =
        new SimulatedServerSystem(
            system,
            launcher,
            chosen,
            shared,
            Optional.of(
                new Traits(
                    installation.collecting(probe.missingCalls()),
                    jvms,
                    features,
                    Set.of(),
                    version)));
    long first = probe.perform(observer -> provisional.startCluster(found, observer));
    if (jvms.isEmpty()
        && probe.perform(observer -> provisional.startCluster(found, observer)) != first) {
      found.features.add(Feature.INEXACT);
      System.err.printf(
          "labrys: warning: two starts of %s with one seed differ, so its runs don't replay"
              + " exactly. It probably uses the instruction rdrand or rdseed, as std::random_device"
              + " does, which can't be trapped; let it use getrandom or /dev/urandom%n",
          system.name());
    }
    return found;
  }

  /// Adds to the features and gaps that are `found`.
  private void startCluster(Traits found, Observer observer) throws IOException {
    int size = system.clusterSizes().stream().findFirst().orElse(PROBE_NODES);
    try (Simulation simulation = new Simulation(this, size, size, new Seed(0));
        ServerCluster cluster = new ServerCluster(simulation, new SimCluster(simulation), this)) {
      simulation.observe(observer);
      cluster.start();
      simulation.run(PROBE_NANOS);
      ServerNodes nodes = (ServerNodes) simulation.processes().orElseThrow();
      found.features.addAll(nodes.declaredFeatures());
      if (cluster.completesRemovals()) {
        // A node that rejoins has been emptied, which ends what it has promised.
        found.features.remove(Feature.ACKNOWLEDGMENTS);
      }
      found.gaps.addAll(nodes.gaps());
    }
  }
}
