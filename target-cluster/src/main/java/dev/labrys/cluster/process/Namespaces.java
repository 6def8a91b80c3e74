package dev.labrys.cluster.process;

import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.ShutdownCleanup;
import dev.labrys.cluster.host.Subnet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One network namespace per node, connected to each other and to the host by a bridge. Each node
/// has its own IP address and can use any port.
///
/// The bridge has its own namespace because the host firewall may drop bridged packets, as it does
/// when Docker is installed. Each namespace has the [OwnerTag] in its name. The name of the host's
/// link is too short for that, so the link exists only while the bridge's namespace does.
final class Namespaces implements AutoCloseable {
  private static final Path FOLDER = Path.of("/var/run/netns");
  private static final Path INTERFACES = Path.of("/sys/class/net");
  private static final String PREFIX = "labrys-";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// The lower addresses are reserved for the bridge and for proxies.
  private static final int FIRST_NODE = 11;

  private final OwnerTag owner = OwnerTag.next();
  private final Subnet subnet;
  private final SortedMap<NodeId, String> addresses = new TreeMap<>();
  private final ShutdownCleanup shutdownCleanup =
      new ShutdownCleanup("network namespaces are left behind", () -> remove(owner));

  private Namespaces() throws IOException {
    this.subnet = freeSubnet(owner);
  }

  /// Returns why namespaces are unavailable; empty if a probe succeeded.
  static Optional<String> unavailableReason() {
    if (!Files.isDirectory(INTERFACES)) {
      return Optional.of("network namespaces require Linux");
    }
    NodeId node = NodeId.numbered(1);
    try (Namespaces probe = create(List.of(node))) {
      new ExternalCommand(probe.wrap(node, List.of("true"))).output();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "namespaces require root, ip (iproute2) and nsenter (util-linux): " + e.getMessage());
    }
  }

  /// Creates a namespace for each of `nodes`.
  static Namespaces create(List<NodeId> nodes) throws IOException {
    Namespaces created = new Namespaces();
    created.shutdownCleanup.register();
    try {
      created.build(nodes);
      return created;
    } catch (IOException e) {
      created.close();
      throw e;
    }
  }

  private static Subnet freeSubnet(OwnerTag owner) throws IOException {
    List<Subnet> usedSubnets = Subnet.ofThisMachine();
    return Subnet.candidates(owner.hashCode()).stream()
        .filter(subnet -> usedSubnets.stream().noneMatch(subnet::overlaps))
        .findFirst()
        .orElseThrow(() -> new IOException("no free subnet for network namespaces"));
  }

  private void build(List<NodeId> nodes) throws IOException {
    setUp(nodes);
    ip("addr add %s/%d dev lab%s\n".formatted(subnet.address(1), subnet.prefix(), owner.shortId()));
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
      ip(nodeCommands, "-n", namespace(node));
    }
  }

  private void setUp(List<NodeId> nodes) throws IOException {
    StringBuilder hostCommands =
        new StringBuilder(
            """
            netns add %2$s
            link add name lab%1$s type veth peer name runner netns %2$s
            link set lab%1$s up
            """
                .formatted(owner.shortId(), name(owner)));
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
      hostCommands.append("netns add %s\n".formatted(namespace(node)));
      nodeCommands.append(
          """
          link add name port%1$d type veth peer name eth0 netns %2$s
          link set port%1$d master bridge up
          """
              .formatted(number, namespace(node)));
    }
    ip(hostCommands.toString());
    ip(nodeCommands.toString(), "-n", name(owner));
  }

  private String namespace(NodeId node) {
    return "%s-%s".formatted(name(owner), node);
  }

  /// Returns the name of the bridge's namespace. The names of the network's other namespaces begin
  /// with it.
  static String name(OwnerTag owner) {
    return PREFIX + owner;
  }

  /// Returns the owners of the networks that this user can remove.
  static List<OwnerTag> owners() throws IOException {
    if (!Files.isWritable(FOLDER)) {
      return List.of();
    }
    return names(FOLDER, PREFIX + ".+")
        .flatMap(name -> OwnerTag.parse(name.split("-", -1)[1]).stream())
        .distinct()
        .toList();
  }

  private static void ip(String batch, String... options) throws IOException {
    List<String> command = new ArrayList<>(List.of("ip"));
    command.addAll(List.of(options));
    command.addAll(List.of("-batch", "-"));
    new ExternalCommand(command).input(batch).output();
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
    return FOLDER.resolve(name(owner));
  }

  /// Returns the command that runs `command` in the namespace of `node`. It avoids `ip netns exec`,
  /// which mounts a new `/sys` without cgroups.
  List<String> wrap(NodeId node, List<String> command) {
    List<String> wrapped =
        new ArrayList<>(List.of("nsenter", "--net=" + FOLDER.resolve(namespace(node)), "--"));
    wrapped.addAll(command);
    return wrapped;
  }

  /// Removes everything that belongs to the network of `owner`.
  static void remove(OwnerTag owner) throws IOException {
    // A command may fail because a link has disappeared together with its peer.
    Await.retry(
        TIMEOUT,
        () -> {
          String commands = removalCommands(owner);
          if (!commands.isEmpty()) {
            ip(commands);
            if (!removalCommands(owner).isEmpty()) {
              throw new IOException("failed to remove network %s".formatted(name(owner)));
            }
          }
        });
  }

  /// Returns the commands that remove what is left of a network. The link is deleted first, because
  /// deleting it along with its namespace would be asynchronous.
  private static String removalCommands(OwnerTag owner) throws IOException {
    return Stream.concat(
            names(INTERFACES, "lab" + owner.shortId()).map(link -> "link del " + link + "\n"),
            names(FOLDER, name(owner) + "(-.+)?").map(namespace -> "netns del " + namespace + "\n"))
        .collect(Collectors.joining());
  }

  private static Stream<String> names(Path folder, String pattern) throws IOException {
    return Files.isDirectory(folder)
        ? FileTrees.names(folder).stream().filter(name -> name.matches(pattern))
        : Stream.empty();
  }

  @Override
  public void close() throws IOException {
    remove(owner);
    shutdownCleanup.close();
  }
}
