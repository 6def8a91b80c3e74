package dev.labrys.harness.systemfile;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.credentials.Tls;
import dev.labrys.cluster.keyvalue.http.HttpResponse;
import dev.labrys.cluster.keyvalue.http.HttpTranslator;
import dev.labrys.cluster.keyvalue.line.Dialer;
import dev.labrys.cluster.keyvalue.line.LineConnection;
import dev.labrys.cluster.keyvalue.line.SocketDialer;
import dev.labrys.cluster.time.Ticker;
import dev.labrys.harness.systemfile.access.Gateway;
import dev.labrys.harness.systemfile.access.LeaderPatterns;
import dev.labrys.harness.systemfile.artifacts.Memo;
import dev.labrys.history.record.Groups;
import dev.labrys.history.record.NodeStatus;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Sends requests of the line protocol to the nodes of a system file: directly, through their
/// gateways, or as HTTP. It owns the gateways. This class is thread-safe.
final class NodeEndpoints implements Closeable {
  /// The minimum timeout of a command that prints a node's role. Starting one in a container takes
  /// longer than a status request may.
  private static final Duration MIN_COMMAND_TIMEOUT = Duration.ofSeconds(2);

  private final SystemFile file;
  private final SystemSettings system;
  private final HttpTranslator http;
  private final Dialer dialer;
  private final Memo<NodeId, Gateway> gateways = new Memo<>();

  /// Reused for status requests, because many servers start a thread for each connection.
  private final Map<NodeId, LineConnection> idleConnections = new ConcurrentHashMap<>();

  NodeEndpoints(SystemFile file, SystemSettings system, Dialer transport) {
    this.file = file;
    this.system = system;
    boolean speaksHttp =
        file.clients().http().hasRequests()
            || file.variants().stream().anyMatch(role -> role.server().leader().isPresent());
    Optional<Tls> tls = system.credentials().tls();
    Dialer secured =
        speaksHttp && tls.isPresent()
            ? new SocketDialer(Optional.of(tls.get().context()))
            : transport;
    this.http =
        new HttpTranslator(
            file.clients().http(), secured, system.options().values(), system.credentials());
    Dialer lines = file.clients().gateway().isPresent() ? new GatewayDialer(transport) : transport;
    this.dialer = file.clients().http().hasRequests() ? http : lines;
  }

  /// Attributes replies to the gateway, which also answers while its node is down.
  private record GatewayDialer(Dialer transport) implements Dialer {
    @Override
    public String serverOf(String node) {
      return "the gateway of " + node;
    }

    @Override
    public Wire open(String server, Address address, long deadline) throws IOException {
      return transport.open(server, address, deadline);
    }

    @Override
    public byte[] fetch(
        Address address, byte[] request, Predicate<byte[]> isComplete, long deadline)
        throws IOException {
      return transport.fetch(address, request, isComplete, deadline);
    }

    @Override
    public Ticker ticker() {
      return transport.ticker();
    }
  }

  Dialer dialer() {
    return dialer;
  }

  List<String> unusedFailureRules() {
    return http.unusedFailureRules();
  }

  /// Returns whether gateways run as processes of this machine.
  boolean startsGateways() {
    return file.clients().gateway().isPresent() && system.deployment() != Deployment.SIMULATION;
  }

  /// Starts the gateway of a node, unless it is running. See [Gateway#start].
  void startGateway(
      NodeId node,
      Function<Address, List<String>> command,
      Map<String, String> hosts,
      Duration timeout)
      throws IOException {
    Gateway _ =
        gateways.get(node, () -> Gateway.start(command, hosts, system.credentials(), timeout));
  }

  boolean hasGateway(NodeId node) {
    return gateways.find(node).isPresent();
  }

  /// Returns the address to dial for a node: that of its gateway, or else its own.
  Address of(NodeId node, Address own) {
    return gateways.find(node).map(Gateway::address).orElse(own);
  }

  /// Sends a request, and returns the text after `ok` in the reply.
  ///
  /// @param client the address of the node's client port
  String send(NodeId node, Address client, String request, Duration timeout) throws IOException {
    if (startsGateways() && !hasGateway(node)) {
      throw new IOException("the gateway of %s has not started".formatted(node));
    }
    long deadline = dialer.ticker().nanos() + timeout.toNanos();
    LineConnection connection = idleConnections.remove(node);
    if (connection == null) {
      connection = LineConnection.open(dialer, node.name(), of(node, client), deadline);
    }
    boolean isKept = false;
    try {
      String reply = connection.send(request, deadline);
      isKept = idleConnections.putIfAbsent(node, connection) == null;
      return reply;
    } finally {
      if (!isKept) {
        connection.close();
      }
    }
  }

  /// Like [#send], for a request that has no effect. A real server may have closed an idle
  /// connection, so the request is then repeated on a new one.
  String ask(NodeId node, Address client, String request, Duration timeout) throws IOException {
    boolean mayBeClosed =
        idleConnections.containsKey(node) && system.deployment() != Deployment.SIMULATION;
    try {
      return send(node, client, request, timeout);
    } catch (EOFException | SocketException e) {
      if (!mayBeClosed) {
        throw e;
      }
      return send(node, client, request, timeout);
    }
  }

  /// Finds the role of a node as the system file's `leader` says: from a URL, a command or its log.
  ///
  /// @param placeholders the node's values for those in the command and the patterns
  NodeStatus role(
      LeaderFields leader,
      Runbook.Access node,
      Map<String, List<String>> placeholders,
      Duration timeout)
      throws IOException {
    requireRunning(node);
    return new LeaderPatterns(compile(leader.leads(), placeholders), leader.term())
        .status(() -> readRole(leader, node, placeholders, timeout));
  }

  private String readRole(
      LeaderFields leader,
      Runbook.Access node,
      Map<String, List<String>> placeholders,
      Duration timeout)
      throws IOException {
    if (leader.url().isPresent()) {
      LeaderFields.Url url = leader.url().get();
      long deadline = dialer.ticker().nanos() + timeout.toNanos();
      HttpResponse response = http.get(node.address(url.port()), url.path(), deadline);
      return response.status() + " " + response.body();
    }
    if (leader.run().isEmpty()) {
      return lastLines(leader, node, placeholders).getOrDefault(Groups.MAIN, "");
    }
    if (system.deployment() == Deployment.RUNNING) {
      throw new IOException("the placeholders of the command are not known");
    }
    return node.run(
        _ -> leader.run().get().fill(placeholders),
        Collections.max(List.of(timeout, MIN_COMMAND_TIMEOUT)));
  }

  /// Finds the role of a node in each group that its log has mentioned since its last start.
  Map<String, NodeStatus> loggedGroups(
      LeaderFields leader, Runbook.Access node, Map<String, List<String>> placeholders)
      throws IOException {
    requireRunning(node);
    LeaderPatterns patterns =
        new LeaderPatterns(compile(leader.leads(), placeholders), leader.term());
    Map<String, NodeStatus> groups = new HashMap<>();
    lastLines(leader, node, placeholders)
        .forEach((group, line) -> groups.put(group, patterns.parse(line)));
    groups.remove(Groups.MAIN);
    return groups;
  }

  private static void requireRunning(Runbook.Access node) throws IOException {
    if (!node.isRunning()) {
      throw new IOException(node.id() + " is not running");
    }
  }

  /// Returns the last line that begins or ends a leadership, by the name of its group.
  private static Map<String, String> lastLines(
      LeaderFields leader, Runbook.Access node, Map<String, List<String>> placeholders)
      throws IOException {
    return node.lastLines(
        compile(
            "(?:%s)|(?:%s)".formatted(leader.leads(), leader.until().orElseThrow().text()),
            placeholders),
        line ->
            leader
                .group()
                .flatMap(pattern -> pattern.matcher(line).results().findFirst())
                .map(match -> match.group(1))
                .orElse(Groups.MAIN));
  }

  private static Pattern compile(String regex, Map<String, List<String>> placeholders) {
    Map<String, List<String>> quoted = new HashMap<>(placeholders);
    quoted.replaceAll((_, words) -> words.stream().map(Pattern::quote).toList());
    return Pattern.compile(new Template(List.of(regex)).text(quoted));
  }

  /// Closes all connections and stops all gateways.
  @Override
  public void close() {
    idleConnections.values().forEach(LineConnection::close);
    gateways.values().forEach(Gateway::close);
  }
}
