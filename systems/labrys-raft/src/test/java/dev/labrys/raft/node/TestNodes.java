package dev.labrys.raft.node;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.keyvalue.line.LineConnection;
import dev.labrys.cluster.keyvalue.line.LineStatus;
import dev.labrys.cluster.keyvalue.line.SocketDialer;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.raft.system.RaftProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A cluster of node processes on free ports, with one spare node.
final class TestNodes implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final List<String> TIMEOUTS =
      List.of("heartbeat=40ms", "election-min=400ms", "election-max=800ms");

  private final Path folder;
  private final int voters;
  private final List<String> settings = new ArrayList<>(TIMEOUTS);
  private final Map<Integer, Process> running = new TreeMap<>();

  /// The peer port and the client port of each node in turn.
  private final List<Address> ports = new ArrayList<>();

  private final Map<List<Integer>, Address> routes = new HashMap<>();

  TestNodes(Path folder, int voters, String... settings) throws IOException {
    this.folder = folder;
    this.voters = voters;
    this.settings.addAll(List.of(settings));
    FreePorts.take(2 * (voters + 1)).forEach(port -> ports.add(new Address(HOST, port)));
  }

  /// Returns the command that runs a node, with the class path that clusters use.
  static List<String> command() {
    List<String> command = new ArrayList<>(RaftProgram.ofThisJvm("test", List.of()).java());
    command.add(NodeMain.class.getName());
    return command;
  }

  static String names(List<Integer> nodes) {
    return nodes.stream().map(node -> "n" + node).collect(Collectors.joining(","));
  }

  /// Starts or restarts all voters.
  TestNodes startAll() throws IOException {
    for (int node = 1; node <= voters; node++) {
      start(node);
    }
    return this;
  }

  void start(int node) throws IOException {
    String peers =
        IntStream.rangeClosed(1, voters + 1)
            .filter(peer -> peer != node)
            .mapToObj(
                peer -> "n" + peer + "=" + routes.getOrDefault(List.of(node, peer), peerPort(peer)))
            .collect(Collectors.joining(","));
    List<String> command = command();
    command.addAll(List.of("--cluster", "test", "--node", "n" + node, "--peers", peers));
    command.addAll(List.of("--data", folder.resolve("n" + node).toString()));
    command.addAll(List.of("--listen-peer", peerPort(node).toString()));
    command.addAll(List.of("--listen-client", ports.get(2 * node - 1).toString()));
    if (node <= voters) {
      command.addAll(
          List.of("--members", names(IntStream.rangeClosed(1, voters).boxed().toList())));
    }
    settings.forEach(setting -> command.addAll(List.of("--set", setting)));
    Process process =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
            .start();
    running.put(node, process);
    if (process.inputReader().readLine() == null) {
      throw new AssertionError("n%d did not start: %s".formatted(node, logged()));
    }
  }

  Address peerPort(int node) {
    return ports.get(2 * node - 2);
  }

  /// Makes one node reach another at `address`, from its next start on.
  void route(int from, int to, Address address) {
    routes.put(List.of(from, to), address);
  }

  List<Integer> all() {
    return List.copyOf(running.keySet());
  }

  void kill(int node) {
    Objects.requireNonNull(running.remove(node)).destroyForcibly().onExit().join();
  }

  /// Waits until a node exits, and returns its exit code.
  int exitCode(int node) {
    return Await.done(Objects.requireNonNull(running.get(node)).onExit()).exitValue();
  }

  /// Sends a request to a node, and returns the text after `ok` in the reply.
  String send(int node, String request) throws IOException {
    long deadline = System.nanoTime() + Await.TIMEOUT;
    try (LineConnection connection =
        LineConnection.open(SocketDialer.PLAIN, "n" + node, ports.get(2 * node - 1), deadline)) {
      return connection.send(request, deadline);
    }
  }

  /// Repeats a request until some node accepts it.
  void sendToAny(String request) {
    Await.until(request, () -> all().stream().anyMatch(node -> attempt(node, request).isPresent()));
  }

  void put(String key, long value) {
    sendToAny("put " + key + " " + value);
  }

  String read(int node, String key) {
    return Await.found("a read", () -> attempt(node, "get " + key));
  }

  private Optional<String> attempt(int node, String request) {
    try {
      return Optional.of(send(node, request));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  NodeStatus status(int node) {
    return Await.found("a status", () -> LineStatus.parse(send(node, "status")));
  }

  /// Returns the node that leads in the latest term.
  int leader() {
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
  int follower() {
    int leader = leader();
    return all().stream().filter(node -> node != leader).findFirst().orElseThrow();
  }

  /// Returns all lines that the nodes have logged so far.
  String logged() throws IOException {
    return Files.readString(folder.resolve("log"));
  }

  @Override
  public void close() {
    all().forEach(this::kill);
  }
}
