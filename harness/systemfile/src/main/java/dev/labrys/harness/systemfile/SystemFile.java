package dev.labrys.harness.systemfile;

import static dev.labrys.cluster.config.InvalidFieldException.require;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.ProgramFactory;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.cluster.config.Default;
import dev.labrys.cluster.config.Doc;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.sql.SqlMapping;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.harness.systemfile.Placeholder.Accepts;
import dev.labrys.harness.systemfile.Placeholder.Scope;
import dev.labrys.harness.systemfile.artifacts.UserJavaCode;
import dev.labrys.harness.systemfile.settings.DeclaredSettings;
import dev.labrys.harness.systemfile.settings.Setting;
import dev.labrys.harness.systemfile.settings.TestSettings;
import dev.labrys.history.record.Topology;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.jvm.JavaCommand;
import dev.labrys.simulator.jvm.JvmRuntime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The contents of a system file, except its [HuntFields]. The reference and the schema are
/// generated from the [Doc]s of this record and of its parts.
record SystemFile(
    Path path,
    @Doc("The name in messages and reports.") String name,
    @Doc(
            key = "extends",
            value =
                "A built-in system whose fields this file inherits. `settings`, `environment`,"
                    + " `templates`, `commands`, `roles`, `groups` and `vary` are merged by key,"
                    + " and other fields replaced. A setting that gets a new default is no longer"
                    + " varied.")
        Optional<Base> base,
    @Doc("A one-line summary, which `labrys systems` shows for built-in systems.")
        @Default(Default.EMPTY)
        String description,
    @Doc(
            "How the simulator runs the nodes. `binary`: `start`, on [a simulated"
                + " Linux](../how-to/binaries.md). `jvm`: `start`, on [a patched"
                + " JDK](../how-to/java-servers.md). `adapter`: `simulate`. `built-in`: the class"
                + " of `client`, as for labrys-raft.")
        @Default("binary")
        DriverName driver,
    @Doc(
            "The maximum election timeout, including its random part: `300ms`, or with a setting,"
                + " `\"{timeout}ms\"` or `2 * {timeout}ms`. Hunts scale their faults by it.")
        ElectionTimeout electionTimeout,
    TestSettings testSettings,
    @Doc(
            "Settings and their defaults. Each is a placeholder, and `--set KEY=VALUE` overrides"
                + " it. One with an empty default is required. Values may contain `{here}`. A"
                + " boolean or integer default implies that type. The long form, `{default: 5,"
                + " type: integer, values: [5, 50], description: TEXT}`, may omit any part. The"
                + " types are `boolean`, `integer`, `per-node` (a boolean or integer for each node"
                + " of an adapter, as in `1/64/8`), `duration`, `word`, `version`, `text`,"
                + " `arguments` (several words) and `file` (the placeholder is the file's text)."
                + " The last two may contain the placeholders of `start`. In a saved run, the last"
                + " three require `--trust`. An argument of `start` or a variable is omitted if a"
                + " setting in it has no value.")
        @Default(Default.EMPTY)
        DeclaredSettings settings,
    @Doc(
            "Environment variables of `start` and `simulate`. A server inherits only a few"
                + " others, such as `PATH`. For `simulate`, the placeholders of a node are empty.")
        @Accepts(Scope.START)
        Map<String, Template> environment,
    @Doc(
            "[The kinds of node](../how-to/roles.md), by name. Each may have its own `start`,"
                + " `init`, `first-node`, `other-nodes`, `image`, `ports`, `environment`,"
                + " `templates`, `ready`, `member-format`, `status`, `group-status` and `leader`.")
        @Default(Default.EMPTY)
        Roles roles,
    @Doc("What a group, a family of groups or a role needs to be available.")
        Map<String, Roles.Group> groups,
    @Doc(
            "The default of `run --workload`, if not `mixed` or, without `key-value`, the first"
                + " of `operations`.")
        Optional<String> workload,
    @Doc(
            key = "operations",
            value =
                "What a server offers, if not just `key-value` (get, put and compare-and-set). Any"
                    + " other entry is a model whose [operations](operations.md) it has itself,"
                    + " such as `watch`. Hunts draw their workloads. With `http`, the default is"
                    + " what it maps.")
        List<String> listedOperations,
    @Doc(
            "The [level](levels.md) that the system promises, if not linearizability. It may be a"
                + " setting.")
        @Accepts(Scope.SETTINGS)
        Optional<Template> level,
    @Doc(
            "A Java file with [your own workloads, client or faults](../how-to/own-test.md),"
                + " relative to this file. Runs and hunts then use its workloads by default.")
        Optional<UserJavaCode> java,
    @Doc("The default of `run --faults`. Impossible ones are skipped.")
        @Default(SystemUnderTest.DEFAULT_FAULTS)
        String faults,
    @Doc(
            "[Invariants](checks.md#waiving-an-invariant) that don't apply to this design, such"
                + " as `commitment`. Every summary lists them.")
        List<String> waivedInvariants,
    PreparationFields preparation,
    ServerFields server,
    ClientFields clients,
    OperatorFields operator,
    SimulationFields simulation) {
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

  /// The built-in system file that a file extends.
  record Base(Path path) {}

  SystemFile {
    checkDriver(driver, server, clients, simulation);
    require(
        clients.client().stream().allMatch(client -> client.classPath().isEmpty())
            || server.start().isPresent()
            || server.compose().isPresent(),
        "client",
        "a client with a 'classpath' requires 'start'");
    require(
        clients.sql().isEmpty() || level.isPresent(),
        "sql",
        "'sql' requires the 'level' that the database promises");
    Set<Credentials.Kind> needed =
        server.compose().map(spec -> spec.credentials().kinds()).orElse(Set.of());
    require(
        clients.credentials().containsAll(needed),
        "compose",
        "the client must support %s, and list that under 'credentials'".formatted(needed));
  }

  private static void checkDriver(
      DriverName driver, ServerFields server, ClientFields clients, SimulationFields simulation) {
    require(
        simulation.simulate().isEmpty() || driver == DriverName.ADAPTER,
        "simulate",
        "'simulate' requires 'driver: adapter'");
    switch (driver) {
      case BINARY ->
          requirePresent(server.start().isPresent() || server.compose().isPresent(), "start");
      case ADAPTER -> {
        requirePresent(simulation.simulate().isPresent(), "simulate");
        require(clients.sql().isEmpty(), "sql", "'sql' is the only client: omit 'simulate'");
      }
      case BUILT_IN -> {
        requirePresent(clients.client().isPresent(), "client");
        require(
            server.start().isEmpty(),
            "driver",
            "'driver: built-in' ignores 'start'; use 'driver: binary'");
      }
      case JVM -> {
        requirePresent(server.start().isPresent(), "start");
        require(
            JavaCommand.isJava(server.start().orElseThrow().words().getFirst()),
            "driver",
            "'driver: jvm' requires a 'start' that runs 'java' directly; use 'driver: binary'");
        String unsupported = "'driver: jvm' does not support '%s'; use 'driver: binary'";
        require(clients.client().isEmpty(), "client", unsupported.formatted("client"));
        require(clients.sql().isEmpty(), "sql", unsupported.formatted("sql"));
        require(server.init().isEmpty(), "init", unsupported.formatted("init"));
      }
    }
  }

  private static void requirePresent(boolean isPresent, String key) {
    require(isPresent, key, "the field '%s' is missing".formatted(key));
  }

  /// Returns the declared settings, and those that other fields imply.
  DeclaredSettings allSettings() {
    DeclaredSettings all = isPatchable() ? settings.with(EnabledFixes.DECLARATION) : settings;
    return simulatesServers()
        ? all.with(Setting.of(SimulatedSystem.FILE_SYSTEM_SETTING, "ext4", "ext4", "posix"))
        : all;
  }

  /// Returns the operations that are listed, or else those that the client implies.
  SupportedOperations operations() {
    List<String> implied =
        clients.sql().isPresent() ? SqlMapping.MODELS : clients.http().operations();
    return SupportedOperations.of(listedOperations.isEmpty() ? implied : listedOperations);
  }

  /// Returns the Maven coordinates of the libraries, including a JDBC driver.
  List<Template> libraries() {
    return Stream.concat(
            preparation.maven().stream(), clients.sql().flatMap(SqlFields::library).stream())
        .toList();
  }

  /// Returns the [#libraries], and those of the coverage tool if it is enabled.
  List<String> coordinates(Map<String, List<String>> values) {
    List<Template> all = new ArrayList<>(libraries());
    if (CoverageTool.isEnabled(values)) {
      preparation.coverage().ifPresent(tool -> all.addAll(tool.maven()));
    }
    return all.stream().map(library -> library.text(values)).toList();
  }

  /// Returns whether the libraries or the build depend on a placeholder.
  boolean buildUses(String placeholder) {
    return Stream.concat(libraries().stream(), preparation.build().stream())
        .anyMatch(step -> step.has(placeholder));
  }

  /// Returns the Java client, if it also launches the nodes.
  Optional<ProgramFactory> factory() {
    if (driver != DriverName.BUILT_IN) {
      return Optional.empty();
    }
    return clients
        .client()
        .map(named -> named.create(ProgramFactory.class, SystemFile.class.getClassLoader()));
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
          server.start().isPresent()
              && clients.javaClient().isEmpty()
              && server.image().isEmpty()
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
    return roles.all().stream().anyMatch(role -> role.file().nodesUse(placeholder))
        || Stream.of(
                environment.values().stream(), operator.nodeTemplates(), server.nodeTemplates())
            .flatMap(templates -> templates)
            .anyMatch(template -> template.has(placeholder));
  }

  /// Returns the known bugs of this system, or of the one that it extends.
  List<BugFolder> bugs() {
    return ReadyMadeSystems.bugsOf(base.map(Base::path).orElse(path));
  }

  /// Returns whether the build can apply the fixes of known bugs.
  boolean isPatchable() {
    return bugs().stream().anyMatch(BugFolder::hasFix) && buildUses(Builds.PATCHES);
  }

  /// Returns the value of [EnabledFixes#SETTING] in the form that nodes get; empty if the settings
  /// select the library without patches.
  Optional<String> fixesForNodes(Settings settings) {
    if (!isPatchable()) {
      return Optional.empty();
    }
    return Optional.ofNullable(settings.values().get(EnabledFixes.SETTING))
        .map(text ->
            text.equals(EnabledFixes.WATCHED)
                ? text
                : EnabledFixes.of(settings, bugs()).toString());
  }

  /// Returns this file as it applies to a node's role.
  SystemFile of(NodeId node) {
    return roles.of(node).map(Roles.Role::file).orElse(this);
  }

  /// Returns this file as it applies to each role.
  List<SystemFile> variants() {
    return roles.all().isEmpty()
        ? List.of(this)
        : roles.all().stream().map(Roles.Role::file).toList();
  }

  boolean servesClients(NodeId node) {
    return roles.of(node).map(Roles.Role::servesClients).orElse(true);
  }

  Readiness readiness(NodeId node) {
    return of(node)
        .server
        .ready()
        .<Readiness>map(Readiness.Line::new)
        .orElse(new Readiness.Port(servesClients(node) ? Program.CLIENT_PORT : Program.PEER_PORT));
  }

  Topology topology(List<NodeId> nodes) {
    return roles.topology(nodes, this);
  }
}
