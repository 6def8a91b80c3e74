package dev.labrys.harness.systemfile;

import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Operations;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.ProgramFactory;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.container.ComposeSpec;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.harness.systemfile.artifacts.JavaCode;
import dev.labrys.history.record.Topology;
import dev.labrys.simulator.jvm.JvmRuntime;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// How the nodes of a system are built, started and accessed. [Field] describes the components.
record NodeRecipe(
    Path file,
    Optional<Path> base,
    String name,
    DriverName driver,
    DeclaredSettings settings,
    OperatorFields operator,
    ServerFields server,
    Roles roles,
    Operations operations,
    Preparation preparation,
    Optional<Library> library,
    Optional<AdapterFunctions> adapterFunctions,
    Optional<Template> start,
    Optional<Template> simulate,
    Optional<JavaClient> client,
    Optional<JavaCode> java,
    Addresses addresses,
    Template memberFormat,
    Map<String, Template> environment,
    Optional<Template> version,
    List<String> crashMessages,
    List<String> replaced,
    Map<String, String> simulatedFiles,
    List<String> refusedCalls,
    Optional<String> ready,
    Optional<Template> gateway,
    String image,
    Optional<ComposeSpec> compose,
    Administration admin,
    Map<NodeFiles.Part, String> dataFiles) {
  /// How the simulator runs the nodes.
  enum DriverName {
    /// The `start` command runs on the simulated Linux.
    BINARY,
    /// The `start` command runs on the patched JDK or, if there is none, like any binary.
    JVM,
    /// The `simulate` command hosts all nodes.
    ADAPTER,
    /// The class of the `client` provides the nodes, in every deployment.
    BUILT_IN
  }

  /// How nodes address each other.
  enum Addresses {
    /// Each node can use a different address for the same peer, so every link can have its own
    /// proxy.
    PER_LINK,
    /// All nodes must use the same host name and port for a peer.
    COMMON,
    /// All nodes must use the same IP address and port for a peer.
    IP,
    /// All nodes must use the same address for a peer, and reach it through an HTTP proxy.
    HTTP_PROXY
  }

  NodeRecipe {
    environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
    dataFiles = Map.copyOf(dataFiles);
  }

  /// Returns the Java client, if it also launches the nodes.
  Optional<ProgramFactory> factory() {
    if (driver != DriverName.BUILT_IN) {
      return Optional.empty();
    }
    return client.map(named ->
        ((JavaClient.Named) named).create(ProgramFactory.class, NodeRecipe.class.getClassLoader()));
  }

  /// Returns whether the simulator runs the `start` command.
  boolean simulatesServers() {
    return simulatesJava() || simulatesBinaries();
  }

  /// Returns whether the nodes can be simulated as binaries. A Java client rules that out because
  /// it uses real sockets, and an image because its programs are not on this machine.
  boolean simulatesBinaries() {
    return switch (driver) {
      case BINARY ->
          start.isPresent()
              && client.isEmpty()
              && image.isEmpty()
              && roles.all().isEmpty()
              && !server.logsGroups();
      case JVM -> fallsBackToStub();
      case ADAPTER, BUILT_IN -> false;
    };
  }

  /// Returns whether the nodes run on the patched JDK.
  boolean simulatesJava() {
    return driver == DriverName.JVM && JvmRuntime.obstacle().isEmpty();
  }

  boolean fallsBackToStub() {
    return driver == DriverName.JVM && !simulatesJava();
  }

  /// Returns whether the commands, the environment or the files of a node have a placeholder.
  boolean nodesUse(String placeholder) {
    return roles.all().stream().anyMatch(role -> role.recipe().nodesUse(placeholder))
        || Stream.of(
                start.stream(),
                environment.values().stream(),
                operator.nodeTemplates(),
                server.nodeTemplates())
            .flatMap(templates -> templates)
            .anyMatch(template -> template.has(placeholder));
  }

  /// Returns the known bugs of this system, or of the one that it extends.
  List<BugFolder> bugs() {
    return ReadyMadeSystems.bugsOf(base.orElse(file));
  }

  /// Returns whether the build can apply the fixes of known bugs.
  boolean isPatchable() {
    return bugs().stream().anyMatch(BugFolder::hasFix) && preparation.uses(Builds.PATCHES);
  }

  /// Returns the value of [Fixes#SETTING] in the form that nodes get; empty if the settings select
  /// the library without patches.
  Optional<String> fixesForNodes(Settings settings) {
    if (!isPatchable()) {
      return Optional.empty();
    }
    return Optional.ofNullable(settings.values().get(Fixes.SETTING))
        .map(text -> text.equals(Fixes.WATCHED) ? text : Fixes.of(settings, bugs()).toString());
  }

  /// Returns the recipe of a node's role.
  NodeRecipe of(NodeId node) {
    return roles.of(node).map(Roles.Role::recipe).orElse(this);
  }

  /// Returns the recipe of each role.
  List<NodeRecipe> variants() {
    return roles.all().isEmpty()
        ? List.of(this)
        : roles.all().stream().map(Roles.Role::recipe).toList();
  }

  boolean servesClients(NodeId node) {
    return roles.of(node).map(Roles.Role::servesClients).orElse(true);
  }

  Readiness readiness(NodeId node) {
    return of(node)
        .ready
        .<Readiness>map(Readiness.Line::new)
        .orElse(new Readiness.Port(servesClients(node) ? Program.CLIENT_PORT : Program.PEER_PORT));
  }

  Topology topology(List<NodeId> nodes) {
    return roles.topology(nodes, this);
  }
}
