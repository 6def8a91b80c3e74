package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.credentials.Tls;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.keyvalue.KeyValueClient;
import dev.labrys.cluster.keyvalue.MalformedReplyException;
import dev.labrys.cluster.keyvalue.NotDoneException;
import dev.labrys.cluster.keyvalue.line.Dialer;
import dev.labrys.cluster.keyvalue.line.LineClient;
import dev.labrys.cluster.keyvalue.line.LineStatus;
import dev.labrys.cluster.keyvalue.line.LineStore;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.harness.systemfile.access.HttpProxies;
import dev.labrys.harness.systemfile.settings.SelectedReleases;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.ReplicaHash;
import dev.labrys.history.record.Topology;
import dev.labrys.sdk.internal.FixSwitches;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

/// The program of a system defined in a YAML file.
final class DescribedProgram
    implements Program,
        Program.KeyPrefix,
        Program.Replicas,
        Program.Portable,
        Program.Diagnostics,
        Closeable {
  private static final Duration ADMIN_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration PREFIX_TIMEOUT = Duration.ofSeconds(15);

  private final SystemFile file;
  private final Builds builds;
  private final Launcher launcher;
  private final Runbook runbook;
  private final SystemSettings system;
  private final NodeEndpoints endpoints;
  private final StatusRequests statuses;

  /// The values of the cluster-wide placeholders. Computed when the first node starts.
  private Map<String, List<String>> values = Map.of();

  private Optional<ClientFactory> clients = Optional.empty();

  /// The nodes for which a removal has been requested, and no later addition has succeeded.
  private final Set<NodeId> removed = new ConcurrentSkipListSet<>();

  /// For each node that has rejoined without its data, the members at that time.
  private final Map<NodeId, List<NodeId>> rejoined = new ConcurrentHashMap<>();

  private final Map<NodeId, Integer> rejoinCounts = new ConcurrentHashMap<>();

  /// The nodes that have been launched.
  private final Map<NodeId, NodeSetup> setups = new ConcurrentHashMap<>();

  /// The placeholders with which each was last launched.
  private final Map<NodeId, Map<String, List<String>>> launched = new ConcurrentHashMap<>();

  private final HttpProxies proxies = new HttpProxies();

  /// @param system the values of all settings, and the key prefix and credentials of clients
  DescribedProgram(Launcher launcher, SystemSettings system, Dialer dialer) {
    this.endpoints = new NodeEndpoints(launcher.file(), system, dialer);
    this.file = launcher.file();
    this.builds = launcher.builds();
    this.launcher = launcher;
    this.system = system;
    this.statuses =
        new StatusRequests(
            file,
            system,
            endpoints,
            () ->
                hasJavaClient() && file.clients().gateway().isEmpty()
                    ? Optional.of(clients())
                    : Optional.empty(),
            node -> launched.getOrDefault(node, Map.of("id", List.of(node.name()))));
    Runbook declared =
        (system.deployment() == Deployment.RUNNING
                ? file.operator().forExistingCluster(launcher, this::task)
                : file.operator().runbook(launcher, this::task))
            .with(system.extensions().commands());
    this.runbook =
        file.clients().sql().isPresent()
            ? declared.then(SqlFields.trial(file, this::clients, system, declared.timeout()))
            : declared;
  }

  @Override
  public String name() {
    return file.name();
  }

  @Override
  public List<String> ports() {
    List<String> ports = new ArrayList<>(List.of(PEER_PORT));
    if (!file.server().clientsUsePeerPort()) {
      ports.add(CLIENT_PORT);
    }
    ports.addAll(file.server().ports());
    if (Placeholder.ADMIN.names().anyMatch(file::nodesUse)) {
      ports.add(ADMIN_PORT);
    }
    return ports;
  }

  @Override
  public boolean needsCommonAddresses() {
    return file.server().addresses() == ServerFields.Addresses.COMMON;
  }

  /// Returns the values of the cluster-wide placeholders. The first call downloads libraries and
  /// runs the build.
  private synchronized Map<String, List<String>> values() {
    if (values.isEmpty()) {
      try {
        Map<String, List<String>> built = builds.get(file, system.options());
        if (file.clients().javaClient().isPresent()) {
          JavaClient client = file.clients().javaClient().get();
          clients = Optional.of(client.factory(builds.classLoader(client.paths(built)), built));
        }
        values = built;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return values;
  }

  @Override
  public Launch launch(NodeSetup setup) {
    // Reject an unusable client before any node starts.
    values();
    Map<String, List<String>> placeholders = placeholders(setup);
    setups.put(setup.node(), setup);
    launched.put(setup.node(), placeholders);

    return launcher.launch(
        setup.node(),
        placeholders,
        setup.node().equals(peers(setup).getFirst()) && !rejoined.containsKey(setup.node()),
        rejoined.containsKey(setup.node())
            ? file.clients().rejoin().orElseThrow().template().fill(placeholders)
            : List.of(),
        variables(setup));
  }

  /// Returns the nodes that have the same role as this one.
  private List<NodeId> peers(NodeSetup setup) {
    return file.roles().select(file.roles().nameOf(setup.node()), setup.nodes());
  }

  private Map<String, String> variables(NodeSetup setup) {
    Map<String, String> variables = new TreeMap<>();
    if (file.server().addresses() == ServerFields.Addresses.HTTP_PROXY) {
      variables.putAll(proxies.environment(setup));
    }
    file.fixesForNodes(system.options())
        .ifPresent(fixes -> variables.put(FixSwitches.VARIABLE, fixes));
    return variables;
  }

  private Map<String, List<String>> placeholders(NodeSetup setup) {
    Map<String, List<String>> placeholders = new HashMap<>();
    placeholders.put("events", List.of(setup.events().toString()));
    placeholders.put("data", List.of(setup.data().toString()));
    ports().forEach(port -> Template.put(placeholders, port, setup.listen(port)));
    Template.put(placeholders, CLIENT_PORT, setup.listen(clientPort()));
    Template.put(placeholders, "client-proxy", setup.advertised(setup.node(), CLIENT_PORT));
    Template.put(placeholders, "advertise", launcher.dial(setup, setup.node()));
    placeholders.put("rejoins", List.of(rejoinCounts.getOrDefault(setup.node(), 0).toString()));
    List<NodeId> members = rejoined.getOrDefault(setup.node(), peers(setup));
    for (Roles.Role role : file.roles().all()) {
      placeholders.put(
          "all-" + role.name(),
          file.roles().select(role.name(), setup.nodes()).stream()
              .map(node -> launcher.member(setup, node))
              .toList());
    }
    placeholders.put("cluster-size", List.of(Integer.toString(members.size())));
    placeholders.put("all", members.stream().map(node -> launcher.member(setup, node)).toList());
    placeholders.put(
        "others",
        members.stream()
            .filter(node -> !node.equals(setup.node()))
            .map(node -> launcher.member(setup, node))
            .toList());
    placeholders.putAll(launcher.memberValues(setup, setup.node()));
    return launcher.values(setup, placeholders);
  }

  @Override
  public Set<Path> hostPaths() {
    return paths(true);
  }

  @Override
  public Set<Path> installation() {
    return paths(false);
  }

  private Set<Path> paths(boolean isForContainers) {
    // Reject an unusable client before any node starts.
    values();
    try {
      return isForContainers ? launcher.hostPaths() : launcher.installation();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Readiness readiness(NodeId node) {
    return file.readiness(node);
  }

  @Override
  public Runbook runbook() {
    return runbook;
  }

  private Runbook.Task task(OperatorFields.Call call) {
    return call.isRequest()
        ? node -> request(call, node)
        : new Runbook.CommandLine(
            setup -> commandLine(call.template(), setup),
            file.operator().startTimeout().orElse(Runbook.DEFAULT_TIMEOUT));
  }

  private List<String> commandLine(Template template, NodeSetup setup) {
    Map<String, List<String>> placeholders =
        system.deployment() == Deployment.RUNNING
            ? launcher.valuesOfExistingNode(template, setup)
            : placeholders(setup);
    if (template.has(OperatorFields.PID)) {
      placeholders.put(OperatorFields.PID, List.of(Long.toString(setup.pid())));
    }
    return template.fill(placeholders);
  }

  private void request(OperatorFields.Call call, Runbook.Access node) throws IOException {
    Map<String, List<String>> placeholders = new HashMap<>(values());
    placeholders.put("id", List.of(node.id().name()));
    placeholders.put("number", List.of(Integer.toString(node.nodes().indexOf(node.id()) + 1)));
    placeholders.put(
        "nodes", List.of(String.join(" ", node.nodes().stream().map(NodeId::name).toList())));
    for (String name : List.of("all", "advertise")) {
      List<String> words = launched.getOrDefault(node.id(), Map.of()).getOrDefault(name, List.of());
      placeholders.put(name, List.of(String.join(" ", words)));
    }
    placeholders.replace(
        SelectedReleases.VERSION, List.of(launcher.releases().version(node.release())));
    try {
      send(node, call.template().text(placeholders).strip(), runbook.timeout());
    } catch (NotDoneException e) {
      throw new Runbook.RefusedException(e);
    }
  }

  @Override
  public Optional<String> version(Function<String, Address> ports) {
    // The command runs on this machine, so it says nothing about an existing cluster.
    if (system.deployment() == Deployment.RUNNING) {
      return statuses.field("version");
    }
    return launcher
        .printedVersion(runbook.initial())
        .or(() -> statuses.field("version"))
        .or(launcher::installedNumber);
  }

  @Override
  public List<String> crashMessages() {
    return file.server().crashMessages();
  }

  /// Returns the status of a node, or empty if the system does not report one or the node's gateway
  /// has not started yet.
  @Override
  public Optional<NodeStatus> status(Runbook.Access node, Duration timeout) {
    return statuses.status(node, timeout);
  }

  @Override
  public Topology topology(List<NodeId> nodes) {
    return file.topology(nodes);
  }

  @Override
  public Optional<SortedMap<String, NodeStatus>> groups(Runbook.Access node, Duration timeout) {
    return statuses.groups(node, timeout);
  }

  @Override
  public List<String> malformedStatuses() {
    return statuses.malformed();
  }

  @Override
  public List<String> unusedFailureRules() {
    return endpoints.unusedFailureRules();
  }

  @Override
  public boolean writesEvents() {
    return file.nodesUse("events");
  }

  private String send(Runbook.Access node, String request, Duration timeout) throws IOException {
    return endpoints.send(node.id(), node.address(CLIENT_PORT), request, timeout);
  }

  @Override
  public Set<Capability> offers() {
    Set<Capability> offered = new HashSet<>();
    if (file.clients().mayAdminister(system.credentials())) {
      offered.addAll(file.clients().capabilities());
    }
    if (!file.server().files().isEmpty()) {
      offered.add(Capability.DAMAGE_FILES);
    }
    return offered;
  }

  @Override
  public void transfer(List<Runbook.Access> nodes, NodeId target) throws IOException {
    // The ID of a node changes when it rejoins.
    for (Runbook.Access node : nodes) {
      if (node.id().equals(target)) {
        Optional<NodeStatus> _ = status(node, STATUS_TIMEOUT);
      }
    }
    sendToLeader(nodes, "transfer " + statuses.field(target, "id").orElse(target.name()));
  }

  @Override
  public boolean rejoinsEmpty() {
    return file.clients().rejoin().isPresent();
  }

  @Override
  public boolean members(List<Runbook.Access> nodes, SortedSet<NodeId> members) throws IOException {
    List<NodeId> all = nodes.stream().map(Runbook.Access::id).toList();
    // A request may have taken effect even if it failed, so each is repeated until all succeed.
    for (NodeId node : all) {
      if (members.contains(node) && removed.contains(node)) {
        sendToLeader(nodes, "add " + identity(node));
        if (rejoinsEmpty()) {
          rejoined.put(node, List.copyOf(members));
          rejoinCounts.merge(node, 1, Integer::sum);
        }
        removed.remove(node);
      }
    }
    for (NodeId node : all) {
      if (!members.contains(node)) {
        removed.add(node);
        sendToLeader(nodes, "remove " + identity(node));
      }
    }
    return true;
  }

  @Override
  public void promote(List<Runbook.Access> nodes, NodeId node) throws IOException {
    sendToLeader(nodes, "promote " + identity(node));
  }

  /// Names a node in a membership request. A cluster forgets the address of one that rejoins empty.
  private String identity(NodeId node) {
    return rejoinsEmpty()
        ? node + " " + launcher.dial(Objects.requireNonNull(setups.get(node)), node)
        : node.name();
  }

  @Override
  public void checkAccess(NodeId node, Address client) throws IOException {
    try {
      sendPrefix(node, client, "access");
    } catch (NotDoneException e) {
      throw e;
    } catch (IOException e) {
      throw Tls.diagnose(system.credentials().tls(), client.host(), client.port())
          .map(cause -> new IOException(cause, e))
          .orElse(e);
    }
  }

  @Override
  public boolean removeKeys(NodeId node, Address client) throws IOException {
    return sendPrefix(node, client, "clear");
  }

  /// Sends a request about the key prefix, and returns whether the system supports it.
  private boolean sendPrefix(NodeId node, Address client, String verb) throws IOException {
    if (!file.clients().admin().contains(ClientFields.AdminRequest.PREFIX)) {
      return false;
    }
    startGateways(new TreeMap<>(Map.of(node, client)));
    endpoints.send(node, client, verb + " " + system.keyPrefix(), PREFIX_TIMEOUT);
    return true;
  }

  private void sendToLeader(List<Runbook.Access> nodes, String request) throws IOException {
    send(leaderAmong(nodes), request, ADMIN_TIMEOUT);
  }

  @Override
  public void takeSnapshot(NodeId node, Function<String, Address> ports) throws IOException {
    try {
      endpoints.send(node, ports.apply(CLIENT_PORT), "snapshot", STATUS_TIMEOUT);
    } catch (NotDoneException | MalformedReplyException e) {
      throw e;
    } catch (IOException _) {
      // The node may still be saving it.
    }
  }

  @Override
  public boolean holds(NodeFiles.Part part, Path name) {
    return name.getFileSystem()
        .getPathMatcher("glob:" + file.server().files().of(part))
        .matches(name);
  }

  @Override
  public Client client(SequencedMap<NodeId, Address> all, Client.Routing routing) {
    // Beside a Java client, gateways still serve the status and admin requests.
    startGateways(all);
    SequencedMap<NodeId, Address> nodes = new LinkedHashMap<>(all);
    nodes.keySet().removeIf(node -> !file.servesClients(node));
    if (hasJavaClient()) {
      return clients().client(nodes, routing, system);
    }
    SequencedMap<String, Address> addresses = new LinkedHashMap<>();
    nodes.forEach((node, own) -> addresses.put(node.name(), endpoints.of(node, own)));
    return new LineClient(
        new LineStore(endpoints.dialer(), addresses, routing),
        system.keyPrefix(),
        file.operations());
  }

  @Override
  public boolean readsLocally(String model) {
    return file.clients().admin().contains(ClientFields.AdminRequest.LOCAL_GET)
        && !hasJavaClient()
        && !file.operations().models().contains(model);
  }

  @Override
  public Client localClient(NodeId node, Address address) {
    startGateways(new TreeMap<>(Map.of(node, address)));
    return new KeyValueClient(
        LineStore.local(endpoints.dialer(), node.name(), endpoints.of(node, address)),
        system.keyPrefix());
  }

  @Override
  public Optional<ReplicaHash> hash(NodeId node, Function<String, Address> ports)
      throws IOException {
    if (!file.clients().admin().contains(ClientFields.AdminRequest.HASH)
        || !file.clients().mayAdminister(system.credentials())) {
      return Optional.empty();
    }
    return Optional.of(
        LineStatus.parseHash(
            endpoints.send(node, ports.apply(CLIENT_PORT), "hash", ADMIN_TIMEOUT)));
  }

  private synchronized ClientFactory clients() {
    values();
    return system.extensions().client().or(() -> clients).orElseThrow();
  }

  private boolean hasJavaClient() {
    return file.clients().javaClient().isPresent() || system.extensions().client().isPresent();
  }

  /// Starts the missing gateways together, because each may wait for the others.
  private void startGateways(Map<NodeId, Address> nodes) {
    try {
      TryAll.forEachInParallel(
          nodes.keySet().stream()
              .filter(node -> endpoints.startsGateways() && !endpoints.hasGateway(node))
              .toList(),
          node ->
              endpoints.startGateway(
                  node,
                  listen -> gatewayCommand(node, listen, nodes),
                  gatewayHosts(node, nodes),
                  runbook.timeout()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// A driver for the whole cluster may learn the names of the nodes. If clients use the peer port,
  /// those names must lead to the proxies of the clients.
  private Map<String, String> gatewayHosts(NodeId node, Map<NodeId, Address> clients) {
    Map<String, String> hosts = new TreeMap<>();
    NodeSetup setup = setups.get(node);
    if (setup != null
        && file.clients().gateway().orElseThrow().has("cluster")
        && setup.listen(clientPort()).host().equals(node.name())) {
      clients.forEach((each, proxy) -> hosts.put(each.name(), proxy.host()));
    }
    return hosts;
  }

  @Override
  public Optional<List<String>> gateway(NodeSetup setup, Address listen) {
    Map<NodeId, Address> clients = new TreeMap<>();
    setup.nodes().forEach(node -> clients.put(node, setup.advertised(node, CLIENT_PORT)));
    return file.clients().gateway().map(_ -> gatewayCommand(setup.node(), listen, clients));
  }

  /// @param clients the address at which clients reach each node
  private List<String> gatewayCommand(NodeId node, Address listen, Map<NodeId, Address> clients) {
    Address client = Objects.requireNonNull(clients.get(node));
    Optional<NodeSetup> setup = Optional.ofNullable(setups.get(node));
    Map<String, List<String>> placeholders = new HashMap<>(values());
    Template.put(placeholders, "listen", listen);
    Template.put(placeholders, "node", client);
    placeholders.put(
        "cluster",
        clients.keySet().stream()
            .filter(file::servesClients)
            .map(each -> String.valueOf(clients.get(each)))
            .toList());
    placeholders.put("role", List.of(file.roles().nameOf(node)));
    Template.put(placeholders, "direct", setup.map(own -> own.direct(CLIENT_PORT)).orElse(client));
    placeholders.put(
        "node-admin",
        List.of(
            setup.isPresent() && ports().contains(ADMIN_PORT)
                ? setup.get().direct(ADMIN_PORT).toString()
                : ""));
    return file.clients().gateway().orElseThrow().fill(placeholders);
  }

  /// Closes all connections and stops all gateways.
  @Override
  public synchronized void close() throws IOException {
    endpoints.close();
    proxies.close();
  }
}
