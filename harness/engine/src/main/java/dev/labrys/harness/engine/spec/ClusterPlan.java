package dev.labrys.harness.engine.spec;

import dev.labrys.checker.run.raft.Waivers;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Release;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.VariedSetting;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.cluster.container.Image;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.cluster.process.RemoteHost;
import dev.labrys.harness.systemfile.EnabledFixes;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.harness.systemfile.Systems;
import dev.labrys.harness.systemfile.artifacts.UserJavaCode;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.Tolerance;
import dev.labrys.history.record.Topology;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.liveness.AvailabilityPlan;
import dev.labrys.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The cluster under test.
///
/// @param namedSystem the system under test
/// @param nodes the number of nodes
/// @param settings the settings that were chosen for the system
/// @param links the links between the nodes
/// @param image the image for containers, or the absolute path of a Dockerfile; empty for the
///   system's default
/// @param running the cluster file, if the run tests an existing cluster
/// @param java the Java code that was chosen besides that of the system file
/// @param hosts the machines on which the nodes run as processes; empty for this one
public record ClusterPlan(
    LazyNamedSystem<SystemUnderTest> namedSystem,
    Deployment deployment,
    int nodes,
    Settings settings,
    LinkPlan links,
    String image,
    Optional<ClusterFile> running,
    List<UserJavaCode> java,
    List<RemoteHost.Name> hosts) {

  /// The maximum number of nodes.
  public static final int MAX_NODES = 15;

  public static final int MIN_RECOVERY_SECONDS = 5;
  public static final int RECOVERY_ELECTIONS = 3;
  private static final Duration MIN_RECOVERY = Duration.ofSeconds(MIN_RECOVERY_SECONDS);

  public ClusterPlan {
    InvalidInputException.require(
        nodes >= 1 && nodes <= MAX_NODES,
        "the number of nodes must be between 1 and 15, not " + nodes);
    InvalidInputException.require(
        deployment != Deployment.SIMULATION || links.allowsEmbedded(),
        "--links is not supported in simulation");
    InvalidInputException.require(
        image.isEmpty() || deployment == Deployment.CONTAINERS,
        "--image requires containers, not " + deployment);
    InvalidInputException.require(
        image.isEmpty() || image.startsWith("/") || Image.isName(image),
        "invalid image name: " + image);
    InvalidInputException.require(
        running.isPresent() == (deployment == Deployment.RUNNING),
        "an existing cluster requires a cluster file");
    java = List.copyOf(java);
    hosts = List.copyOf(hosts);
    if (!hosts.isEmpty()) {
      InvalidInputException.require(
          deployment == Deployment.PROCESSES,
          "--hosts runs the nodes as processes, not as "
              + deployment
              + ": omit --deploy and --image");
      InvalidInputException.require(
          hosts.stream().map(RemoteHost.Name::destination).distinct().count() == hosts.size(),
          "--hosts names a host twice; use --nodes for more nodes than hosts");
      InvalidInputException.require(
          links.allowsEmbedded() || links instanceof LinkPlan.Kernel,
          "a Toxiproxy server would accept connections from any machine: with --hosts, use --links"
              + " proxies or kernel");
    }
  }

  /// Creates a plan for the system with the given name.
  public ClusterPlan(
      String system,
      Deployment deployment,
      int nodes,
      Settings settings,
      LinkPlan links,
      String image,
      Optional<ClusterFile> running) {
    this(
        new LazyNamedSystem<>(system, Systems::named),
        deployment,
        nodes,
        settings,
        links,
        image,
        running,
        List.of(),
        List.of());
  }

  /// Creates a plan for a cluster that the run starts.
  public ClusterPlan(
      String system,
      Deployment deployment,
      int nodes,
      Settings settings,
      LinkPlan links,
      String image) {
    this(system, deployment, nodes, settings, links, image, Optional.empty());
  }

  /// Returns the plan for an existing cluster.
  ///
  /// @param options system settings in addition to those in the file
  public static ClusterPlan of(ClusterFile running, Settings options) {
    return new ClusterPlan(
        running.system(),
        Deployment.RUNNING,
        running.nodes().size(),
        running.settings().with(options),
        new LinkPlan.Automatic(),
        "",
        Optional.of(running));
  }

  /// Returns whether something other than Labrys restarts a killed node, at once.
  public boolean hasExternalRestarts() {
    return running.filter(ClusterFile::hasExternalRestarts).isPresent();
  }

  /// Returns the names of the nodes.
  public List<NodeId> nodeNames() {
    return running
        .map(ClusterFile::nodes)
        .or(() -> deployment == Deployment.SIMULATION ? Optional.empty() : tested().fixedNodes())
        .orElseGet(() -> IntStream.rangeClosed(1, nodes).mapToObj(NodeId::numbered).toList());
  }

  /// Returns the roles of the nodes, and the rules of their groups.
  public Topology topology() {
    return deployment == Deployment.SIMULATION ? Topology.NONE : tested().topology(nodeNames());
  }

  /// Returns the number of nodes with its noun.
  public String nodesText() {
    return nodes == 1 ? "1 node" : nodes + " nodes";
  }

  /// Describes the deployment, including the name of an existing cluster.
  public String deploymentText() {
    return running
        .map(file -> "the running cluster " + file.name())
        .orElseGet(() ->
            hosts.isEmpty()
                ? deployment.toString()
                : "processes on " + String.join(", ", hostNames()));
  }

  /// Creates a plan with the default links and no base image.
  public ClusterPlan(String system, Deployment deployment, int nodes, Settings settings) {
    this(system, deployment, nodes, settings, new LinkPlan.Automatic(), "");
  }

  /// Returns a copy that uses kernel links if the links are the default, and proxies can't give the
  /// system the addresses that it needs.
  public ClusterPlan withCompatibleLinks() {
    return deployment != Deployment.SIMULATION
            && links.allowsEmbedded()
            && (tested().needsIpAddresses()
                || (!hosts.isEmpty() && tested().needsCommonAddresses()))
        ? with(new LinkPlan.Kernel())
        : this;
  }

  /// Returns the name of the system, or the path of its file.
  public String system() {
    return namedSystem.name();
  }

  /// Returns the name of the system or cluster, followed by the settings as the user wrote them.
  public String label(Settings chosen) {
    String name = running.map(ClusterFile::name).orElseGet(() -> tested().name());
    return (name + " " + chosen).strip();
  }

  /// Returns the paths of the code under test; see [SourcePaths#of].
  public Map<String, Path> sources() {
    return SourcePaths.of(tested().reference(), settings);
  }

  /// Returns the system under test.
  ///
  /// @throws InvalidInputException if the system is unknown
  public SystemUnderTest tested() {
    return namedSystem.value();
  }

  public SupportedOperations operations() {
    return userCode().operations(tested().operations(deployment));
  }

  /// Returns the Java code of the system file, and that which was chosen.
  public UserTestParts userCode() {
    return new UserTestParts(Stream.concat(tested().java().stream(), java.stream()).toList());
  }

  /// Returns the first of the user's own workloads, or else the default of the system.
  public String defaultWorkload() {
    return userCode().workloads().stream()
        .map(Workload::name)
        .findFirst()
        .orElseGet(tested()::defaultWorkload);
  }

  public boolean hasJavaClient() {
    return tested().hasJavaClient() || systemSettings().extensions().client().isPresent();
  }

  /// Returns the fixes of known bugs that are switched on.
  public EnabledFixes fixes() {
    SystemUnderTest tested = tested();
    return EnabledFixes.of(
        tested.isPatchable() ? tested.resolve(settings) : Settings.NONE, tested.bugs());
  }

  /// Returns the maximum election timeout of the system.
  ///
  /// @throws InvalidInputException if the settings are invalid
  public Duration electionTimeout() {
    return tested().electionTimeout(withFirstAlternatives().settings());
  }

  /// Returns the invariants that the system file waives.
  ///
  /// @throws InvalidInputException if the system file names an invariant that can't be waived
  public Waivers waivers() {
    List<String> names = tested().waivedInvariants();
    try {
      return Waivers.parse(names);
    } catch (IllegalArgumentException e) {
      throw InvalidInputException.in(system() + ": waived-invariants", e);
    }
  }

  /// Returns what the system tolerates with these settings, beyond what every Raft must.
  public Set<Tolerance> tolerances() {
    return tested().tolerances(deployment, settings);
  }

  /// Returns the recovery bound and the load that the system file sets. The file of a running
  /// cluster has its own limits on the load.
  public TestSettings testSettings() {
    return running.isPresent()
        ? tested().testSettings().without(TestSetting.RATE).without(TestSetting.CLIENTS)
        : tested().testSettings();
  }

  /// Returns the time within which a healthy majority must make progress.
  public Duration recovery(TestSettings chosen) {
    TestSettings all = chosen.or(testSettings());
    // After a split vote, the next election begins another timeout later.
    Duration elections = electionTimeout().multipliedBy(RECOVERY_ELECTIONS);
    // A client may lose a request before an election, and another during it.
    Duration retries =
        all.find(TestSetting.CLIENT_TIMEOUT).orElse(Duration.ZERO).multipliedBy(5).dividedBy(2);
    return all.find(TestSetting.RECOVERY)
        .orElse(Collections.max(List.of(MIN_RECOVERY, elections, retries)));
  }

  /// Returns the steps that test availability, with those of the possible faults that the system
  /// tolerates.
  public AvailabilityPlan availabilityPlan(Duration recovery, Predicate<Fault> isPossible) {
    // A real run begins with a leader.
    long electionNanos =
        deployment.has(Guarantee.VIRTUAL_TIME)
            ? RECOVERY_ELECTIONS * electionTimeout().toNanos()
            : 0;
    return new AvailabilityPlan(
        Math.max(TimeUnit.SECONDS.toNanos(2), electionNanos),
        electionTimeout(),
        recovery,
        fault -> canLoseNode() && tolerates(fault) && lasts(fault) && isPossible.test(fault));
  }

  /// Returns whether the system is meant to survive a fault. The timers of a real node are stalled
  /// by pausing its monotonic clock, which also extends its leases.
  public boolean tolerates(Fault fault) {
    Set<Hazard> hazards = notTolerated();
    return fault.avoids(hazards)
        && !(fault.kind() == FaultKind.STALL_TIMERS
            && hazards.contains(Hazard.CLOCK)
            && !deployment.has(Guarantee.VIRTUAL_TIME));
  }

  private boolean canLoseNode() {
    Topology topology = topology();
    return topology.rules().stream().noneMatch(rule -> rule.quorum() == Topology.Rule.ALL)
        && (topology.roles().isEmpty()
            ? nodes > 2
            : topology.groups(Map.of()).stream().anyMatch(role -> role.spare() > 0));
  }

  /// Returns the faults that can take a minority of this cluster away for a window.
  public List<Fault> minorityLosses() {
    return AvailabilityPlan.LOSSES.stream().filter(this::lasts).toList();
  }

  private boolean lasts(Fault fault) {
    return !hasExternalRestarts() || !fault.has(FaultEffect.STOPS_PROCESS);
  }

  /// Returns the configuration of nodes that the run starts.
  public SystemSettings systemSettings() {
    return new SystemSettings(
        deployment, settings, image, "", Credentials.NONE, userCode().extensions(deployment));
  }

  /// Throws an [InvalidInputException] if the system does not support the deployment.
  public void requireSupportedDeployment() {
    Set<Deployment> supported = tested().deployments();
    InvalidInputException.require(
        topology().roles().isEmpty() || nodeNames().size() == nodes,
        "%s has the nodes %s: omit --nodes, or change 'roles' in a file that extends it"
            .formatted(system(), nodeNames()));
    InvalidInputException.require(
        deployment == Deployment.SIMULATION
            || !tested().needsIpAddresses()
            || links instanceof LinkPlan.Kernel
            || links.allowsEmbedded(),
        system()
            + " needs IP addresses, so its traffic would bypass a Toxiproxy server: omit"
            + " --links");
    InvalidInputException.require(
        hosts.isEmpty() || nodes <= hosts.size() || !tested().needsIpAddresses(),
        "each node of %s needs an IP address of its own, so %d nodes need as many hosts"
            .formatted(system(), nodes));
    if (running.isEmpty() && !supported.contains(deployment)) {
      throw new InvalidInputException(
          "%s can be deployed as %s, not as %s%s"
              .formatted(
                  system(),
                  supported.stream().map(Deployment::toString).collect(Collectors.joining(" or ")),
                  deployment,
                  deployment == Deployment.SIMULATION
                      ? ", which needs 'driver: adapter', or a 'start' command without 'image',"
                          + " 'client', 'roles' and 'leader.group'"
                      : ""));
    }
  }

  public List<Runbook.Declaration> commands() {
    return Stream.concat(tested().commands(settings).stream(), javaFaults()).toList();
  }

  private Stream<Runbook.Declaration> javaFaults() {
    return userCode().extensions(deployment).commands().stream().map(Runbook.Command::declared);
  }

  /// Returns the release to which the nodes can change, if the settings select one.
  public Optional<Release> targetRelease() {
    return tested().targetRelease(settings);
  }

  /// Returns the default faults of the system, those in Java, and a change of all nodes to the
  /// [#targetRelease]. Its times are fixed, because a long election timeout could otherwise scale
  /// it out of the run.
  public String defaultFaults() {
    return tested().defaultFaults()
        + javaFaults().map(fault -> ",command:name=" + fault).collect(Collectors.joining())
        + targetRelease()
            .map(release ->
                ",%s:target=all,interval=8s,duration=1ms".formatted(FaultKind.changingTo(release)))
            .orElse("");
  }

  public Set<Hazard> notTolerated() {
    return tested().notTolerated(deployment, settings);
  }

  /// Returns sentences about what is not tested.
  public List<String> exclusions() {
    return tested().exclusions(deployment, settings);
  }

  public List<VariedSetting> variedSettings() {
    return tested().variedSettings(deployment, settings);
  }

  /// Returns the varied settings that are restricted to some values, as in `KEY=A,B`.
  public List<VariedSetting> alternatives() {
    List<VariedSetting> restricted = new ArrayList<>();
    for (VariedSetting varied : tested().variedSettings(deployment, Settings.NONE)) {
      String value = settings.text(varied.name());
      if (value.contains(",") && !varied.values().contains(value)) {
        restricted.add(VariedSetting.of(varied.name(), value.split(",", -1)));
      }
    }
    return restricted;
  }

  /// Returns a copy with the first value of each of the [#alternatives].
  public ClusterPlan withFirstAlternatives() {
    Settings first = settings;
    for (VariedSetting setting : alternatives()) {
      first = first.with(setting.name(), setting.values().getFirst());
    }
    return with(nodes, first);
  }

  /// Returns the settings, except those of the cluster file.
  public Settings ownSettings() {
    return running.map(file -> settings.changedFrom(file.settings())).orElse(settings);
  }

  /// Returns a copy with the given links.
  public ClusterPlan with(LinkPlan newLinks) {
    return new ClusterPlan(
        namedSystem, deployment, nodes, settings, newLinks, image, running, java, hosts);
  }

  /// Returns a copy with the given node count and settings.
  public ClusterPlan with(int newNodes, Settings newSettings) {
    return new ClusterPlan(
        namedSystem, deployment, newNodes, newSettings, links, image, running, java, hosts);
  }

  /// Returns a copy with the given system.
  public ClusterPlan withSystem(String system) {
    return new ClusterPlan(system, deployment, nodes, settings, links, image, running)
        .withJava(java)
        .withHosts(hosts);
  }

  /// Returns a copy with another deployment, and the default links.
  public ClusterPlan with(Deployment other) {
    return new ClusterPlan(system(), other, nodes, settings).withJava(java).withCompatibleLinks();
  }

  /// Returns a copy in which `overrides` replace the settings of the same names.
  public ClusterPlan overriding(Settings overrides) {
    return with(nodes, settings.with(overrides));
  }

  /// Returns a copy with the given Java code.
  public ClusterPlan withJava(List<UserJavaCode> code) {
    return new ClusterPlan(
        namedSystem, deployment, nodes, settings, links, image, running, code, hosts);
  }

  /// Returns a copy with the given image.
  public ClusterPlan withImage(String newImage) {
    return new ClusterPlan(
        namedSystem, deployment, nodes, settings, links, newImage, running, java, hosts);
  }

  /// Returns a copy whose nodes run on the given machines.
  public ClusterPlan withHosts(List<RemoteHost.Name> names) {
    return new ClusterPlan(
        namedSystem, deployment, nodes, settings, links, image, running, java, names);
  }

  public List<String> hostNames() {
    return hosts.stream().map(Object::toString).toList();
  }

  /// Returns whether a run filters the packets of its hosts, which would disturb any other run
  /// there.
  public boolean needsExclusiveHosts() {
    return !hosts.isEmpty() && links instanceof LinkPlan.Kernel;
  }

  /// Returns what to add to the cluster file before faults may take a majority; empty if they may.
  public Optional<String> majorityProtection() {
    return running.flatMap(file -> file.missing(ClusterFile.Consent.MAJORITY_LOSS));
  }

  /// Returns whether requests pass through a client or gateway that did not come with Labrys.
  public boolean hasUsersClient() {
    return userCode().extensions(deployment()).client().isPresent()
        || (!tested().isReadyMade() && (tested().hasJavaClient() || tested().hasGateway()));
  }
}
