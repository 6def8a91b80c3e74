package dev.labrys.harness.systemfile;

import dev.labrys.checker.isolation.Level;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.LogPatterns;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.config.Yaml;
import dev.labrys.cluster.container.ComposeSpec;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.membership.MemberRejoins;
import dev.labrys.harness.systemfile.artifacts.UserJavaCode;
import dev.labrys.harness.systemfile.settings.DeclaredSettings;
import dev.labrys.harness.systemfile.settings.SelectedReleases;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.record.Tolerance;
import dev.labrys.history.record.Topology;
import dev.labrys.simulator.api.InProcessFactory;
import dev.labrys.simulator.jvm.JavaCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A system that can be tested, as its system file describes it. [Systems] finds one by name, and a
/// [Workspace] builds it.
///
/// Methods take the settings that were chosen, and apply the defaults. They throw
/// [InvalidInputException] if these are invalid or conflict.
///
/// @param lab the tree of the MIT labs for which the file was generated, if any
public record SystemUnderTest(SystemFile file, HuntFields hunts, Optional<LabTree> lab) {
  /// The name of the system that is tested by default.
  public static final String DEFAULT = "labrys-raft";

  public static final String DEFAULT_FAULTS = "partition,latency,kill,pause";

  public String name() {
    return file.name();
  }

  public String description() {
    return file.description();
  }

  /// Returns the settings that the file declares or implies.
  public DeclaredSettings settings() {
    return hunts.settings();
  }

  public TestSettings testSettings() {
    return file.testSettings();
  }

  public String defaultWorkload() {
    SupportedOperations operations = file.operations();
    return file.workload()
        .orElseGet(() ->
            operations.hasKeyValue()
                ? TestSetting.WORKLOAD.defaultValue().orElseThrow()
                : operations.models().getFirst());
  }

  public String defaultFaults() {
    return file.faults();
  }

  public boolean prefersSimulation() {
    return file.simulation().preferSimulation();
  }

  /// Returns whether each node has one status, as a member of the only Raft group.
  public boolean reportsStatus() {
    return file.roles().all().isEmpty() && file.server().reportsStatus();
  }

  /// Returns how proxies split peer traffic into messages; empty if that is unknown.
  public Optional<String> framing() {
    return file.server().framing();
  }

  public Set<Credentials.Kind> supportedCredentials() {
    return file.clients().sql().isPresent()
        ? Set.of(Credentials.Kind.PASSWORD)
        : Set.copyOf(file.clients().credentials());
  }

  public LogPatterns logPatterns() {
    return file.server().logPatterns().patterns();
  }

  public List<String> waivedInvariants() {
    return file.waivedInvariants();
  }

  public List<ControlExperiment> controls() {
    return hunts.verify();
  }

  /// Returns the findings that have a report, as the entries of a `known` list.
  public List<Yaml> reportedFindings() {
    return hunts.known();
  }

  /// Returns the text by which [Systems#named] finds this system from any working directory.
  public String reference() {
    return lab.map(tree -> tree.directory().toString())
        .orElse(isReadyMade() ? name() : file.path().toString());
  }

  /// Returns the values of all settings.
  public Settings resolve(Settings chosen) {
    Settings all = settings().resolve(lab.map(tree -> tree.resolve(chosen)).orElse(chosen));
    if (isPatchable()) {
      EnabledFixes _ = EnabledFixes.of(all, bugs());
    }
    file.clients().sql().ifPresent(sql -> sql.check(all));
    return file.factory().map(factory -> factory.resolve(all)).orElse(all);
  }

  /// Returns the bugs that are on record for this system.
  public List<BugFolder> bugs() {
    return file.bugs();
  }

  /// Returns whether the system has the setting of [EnabledFixes].
  public boolean isPatchable() {
    return file.isPatchable();
  }

  /// Returns whether the nodes of its patched library report probes in a deployment.
  public boolean reportsProbes(Deployment deployment) {
    return isPatchable() && deployment == Deployment.SIMULATION && !file.simulatesBinaries();
  }

  /// Returns whether a value from an untrusted source is safe to use. Free text can name a program
  /// or become part of a command, so it is safe only if the system file has it.
  public boolean isTrusted(String setting, String value) {
    return settings().find(setting).filter(declared -> declared.isSafe(value)).isPresent()
        || (setting.equals(EnabledFixes.SETTING) && isPatchable())
        || controls().stream()
            .anyMatch(control -> value.equals(control.settings().values().get(setting)))
        || Stream.concat(hunts.vary().all().stream(), hunts.varyInSimulation().all().stream())
            .anyMatch(varied -> varied.name().equals(setting) && varied.values().contains(value));
  }

  /// Returns the operations that clients can use. A built-in system can confine only get, put and
  /// compare-and-set to a key prefix.
  public SupportedOperations operations(Deployment deployment) {
    return file.driver() == SystemFile.DriverName.BUILT_IN && deployment == Deployment.RUNNING
        ? SupportedOperations.KEY_VALUE
        : file.operations();
  }

  /// Returns the Java file that the system file names.
  public Optional<UserJavaCode> java() {
    return file.java();
  }

  /// Returns whether a Java client replaces the line protocol.
  public boolean hasJavaClient() {
    return file.clients().javaClient().isPresent();
  }

  /// Returns whether its clients can't be tied to a node.
  public boolean clientsFindLeader() {
    return file.clients().client().filter(JavaClient.Named::findsLeader).isPresent();
  }

  public boolean isReadyMade() {
    return ReadyMadeSystems.contains(file.path());
  }

  /// Returns whether a gateway translates the line protocol.
  public boolean hasGateway() {
    return file.clients().gateway().isPresent();
  }

  /// Returns whether its requests are mapped to HTTP by the system file.
  public boolean mapsHttp() {
    return file.clients().http().hasRequests();
  }

  /// Returns whether all nodes know a peer by the same address, which is its own.
  public boolean needsOwnAddresses() {
    return needsIpAddresses() || file.server().addresses() == ServerFields.Addresses.COMMON;
  }

  /// Returns the maximum election timeout.
  public Duration electionTimeout(Settings chosen) {
    return file.electionTimeout().with(resolve(chosen));
  }

  /// Returns the level that the system promises; empty for linearizability.
  public Optional<Level> level(Settings chosen) {
    try {
      return file.level().map(name -> Level.parse(name.text(Template.values(resolve(chosen)))));
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(e);
    }
  }

  /// Returns the Compose file that sets up the nodes, if there is one.
  public Optional<ComposeSpec> compose() {
    return file.server().compose();
  }

  /// Returns the deployments in which Labrys can start the nodes.
  public Set<Deployment> deployments() {
    if (compose().isPresent()) {
      return Set.of(Deployment.CONTAINERS);
    }
    Set<Deployment> deployments = EnumSet.noneOf(Deployment.class);
    if (file.server().start().isPresent() || file.clients().javaClient().isPresent()) {
      deployments.addAll(List.of(Deployment.PROCESSES, Deployment.CONTAINERS));
    }
    if (file.driver() == SystemFile.DriverName.ADAPTER
        || file.simulatesServers()
        || file.factory().orElse(null) instanceof InProcessFactory) {
      deployments.add(Deployment.SIMULATION);
    }
    return deployments;
  }

  /// Returns the deployment to use if none is specified.
  public Deployment defaultDeployment() {
    if (compose().isPresent()) {
      return Deployment.CONTAINERS;
    }
    if (prefersSimulation() || !deployments().contains(Deployment.PROCESSES)) {
      return Deployment.SIMULATION;
    }
    return realDeployment();
  }

  /// Returns the default deployment of a test that can't be simulated.
  public Deployment realDeployment() {
    return file.server().image().isEmpty() ? Deployment.PROCESSES : Deployment.CONTAINERS;
  }

  /// Returns the default deployment of a hunt. A binary or a user's server is simulated only on
  /// request, since it may need more than the model has.
  public Deployment fastestDeployment() {
    boolean isOnRequest =
        file.driver() == SystemFile.DriverName.BINARY
            || (file.driver() == SystemFile.DriverName.JVM && !isReadyMade());
    return deployments().contains(Deployment.SIMULATION) && !isOnRequest
        ? Deployment.SIMULATION
        : defaultDeployment();
  }

  /// Returns whether a deployment runs whole servers on the simulated operating system.
  public boolean simulatesServers(Deployment deployment) {
    return deployment == Deployment.SIMULATION && file.simulatesServers();
  }

  /// Returns whether a deployment simulates servers that are native programs.
  public boolean simulatesBinaries(Deployment deployment) {
    return deployment == Deployment.SIMULATION && file.simulatesBinaries();
  }

  /// Returns whether the system asks for the patched JDK, which this machine cannot provide.
  public boolean fallsBackToStub() {
    return file.fallsBackToStub();
  }

  /// Returns whether all nodes must use the same IP address to reach a given node. This rules out
  /// proxies between nodes, so only the kernel can cut their links.
  public boolean needsIpAddresses() {
    return file.server().addresses() == ServerFields.Addresses.IP || compose().isPresent();
  }

  /// Returns whether all nodes must know a peer by the same host name and port.
  public boolean needsCommonAddresses() {
    return file.server().addresses() == ServerFields.Addresses.COMMON;
  }

  /// Returns whether a removed real node can be added again only with an empty data folder.
  public boolean rejoinsEmpty(SystemSettings chosen) {
    return file.clients().rejoin().isPresent()
        || file.factory()
            .filter(factory ->
                MemberRejoins.areNeeded(factory.program(chosen.with(resolve(chosen.options())))))
            .isPresent();
  }

  /// Returns the commands that can serve as faults.
  public List<Runbook.Declaration> commands(Settings chosen) {
    return file.operator()
        .commandsWith(resolve(chosen))
        .map(OperatorFields.Command::declared)
        .toList();
  }

  /// Returns the release to which the nodes can change, if the settings select one.
  public Optional<Release> targetRelease(Settings chosen) {
    return new SelectedReleases(resolve(chosen)).target();
  }

  /// Returns the numbers of nodes that hunts draw from; empty if any number is supported.
  public List<Integer> clusterSizes() {
    return fixedNodes().map(nodes -> List.of(nodes.size())).orElse(hunts.clusterSizes());
  }

  /// Returns the supported number of nodes that is nearest to `preferred`.
  public int sizeNearestTo(int preferred) {
    return clusterSizes().stream()
        .min(Comparator.comparingInt(size -> Math.abs(size - preferred)))
        .orElse(preferred);
  }

  /// Returns the names of the nodes, if the system prescribes them.
  public Optional<List<NodeId>> fixedNodes() {
    return compose()
        .map(spec -> List.copyOf(spec.nodes().keySet()))
        .or(() -> Optional.of(file.roles().nodes()).filter(nodes -> !nodes.isEmpty()));
  }

  /// Returns the roles of these nodes, and the rules of their groups.
  public Topology topology(List<NodeId> nodes) {
    return file.topology(nodes);
  }

  /// Returns the settings that hunts vary.
  public List<VariedSetting> variedSettings(Deployment deployment, Settings chosen) {
    Map<String, VariedSetting> varied = new LinkedHashMap<>();
    hunts.vary().all().forEach(setting -> varied.put(setting.name(), setting));
    if (deployment == Deployment.SIMULATION) {
      if (file.simulatesServers()) {
        VariedSetting disk = SimulatedServerSystem.FILE_SYSTEM;
        varied.putIfAbsent(disk.name(), disk);
      }
      hunts.varyInSimulation().all().forEach(setting -> varied.put(setting.name(), setting));
    }
    if (hunts.varyTogether().stream().anyMatch(chosen::has)) {
      hunts.varyTogether().forEach(varied::remove);
    }
    return List.copyOf(varied.values());
  }

  /// Returns what the system tolerates beyond what every Raft must.
  public Set<Tolerance> tolerances(Deployment deployment, Settings chosen) {
    return HuntFields.Rule.holding(hunts.tolerates(), deployment, conditions(chosen));
  }

  /// Returns the hazards that hunts and default faults avoid. Explicitly requested faults are still
  /// injected.
  public Set<Hazard> notTolerated(Deployment deployment, Settings chosen) {
    return HuntFields.Rule.holding(hunts.doesNotTolerate(), deployment, conditions(chosen));
  }

  /// Returns the settings that determine what the system tolerates. A working tree is expected to
  /// tolerate what the default release does.
  private Settings conditions(Settings chosen) {
    Settings all = resolve(chosen);
    return file.preparation()
        .library()
        .map(library ->
            all.with(Library.SETTING, library.releaseOrDefault(all.text(Library.SETTING))))
        .orElse(all);
  }

  /// Returns sentences about what is not tested, for reports.
  public List<String> exclusions(Deployment deployment, Settings chosen) {
    if (lab.isPresent()) {
      return LabTree.describeUntested(resolve(chosen)).stream().toList();
    }
    List<String> sentences = new ArrayList<>();
    String hazards =
        notTolerated(deployment, chosen).stream()
            .sorted()
            .map(Hazard::toString)
            .collect(Collectors.joining(", "));
    if (!hazards.isEmpty()) {
      sentences.add(
          "excluded from hunts and default faults, because %s does not tolerate them: %s"
              .formatted(name(), hazards));
    }
    if (simulatesServers(deployment)) {
      file.simulation()
          .replacedInSimulation()
          .forEach(part -> sentences.add("replaced in simulation, and so not tested: " + part));
    }
    return sentences;
  }

  /// Returns whether the simulated nodes of this system can be built with coverage instrumentation.
  public boolean canReportCode() {
    return file.simulatesJava()
        || file.simulation()
            .simulate()
            .filter(command ->
                JavaCommand.isJava(command.words().getFirst())
                    || file.preparation().needs().containsKey("go"))
            .isPresent();
  }
}
