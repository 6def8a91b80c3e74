package dev.labrys.raft.node;

import dev.labrys.cluster.Address;
import dev.labrys.keyvalue.line.LineConnection;
import dev.labrys.keyvalue.line.LineStatus;
import dev.labrys.raft.Configuration;
import dev.labrys.raft.RaftOptions;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.store.RaftVariant;
import dev.labrys.record.NodeStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// An in-process cluster on ephemeral ports.
final class TestNodes implements AutoCloseable {

  private final Map<ServerId, Node> running = new TreeMap<>();
  private final Map<ServerId, NodeLog> logs = new TreeMap<>();
  private final Path folder;
  private final RaftOptions raft;
  private final ByteArrayOutputStream text = new ByteArrayOutputStream();
  private final PrintStream target = new PrintStream(text, false, StandardCharsets.UTF_8);

  TestNodes(Path folder, String... settings) {
    this.folder = folder;
    this.raft =
        RaftOptions.parse(
                List.of(
                    "heartbeat=40ms", "election-min=300ms", "election-max=600ms", "fsync=never"))
            .withAll(List.of(settings));
  }

  /// Starts `count` connected voters.
  static TestNodes started(Path folder, int count, String... settings) {
    TestNodes nodes = new TestNodes(folder, settings);
    Configuration all = Configuration.ofVoters(count);
    all.voters().forEach(id -> nodes.start(id, all));
    return nodes;
  }

  /// Starts or restarts a node, and connects it to all others.
  Node start(ServerId id, Configuration initial) {
    NodeOptions options =
        new NodeOptions(
            new Identity("test", id),
            folder.resolve(id.toString()),
            initial,
            Map.of(),
            HostPort.LOOPBACK,
            HostPort.LOOPBACK,
            raft);
    try {
      NodeLog log = new NodeLog(target, id.toString());
      logs.put(id, log);
      Node node =
          Node.open(
                  options,
                  RaftVariant.CORRECT,
                  new DiskFileLayer(),
                  log,
                  OutputStream.nullOutputStream())
              .start();
      running.forEach((other, its) -> {
        its.connect(id, node.peerAddress());
        node.connect(other, its.peerAddress());
      });
      running.put(id, node);
      return node;
    } catch (UnavailableException failed) {
      throw new AssertionError("can't start " + id, failed);
    }
  }

  Node node(ServerId id) {
    return Optional.ofNullable(running.get(id)).orElseThrow();
  }

  List<Node> all() {
    return List.copyOf(running.values());
  }

  /// Stops a node.
  void end(ServerId id) {
    Optional.ofNullable(running.remove(id)).orElseThrow().close();
  }

  /// Sends a request to a node, and returns the text after `ok` in the reply.
  static String send(Node node, String request) throws IOException {
    return send(node, request, Await.TIMEOUT);
  }

  static String send(Node node, String request, long timeoutNanos) throws IOException {
    long deadline = System.nanoTime() + timeoutNanos;
    try (LineConnection connection = LineConnection.open("node", address(node), deadline)) {
      return connection.send(request, deadline);
    }
  }

  /// Writes through whichever node accepts it, retrying until one does.
  void put(String key, long value) {
    Await.until(
        "a write",
        () ->
            all().stream().anyMatch(node -> attempt(node, "put " + key + " " + value).isPresent()));
  }

  static String read(Node node, String key) {
    return Await.found("a read", () -> attempt(node, "get " + key));
  }

  private static Optional<String> attempt(Node node, String request) {
    try {
      return Optional.of(TestNodes.send(node, request));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static Address address(Node node) {
    return new Address(node.clientAddress().host(), node.clientAddress().port());
  }

  static NodeStatus status(Node node) {
    return Await.found("a status", () -> LineStatus.parse(send(node, "status")));
  }

  /// The node that leads in the latest term.
  Node leader() {
    return Await.found(
        "a leader",
        () -> {
          long term = all().stream().mapToLong(node -> status(node).term()).max().orElse(0);
          return all().stream()
              .filter(node -> status(node).isLeader() && status(node).term() == term)
              .findFirst();
        });
  }

  /// Returns a running node that is not the leader.
  Node follower() {
    Node leader = leader();
    return all().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
  }

  /// All lines that the nodes have logged so far.
  String logged() {
    target.flush();
    return text.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    running.values().forEach(Node::close);
    logs.values().forEach(NodeLog::close);
  }
}
