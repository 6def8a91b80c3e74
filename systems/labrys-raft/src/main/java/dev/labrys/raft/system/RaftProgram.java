package dev.labrys.raft.system;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.Runbook;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.keyvalue.KeyValueClient;
import dev.labrys.cluster.keyvalue.line.LineConnection;
import dev.labrys.cluster.keyvalue.line.LineStatus;
import dev.labrys.cluster.keyvalue.line.LineStore;
import dev.labrys.cluster.keyvalue.line.SocketDialer;
import dev.labrys.cluster.keyvalue.store.Store;
import dev.labrys.cluster.watch.Readiness;
import dev.labrys.history.Seed;
import dev.labrys.history.record.NodeStatus;
import dev.labrys.raft.node.NodeMain;
import dev.labrys.sdk.node.Node;
import dev.labrys.simulator.ReplicaState;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the built-in Raft server, `raft-node`, as a cluster node.
///
/// @param java the JVM command line, without the main class
/// @param cluster the cluster name, which nodes verify on every connection
/// @param options additional command-line options
/// @param keyPrefix the prefix of all client keys; empty if clients may use any key
public record RaftProgram(
    List<String> java,
    String cluster,
    List<String> options,
    String keyPrefix,
    boolean writesEvents,
    Runbook runbook)
    implements Program, Program.LateTimers {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  public RaftProgram {
    java = List.copyOf(java);
    options = List.copyOf(options);
  }

  /// Returns the program for a cluster that is already running.
  static RaftProgram running(String cluster, String keyPrefix) {
    return new RaftProgram(List.of(), cluster, List.of(), keyPrefix, false, Runbook.NONE);
  }

  RaftProgram with(List<Runbook.Command> commands) {
    return new RaftProgram(java, cluster, options, keyPrefix, writesEvents, runbook.with(commands));
  }

  /// Returns the image built on `base`, or on a base that needs no download if `base` is empty.
  static ImageRecipe image(String base) {
    return new ImageRecipe.Classes("localhost/labrys-node", base, classPath());
  }

  /// Returns the program for the container image.
  static RaftProgram inImage(String cluster, List<String> options) {
    return new RaftProgram(
        List.of("java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:MaxRAMPercentage=50"),
        cluster,
        options,
        "",
        true,
        Runbook.NONE);
  }

  /// Returns the jars or directories that contain the classes of the server.
  private static List<Path> classPath() {
    return Stream.of(
            NodeMain.class,
            Store.class,
            Node.class,
            NodeStatus.class,
            Await.class,
            ReplicaState.class,
            Seed.class)
        .map(RaftProgram::location)
        .distinct()
        .toList();
  }

  private static Path location(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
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
            String.join(File.pathSeparator, classPath().stream().map(Path::toString).toList()));
    return new RaftProgram(java, cluster, options, "", true, Runbook.NONE);
  }

  RaftProgram withoutEvents() {
    return new RaftProgram(java, cluster, options, keyPrefix, false, Runbook.NONE);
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
    command.add(NodeMain.class.getName());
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
    if (writesEvents) {
      add(command, "events", setup.events().toString());
    }
    command.addAll(options);
    return new Launch(command, new TreeMap<>(), new Readiness.Line("\"event\":\"READY\""));
  }

  @Override
  public Set<Capability> offers() {
    return Set.of(
        Capability.TRANSFER_LEADERSHIP, Capability.CHANGE_MEMBERS, Capability.DAMAGE_FILES);
  }

  @Override
  public void stallTimers(Function<String, Address> ports, Duration length) throws IOException {
    send(ports, "stall-timers " + length.toNanos(), TIMEOUT);
  }

  /// Sends one request to a node, and returns the text after `ok` in the reply.
  String send(Function<String, Address> ports, String request, Duration timeout)
      throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    Address address = ports.apply(CLIENT_PORT);
    try (LineConnection connection =
        LineConnection.open(SocketDialer.PLAIN, address.toString(), address, deadline)) {
      return connection.send("@" + cluster + " " + request, deadline);
    }
  }

  @Override
  public boolean holds(NodeFiles.Part part, Path file) {
    String name =
        switch (part) {
          case LOG -> "log";
          case SNAPSHOT -> "snapshot";
          case VOTE -> "vote";
        };
    return file.equals(Path.of("data", name));
  }

  @Override
  public Set<Path> installation() {
    Set<Path> paths = new TreeSet<>(classPath());
    paths.add(Path.of(System.getProperty("java.home")));
    return paths;
  }

  @Override
  public void transfer(List<Runbook.Access> nodes, NodeId target) throws IOException {
    send(leaderAmong(nodes)::address, "transfer " + target, TIMEOUT);
  }

  @Override
  public boolean members(List<Runbook.Access> nodes, SortedSet<NodeId> members) throws IOException {
    Runbook.Access leader = leaderAmong(nodes);
    try {
      send(leader::address, "members " + names(List.copyOf(members)), TIMEOUT);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public Optional<NodeStatus> status(Runbook.Access node, Duration timeout) {
    return requestStatus(node::address, timeout).flatMap(LineStatus::parse);
  }

  /// Returns the reply to `status`, or empty if the node does not respond in time.
  private Optional<String> requestStatus(Function<String, Address> ports, Duration timeout) {
    try {
      return Optional.of(send(ports, "status", timeout));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  @Override
  public Client client(SequencedMap<NodeId, Address> nodes, Client.Routing routing) {
    SequencedMap<String, Address> named = new LinkedHashMap<>();
    nodes.forEach((node, address) -> named.put(node.name(), address));
    return keyPrefix.isEmpty()
        ? new RaftClient(named, cluster, routing)
        : new KeyValueClient(new LineStore(named, Client.Routing.LEADER), keyPrefix);
  }

  private static void add(List<String> command, String option, String value) {
    command.add("--" + option);
    command.add(value);
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(","));
  }
}
