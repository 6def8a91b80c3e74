package dev.labrys.system.raft;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Readiness;
import dev.labrys.keyvalue.KeyValueClient;
import dev.labrys.raft.node.NodeControl;
import dev.labrys.raft.node.ServerStatus;
import dev.labrys.record.NodeStatus;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Runs the built-in Raft server, `raft-node`, as a cluster node.
///
/// @param java the JVM command line, without the main class
/// @param cluster the cluster name, which nodes verify on every connection
/// @param options additional command-line options
/// @param keyPrefix the prefix of all client keys; empty if clients may use any key
public record RaftProgram(List<String> java, String cluster, List<String> options, String keyPrefix)
    implements Program {

  /// The name of the framing that proxies use for peer messages.
  static final String FRAMING = "labrys";

  private static final Duration STATUS_TIMEOUT = Duration.ofMillis(200);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final String MAIN = "dev.labrys.raft.node.NodeMain";

  public RaftProgram {
    java = List.copyOf(java);
    options = List.copyOf(options);
  }

  /// Creates a program whose clients may use all keys.
  public RaftProgram(List<String> java, String cluster, List<String> options) {
    this(java, cluster, options, "");
  }

  /// Returns the program for a cluster that is already running.
  static RaftProgram running(String cluster, String keyPrefix) {
    return new RaftProgram(List.of(), cluster, List.of(), keyPrefix);
  }

  /// Returns the image built on `base`, or on a base that needs no download if `base` is empty.
  static ImageRecipe image(String base) {
    return new ImageRecipe.Classes("localhost/labrys-node", base, List.of(classPath()));
  }

  /// Returns the program for the container image.
  static RaftProgram inImage(String cluster, List<String> options) {
    return new RaftProgram(
        List.of("java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:MaxRAMPercentage=50"),
        cluster,
        options);
  }

  /// Returns the jar or directory that contains the server, which has no dependencies.
  private static Path classPath() {
    try {
      return Path.of(NodeControl.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Returns a program that runs the server with the JDK and classes of this JVM.
  public static RaftProgram ofThisJvm(String cluster, List<String> options) {
    String executable = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    // Without -XX:-UsePerfData, a killed JVM leaves its hsperfdata file in the temp directory.
    List<String> java =
        List.of(
            executable,
            "-XX:+UseSerialGC",
            // Nodes are short-lived, so the optimizing compiler costs more than it saves.
            "-XX:TieredStopAtLevel=1",
            "-Xmx256m",
            "-XX:-UsePerfData",
            "-cp",
            classPath().toString());
    return new RaftProgram(java, cluster, options);
  }

  @Override
  public String name() {
    return "raft";
  }

  @Override
  public List<String> ports() {
    return List.of(PEER_PORT, CLIENT_PORT);
  }

  @Override
  public Launch launch(NodeSetup setup) {
    List<String> command = new ArrayList<>(java);
    command.add(MAIN);
    add(command, "cluster", cluster);
    add(command, "node", setup.node().name());
    add(command, "data", setup.data().resolve("data").toString());
    if (setup.members().contains(setup.node())) {
      add(command, "members", names(setup.members()));
    }
    String peers =
        setup.nodes().stream()
            .filter(node -> !node.equals(setup.node()))
            .map(node -> node + "=" + setup.peer(node))
            .collect(Collectors.joining(","));
    if (!peers.isEmpty()) {
      add(command, "peers", peers);
    }
    for (String port : ports()) {
      add(command, "listen-" + port, setup.listen(port).toString());
    }
    add(command, "advertise-client", setup.advertised(setup.node(), CLIENT_PORT).toString());
    command.addAll(options);
    return new Launch(command, new TreeMap<>(), new Readiness.Line("\"event\":\"READY\""));
  }

  @Override
  public Set<Capability> offers() {
    return OPTIONAL_CAPABILITIES;
  }

  @Override
  public void stallTimers(Function<String, Address> ports, Duration length) throws IOException {
    control(TIMEOUT).stallTimers(client(ports), length);
  }

  @Override
  public void driftTimers(Function<String, Address> ports, long millionths) throws IOException {
    control(TIMEOUT).driftTimers(client(ports), millionths);
  }

  @Override
  public void setDiskFault(
      Function<String, Address> ports, NodeConditions.Disk disk, Duration syncDelay)
      throws IOException {
    control(TIMEOUT).setDiskFault(client(ports), disk.name(), syncDelay);
  }

  private NodeControl control(Duration timeout) {
    return new NodeControl(cluster, timeout);
  }

  private static String client(Function<String, Address> ports) {
    return ports.apply(CLIENT_PORT).toString();
  }

  @Override
  public List<Path> files(NodeFiles.Part part, Path data) {
    String name =
        switch (part) {
          case LOG -> "log";
          case SNAPSHOT -> "snapshot";
          case VOTE -> "state";
        };
    Path file = data.resolve("data").resolve(name);
    return Files.exists(file) ? List.of(file) : List.of();
  }

  @Override
  public void transfer(List<NodeId> nodes, BiFunction<NodeId, String, Address> ports, NodeId target)
      throws IOException {
    control(TIMEOUT).transfer(leader(nodes, ports), number(target));
  }

  @Override
  public boolean hasAdjustableClock() {
    return true;
  }

  @Override
  public OptionalLong clockMillis(Function<String, Address> ports) {
    return serverStatus(ports).stream().mapToLong(ServerStatus::clockMillis).findFirst();
  }

  @Override
  public boolean members(
      List<NodeId> nodes, BiFunction<NodeId, String, Address> ports, SortedSet<NodeId> members)
      throws IOException {
    String leader = leader(nodes, ports);
    try {
      control(TIMEOUT).members(leader, members.stream().map(RaftProgram::number).toList());
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private static int number(NodeId node) {
    return Integer.parseInt(node.name().substring(1));
  }

  /// Returns the client address of the leader with the highest term.
  private String leader(List<NodeId> nodes, BiFunction<NodeId, String, Address> ports)
      throws IOException {
    String leader = "";
    long term = -1;
    for (NodeId node : nodes) {
      Optional<ServerStatus> status = serverStatus(port -> ports.apply(node, port));
      if (status.isPresent() && status.get().isLeader() && status.get().term() > term) {
        term = status.get().term();
        leader = client(port -> ports.apply(node, port));
      }
    }
    if (leader.isEmpty()) {
      throw new IOException("no leader among %s".formatted(nodes));
    }
    return leader;
  }

  /// Returns the status of a node, or empty if it does not respond promptly.
  public Optional<ServerStatus> serverStatus(Function<String, Address> ports) {
    return control(STATUS_TIMEOUT).status(client(ports));
  }

  @Override
  public Optional<NodeStatus> status(NodeId node, Function<String, Address> ports) {
    return serverStatus(ports).map(RaftProgram::nodeStatus);
  }

  private static NodeStatus nodeStatus(ServerStatus status) {
    return new NodeStatus(
        status.isLeader(),
        status.term(),
        new NodeStatus.Log(
            status.committed(),
            status.last(),
            status.snapshot(),
            status.applied(),
            status.lastTerm()));
  }

  @Override
  public Client client(SequencedMap<NodeId, Address> nodes, Client.Routing routing) {
    List<Address> all = List.copyOf(nodes.values());
    return keyPrefix.isEmpty()
        ? new RaftClient(all, cluster, routing)
        : new KeyValueClient(new RaftStore(all, cluster), keyPrefix);
  }

  private static void add(List<String> command, String option, String value) {
    command.add("--" + option);
    command.add(value);
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(","));
  }
}
