package dev.labrys.harness.systemfile;

import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.keyvalue.MalformedReplyException;
import dev.labrys.cluster.keyvalue.line.LineConnection;
import dev.labrys.cluster.keyvalue.line.LineStatus;
import dev.labrys.history.record.Groups;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.history.record.Topology;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/// Asks the nodes of a system file for their status and their groups, by the means that the file
/// declares. This class is thread-safe.
final class StatusRequests {
  /// The minimum timeout of requests with TLS, which may include a handshake.
  private static final Duration TLS_TIMEOUT = Duration.ofMillis(600);

  /// The timeout of a real node until one has answered, and the most that slow replies can extend
  /// it to.
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(2);

  /// A timeout is at least this multiple of the fastest reply so far.
  private static final int SLOWDOWN = 4;

  private static final NodeStatus FOLLOWER = new NodeStatus(false, NodeStatus.NO_TERM, -1);

  private final SystemFile file;
  private final SystemSettings system;
  private final NodeEndpoints endpoints;
  private final Supplier<Optional<ClientFactory>> clients;
  private final Function<NodeId, Map<String, List<String>>> placeholders;

  private final AtomicLong fastestNanos = new AtomicLong(MAX_TIMEOUT.toNanos() / SLOWDOWN);

  /// The first malformed reply of each node.
  private final Map<NodeId, String> malformed = new ConcurrentSkipListMap<>();

  /// The named fields in the latest status of each node.
  private final Map<NodeId, Map<String, String>> fields = new ConcurrentSkipListMap<>();

  /// The groups that a node of each role has led, according to its log.
  private final Map<String, Set<String>> loggedGroups = new ConcurrentHashMap<>();

  private final Set<String> allGroups = ConcurrentHashMap.newKeySet();

  /// @param clients supplies the Java client, if that and not a gateway asks the nodes
  StatusRequests(
      SystemFile file,
      SystemSettings system,
      NodeEndpoints endpoints,
      Supplier<Optional<ClientFactory>> clients,
      Function<NodeId, Map<String, List<String>>> placeholders) {
    this.file = file;
    this.system = system;
    this.endpoints = endpoints;
    this.clients = clients;
    this.placeholders = placeholders;
  }

  @FunctionalInterface
  private interface Request<T> {
    Optional<T> send(Duration timeout) throws IOException;
  }

  /// See [Program#status]. A cluster with roles has no leader of its own.
  Optional<NodeStatus> status(Runbook.Access node, Duration timeout) {
    ServerFields server = file.server();
    boolean hasOnlyGroups =
        (server.answersGroups() || server.logsGroups()) && !server.reportsStatus();
    return file.roles().all().isEmpty() && !hasOnlyGroups
        ? send(node, timeout, limit -> requestStatus(node, limit))
        : Optional.empty();
  }

  /// See [Program#groups].
  Optional<SortedMap<String, NodeStatus>> groups(Runbook.Access node, Duration timeout) {
    return send(node, timeout, limit -> requireNames(requestGroups(node, limit))).map(TreeMap::new);
  }

  private <T> Optional<T> send(Runbook.Access node, Duration timeout, Request<T> request) {
    long startNanos = System.nanoTime();
    try {
      Optional<T> reply = request.send(Collections.max(List.of(timeout, minTimeout())));
      reply.ifPresent(
          _ -> fastestNanos.accumulateAndGet(System.nanoTime() - startNanos, Math::min));
      return reply;
    } catch (MalformedReplyException e) {
      malformed.putIfAbsent(node.id(), String.valueOf(e.getMessage()));
      return Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /// Returns the time that a healthy node of this system may need.
  private Duration minTimeout() {
    boolean isDeclared =
        file.variants().stream()
            .anyMatch(role -> role.server().reportsStatus() || role.server().answersGroups());
    Duration measured =
        isDeclared && system.deployment() != Deployment.SIMULATION
            ? Duration.ofNanos(SLOWDOWN * fastestNanos.get())
            : Duration.ZERO;
    return system.credentials().tls().isPresent()
        ? Collections.max(List.of(measured, TLS_TIMEOUT))
        : measured;
  }

  private Optional<NodeStatus> requestStatus(Runbook.Access node, Duration timeout)
      throws IOException {
    ServerFields server = file.of(node.id()).server();
    if (server.leader().isPresent() && !server.logsGroups()) {
      return Optional.of(
          endpoints.role(server.leader().get(), node, placeholders.apply(node.id()), timeout));
    }
    Optional<ClientFactory> factory = clients.get();
    if (factory.isPresent()) {
      return factory.get().status(node.address(Program.CLIENT_PORT), system);
    }
    String reply = endpoints.ask(node.id(), node.address(Program.CLIENT_PORT), "status", timeout);
    Optional<NodeStatus> status = LineStatus.parse(reply);
    if (status.isEmpty()) {
      throw new MalformedReplyException(
          "%s answered 'ok %s' to 'status', which does not match '%s'"
              .formatted(node.id(), LineConnection.truncate(reply), LineStatus.SYNTAX));
    }
    fields.put(node.id(), LineStatus.fields(reply));
    return status;
  }

  private Optional<Map<String, NodeStatus>> requestGroups(Runbook.Access node, Duration timeout)
      throws IOException {
    ServerFields server = file.of(node.id()).server();
    String role = file.roles().nameOf(node.id());
    if (server.logsGroups()) {
      Map<String, NodeStatus> groups =
          new HashMap<>(
              endpoints.loggedGroups(
                  server.leader().orElseThrow(), node, placeholders.apply(node.id())));
      // A follower may never mention a group, so all nodes of the role count as its members.
      Set<String> known = loggedGroups.computeIfAbsent(role, _ -> ConcurrentHashMap.newKeySet());
      groups.forEach((group, status) -> {
        if (status.isLeader()) {
          known.add(group);
        }
      });
      groups.keySet().retainAll(known);
      known.forEach(group -> groups.putIfAbsent(group, FOLLOWER));
      return Optional.of(groups);
    }
    if (!server.answersGroups()) {
      return server.reportsStatus() && !role.isEmpty()
          ? requestStatus(node, timeout).map(status -> Map.of(role, status))
          : Optional.empty();
    }
    Optional<ClientFactory> factory = clients.get();
    return factory.isPresent()
        ? factory.get().groups(node.address(Program.CLIENT_PORT), role, timeout)
        : Optional.of(
            LineStatus.parseGroups(
                endpoints.ask(node.id(), node.address(Program.CLIENT_PORT), "groups", timeout)));
  }

  private Optional<Map<String, NodeStatus>> requireNames(Optional<Map<String, NodeStatus>> groups)
      throws MalformedReplyException {
    for (String name : groups.orElse(Map.of()).keySet()) {
      if (!allGroups.contains(name)) {
        admit(name);
      }
    }
    return groups;
  }

  private synchronized void admit(String group) throws MalformedReplyException {
    if (!Topology.isGroupName(group)) {
      throw new MalformedReplyException(
          "a node has reported the group '%s', but a name has only letters, digits, '_', '-' and '.'"
              .formatted(LineConnection.truncate(group)));
    }
    if (allGroups.size() == Groups.MAX_GROUPS && !allGroups.contains(group)) {
      throw new MalformedReplyException(
          "the nodes have reported more than %d groups".formatted(Groups.MAX_GROUPS));
    }
    allGroups.add(group);
  }

  /// Returns a named field in the latest status of a node.
  Optional<String> field(NodeId node, String name) {
    return Optional.ofNullable(fields.getOrDefault(node, Map.of()).get(name));
  }

  /// Returns a named field of the first node that has reported it.
  Optional<String> field(String name) {
    return fields.keySet().stream().flatMap(node -> field(node, name).stream()).findFirst();
  }

  List<String> malformed() {
    return List.copyOf(malformed.values());
  }
}
