package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.host.UserCache;
import dev.labrys.cluster.keyvalue.line.Dialer;
import dev.labrys.cluster.keyvalue.line.SocketDialer;
import dev.labrys.harness.systemfile.access.StartProbe;
import dev.labrys.harness.systemfile.artifacts.Memo;
import dev.labrys.history.Seed;
import dev.labrys.history.record.node.Observer;
import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.api.NotSimulatedException;
import dev.labrys.simulator.binary.BinaryCluster;
import dev.labrys.simulator.binary.BinaryNodes;
import dev.labrys.simulator.binary.BinarySystem;
import dev.labrys.simulator.jvm.JvmRuntime;
import dev.labrys.simulator.linux.Installation;
import dev.labrys.simulator.os.file.Durability;
import dev.labrys.simulator.os.file.Volume;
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

/// A system file's `start` command and gateway on the simulated Linux.
///
/// @param known provisional traits, which are present only while the system is being probed
record SimulatedBinaries(
    SystemUnderTest system,
    Launcher launcher,
    SystemSettings chosen,
    Memo<List<Object>, Traits> probes,
    Optional<Traits> known)
    implements BinarySystem {
  private static final int PROBE_NODES = 3;
  private static final long PROBE_NANOS = 200_000_000;
  private static final int HASH_DIGITS = 16;

  /// @param gaps the gaps in the model with which the system starts
  record Traits(
      Installation installation, Set<Feature> features, Set<String> gaps, String version) {}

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
    return BinaryCluster.capabilities(program(SocketDialer.PLAIN), features());
  }

  @Override
  public Duration electionTimeout() {
    return system.timeout().with(chosen.options());
  }

  @Override
  public boolean reportsStatus() {
    return system.reportsStatus();
  }

  @Override
  public String version() throws IOException {
    return traits().version;
  }

  @Override
  public BinaryNodes open() throws IOException {
    String temporary = Volume.TEMPORARY_FOLDER.toString();
    Stream<String> needed =
        Stream.concat(
            system.recipe().preparation().programs().keySet().stream(),
            Stream.of(
                    system.recipe().start().stream(),
                    system.recipe().gateway().stream(),
                    system.recipe().server().commands())
                .flatMap(commands -> commands)
                .map(command -> command.words().getFirst()));
    Set<Path> folders =
        needed
            .flatMap(name -> Preparation.find(name).stream())
            .map(program -> program.resolveSibling(""))
            .collect(Collectors.toSet());
    // The order of the user's PATH decides which of two programs with one name runs.
    List<Path> order = Preparation.searchPath();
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
    return new BinaryNodes(
        new BinaryNodes.Platform(
            traits().installation,
            Durability.valueOf(chosen.options().text(FILE_SYSTEM_SETTING).toUpperCase(Locale.ROOT)),
            environment,
            system.recipe().simulatedFiles().entrySet().stream()
                .collect(
                    Collectors.toMap(
                        file -> Path.of("/").resolve(file.getKey()), Map.Entry::getValue)),
            traits().gaps));
  }

  /// @throws NotSimulatedException if this machine can't simulate binaries
  private Traits traits() throws IOException {
    if (known.isPresent()) {
      return known.get();
    }
    Path stub = Stub.folder(system.name());
    Path build =
        Path.of(
            Objects.requireNonNull(
                    launcher.builds().get(launcher.file(), launcher.settings()).get("build"))
                .getFirst());
    List<Path> programs = launcher.programs();
    return probes.get(
        List.of(system.recipe().file(), build, programs),
        () -> {
          SequencedMap<Path, Path> mounts = new LinkedHashMap<>();
          mounts.put(Path.of("/labrys-build"), build);
          mounts.put(Path.of("/labrys-cache"), UserCache.folder());
          return probe(
              new Installation(stub, mounts, system.recipe().refusedCalls()), describe(programs));
        });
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

  /// Starts a cluster twice, to see that it can start, and that it does the same each time.
  private Traits probe(Installation installation, String version) throws IOException {
    Set<Feature> features = EnumSet.of(Feature.PROCESS, Feature.UNORDERED);
    Traits found = new Traits(installation, EnumSet.copyOf(features), new HashSet<>(), version);
    StartProbe probe = new StartProbe(system.name());
    SimulatedBinaries provisional =
        new SimulatedBinaries(
            system,
            launcher,
            chosen,
            probes,
            Optional.of(
                new Traits(
                    installation.collecting(probe.missingCalls()), features, Set.of(), version)));
    long first = probe.perform(observer -> provisional.startCluster(found, observer));
    if (probe.perform(observer -> provisional.startCluster(found, observer)) != first) {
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
        BinaryCluster cluster = new BinaryCluster(simulation, new SimCluster(simulation), this)) {
      simulation.observe(observer);
      cluster.start();
      simulation.run(PROBE_NANOS);
      BinaryNodes nodes = (BinaryNodes) simulation.processes().orElseThrow();
      found.features.addAll(nodes.declaredFeatures());
      found.gaps.addAll(nodes.gaps());
    }
  }
}
