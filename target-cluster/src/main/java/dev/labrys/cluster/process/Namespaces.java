package dev.labrys.cluster.process;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.ProcessIdentity;
import dev.labrys.cluster.host.ShutdownCleanup;
import dev.labrys.cluster.host.Subnet;
import dev.labrys.cluster.machine.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One network namespace per node, connected to each other and to the host by a bridge. Each node
/// has its own IP address and can use any port.
///
/// The bridge has its own namespace because the host firewall may drop bridged packets, as it does
/// when Docker is installed. All names contain the network ID, which is registered before anything
/// is created.
final class Namespaces implements AutoCloseable {
  private static final Path FOLDER = Path.of("/var/run/netns");
  private static final Path INTERFACES = Path.of("/sys/class/net");
  private static final Pattern ID = Pattern.compile("[0-9a-f]{8}");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// The lower addresses are reserved for the bridge and for proxies.
  private static final int FIRST_NODE = 11;

  private final String id;
  private final Registration registration;
  private final Subnet subnet;
  private final SortedMap<NodeId, String> addresses = new TreeMap<>();
  private final ShutdownCleanup shutdownCleanup =
      new ShutdownCleanup("network namespaces are left behind", this::remove);

  private Namespaces(String id, Registration registration, Subnet subnet) {
    this.id = id;
    this.registration = registration;
    this.subnet = subnet;
  }

  /// Returns why namespaces are unavailable; empty if a probe succeeded.
  static Optional<String> unavailableReason() {
    if (!Files.isDirectory(INTERFACES)) {
      return Optional.of("network namespaces require Linux");
    }
    String id = newId("probe");
    try {
      setUp(id, List.of(NodeId.numbered(1)));
      ExternalCommand.run(wrap(id, NodeId.numbered(1), List.of("true")), "");
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "namespaces require root, ip (iproute2) and nsenter (util-linux): " + e.getMessage());
    } finally {
      removeQuietly(id);
    }
  }

  /// Creates a namespace for each of `nodes`.
  ///
  /// @param registry the folder in which the network is registered
  /// @param folder the run folder, for diagnostics
  static Namespaces create(List<NodeId> nodes, Path registry, Path folder) throws IOException {
    String id = newId(folder.toString());
    Registration registration =
        Registration.write(
            registry, new Registration.Owned.Network(id), folder, ProcessIdentity.self());
    Namespaces created = new Namespaces(id, registration, freeSubnet(id));
    created.shutdownCleanup.register();
    try {
      created.build(nodes);
      return created;
    } catch (IOException e) {
      created.close();
      throw e;
    }
  }

  private static String newId(String salt) {
    int hash = Objects.hash(salt, ProcessHandle.current().pid(), System.nanoTime());
    return HexFormat.of().toHexDigits(hash);
  }

  private static Subnet freeSubnet(String id) throws IOException {
    List<Subnet> usedSubnets = Subnet.ofThisMachine();
    return Subnet.candidates(id.hashCode()).stream()
        .filter(subnet -> usedSubnets.stream().noneMatch(subnet::overlaps))
        .findFirst()
        .orElseThrow(() -> new IOException("no free subnet for network namespaces"));
  }

  private void build(List<NodeId> nodes) throws IOException {
    setUp(id, nodes);
    ip("addr add %s/%d dev lab%s\n".formatted(subnet.address(1), subnet.prefix(), id));
    for (NodeId node : nodes) {
      String address = subnet.address(FIRST_NODE + addresses.size());
      addresses.put(node, address);
      String nodeCommands =
          """
          link set lo up
          addr add %s/%d dev eth0
          link set eth0 up
          """
              .formatted(address, subnet.prefix());
      ip(nodeCommands, "-n", namespace(id, node));
    }
  }

  private static void setUp(String id, List<NodeId> nodes) throws IOException {
    StringBuilder hostCommands =
        new StringBuilder(
            """
            netns add %2$s
            link add name lab%1$s type veth peer name runner netns %2$s
            link set lab%1$s up
            """
                .formatted(id, name(id)));
    StringBuilder nodeCommands =
        new StringBuilder(
            """
            link add name bridge type bridge
            link set bridge up
            link set runner master bridge up
            """);
    int number = 0;
    for (NodeId node : nodes) {
      number++;
      hostCommands.append("netns add %s\n".formatted(namespace(id, node)));
      nodeCommands.append(
          """
          link add name port%1$d type veth peer name eth0 netns %2$s
          link set port%1$d master bridge up
          """
              .formatted(number, namespace(id, node)));
    }
    ip(hostCommands.toString());
    ip(nodeCommands.toString(), "-n", name(id));
  }

  private static String namespace(String id, NodeId node) {
    return "%s-%s".formatted(name(id), node);
  }

  /// Returns the name of the bridge's namespace. The names of the network's other namespaces begin
  /// with it.
  static String name(String id) {
    return "labrys-" + id;
  }

  private static void ip(String batch, String... options) throws IOException {
    List<String> command = new ArrayList<>(List.of("ip"));
    command.addAll(List.of(options));
    command.addAll(List.of("-batch", "-"));
    ExternalCommand.run(command, batch);
  }

  /// Returns the address at which nodes reach this machine.
  String host() {
    return subnet.address(1);
  }

  /// Returns the address of a node.
  String address(NodeId node) {
    return Optional.ofNullable(addresses.get(node))
        .orElseThrow(() -> new IllegalArgumentException("no namespace for " + node));
  }

  /// Returns the path of the bridge's network namespace.
  Path bridge() {
    return FOLDER.resolve(name(id));
  }

  /// Returns the command that runs `command` in the namespace of `node`.
  List<String> wrap(NodeId node, List<String> command) {
    return wrap(id, node, command);
  }

  /// Avoids `ip netns exec`, which mounts a new `/sys` without cgroups.
  private static List<String> wrap(String id, NodeId node, List<String> command) {
    List<String> wrapped =
        new ArrayList<>(List.of("nsenter", "--net=" + FOLDER.resolve(namespace(id, node)), "--"));
    wrapped.addAll(command);
    return wrapped;
  }

  /// Removes everything that belongs to the network `id`.
  static void remove(String id) throws IOException {
    if (!ID.matcher(id).matches()) {
      throw new IOException("invalid network ID: " + id);
    }
    // A command may fail because a link has disappeared together with its peer.
    Await.retry(
        TIMEOUT,
        () -> {
          String commands = removalCommands(id);
          if (!commands.isEmpty()) {
            ip(commands);
            if (!removalCommands(id).isEmpty()) {
              throw new IOException("failed to remove network %s".formatted(name(id)));
            }
          }
        });
  }

  /// Returns the commands that remove what is left of a network. The link is deleted first, because
  /// deleting it along with its namespace would be asynchronous.
  private static String removalCommands(String id) throws IOException {
    return Stream.concat(
            names(INTERFACES, "lab" + id).map(link -> "link del " + link + "\n"),
            names(FOLDER, name(id)).map(namespace -> "netns del " + namespace + "\n"))
        .collect(Collectors.joining());
  }

  private static Stream<String> names(Path folder, String prefix) throws IOException {
    return Files.isDirectory(folder)
        ? FileTrees.names(folder).stream().filter(name -> name.startsWith(prefix))
        : Stream.empty();
  }

  private static void removeQuietly(String id) {
    try {
      remove(id);
    } catch (IOException e) {
      System.err.println("labrys: %s: %s".formatted(name(id), e.getMessage()));
    }
  }

  private void remove() throws IOException {
    remove(id);
    registration.delete();
  }

  @Override
  public void close() throws IOException {
    remove();
    shutdownCleanup.close();
  }
}
