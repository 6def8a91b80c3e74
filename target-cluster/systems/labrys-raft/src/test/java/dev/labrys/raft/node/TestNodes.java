package dev.labrys.raft.node;

import dev.labrys.raft.Configuration;
import dev.labrys.raft.RaftOptions;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.store.RaftVariant;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Nodes of one cluster in this process, on ports of their own choice.
final class TestNodes implements AutoCloseable {
  private static final NodeControl CONTROL = new NodeControl("test", Duration.ofSeconds(10));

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

  /// `count` voters that know each other.
  static TestNodes started(Path folder, int count, String... settings) {
    TestNodes nodes = new TestNodes(folder, settings);
    Configuration all = Configuration.ofVoters(count);
    all.voters().forEach(id -> nodes.start(id, all));
    return nodes;
  }

  /// Starts a node, with what its disk has if it ran before, and introduces it to all others.
  Node start(ServerId id, Configuration initial) {
    NodeOptions options =
        new NodeOptions(
            new Identity("test", id),
            folder.resolve(id.toString()),
            initial,
            Map.of(),
            HostPort.LOOPBACK,
            HostPort.LOOPBACK,
            "",
            raft);
    try {
      NodeLog log = new NodeLog(target, id.toString());
      logs.put(id, log);
      Node node =
          Node.open(options, RaftVariant.CORRECT, new DiskFileLayer(), log, NodeObserver.NONE)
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

  /// Ends a node as it is.
  void end(ServerId id) {
    Optional.ofNullable(running.remove(id)).orElseThrow().close();
  }

  static ServerStatus status(Node node) {
    return CONTROL.status(node.clientAddress().toString()).orElseThrow();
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

  /// A node that runs and does not lead.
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
