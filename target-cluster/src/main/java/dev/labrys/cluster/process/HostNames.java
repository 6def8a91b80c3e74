package dev.labrys.cluster.process;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Gives each node a host name that is the same for all its peers, although each peer reaches it
/// through a different proxy.
///
/// Each node has a private `/etc/hosts`, which maps `n2` to a loopback address dedicated to that
/// node's link to n2. The proxy listens there on the same port as n2 itself, so `n2:15002` works
/// everywhere.
public final class HostNames {

  /// Mounts the hosts file, after unmounting the disks of all other nodes of any run. A disk that
  /// is still mounted in this namespace could not simulate a power loss.
  private static final String MOUNT_SCRIPT =
      """
      for loop in /sys/block/loop*/loop; do
        case $(cat "$loop/backing_file" 2>/dev/null) in
          "${1%.hosts}".*) ;;
          *.labrys-disk) loop=${loop%/loop}; umount --lazy "/dev/${loop##*/}" 2>/dev/null ;;
        esac
      done
      mount --bind "$1" /etc/hosts && shift && exec "$@"\
      """;

  private static final int MAX_NODES = 254;

  private final Path folder;
  private final List<NodeId> nodes;

  /// Writes the hosts files.
  ///
  /// @param folder the folder in which to write them
  /// @throws UnsupportedOperationException if mount namespaces are not available
  HostNames(Path folder, List<NodeId> nodes) throws IOException {
    if (nodes.size() > MAX_NODES) {
      throw new IllegalArgumentException("at most 254 nodes can have names");
    }
    this.folder = folder;
    this.nodes = List.copyOf(nodes);
    for (NodeId viewer : nodes) {
      StringBuilder text = new StringBuilder("127.0.0.1 localhost %s\n".formatted(viewer));
      nodes.stream()
          .filter(node -> !node.equals(viewer))
          .forEach(node -> text.append(host(node, viewer)).append(" ").append(node).append('\n'));
      Files.writeString(file(viewer), text);
    }
    try {
      new ExternalCommand(wrap(nodes.getFirst(), List.of("true"))).output();
    } catch (IOException e) {
      throw new UnsupportedOperationException(
          "the nodes of this system need common addresses, which requires a mount namespace for"
              + " each node, or --links kernel: "
              + e.getMessage(),
          e);
    }
  }

  private Path file(NodeId viewer) {
    return folder.resolve(viewer + ".hosts").toAbsolutePath();
  }

  private String host(NodeId node, NodeId viewer) {
    return "127.77.%d.%d".formatted(nodes.indexOf(viewer) + 1, nodes.indexOf(node) + 1);
  }

  /// Creates the links between all nodes for one of their ports.
  ///
  /// @param ports the listen address of each node
  void connect(Links links, Function<NodeId, Address> ports) throws IOException {
    for (NodeId viewer : nodes) {
      for (NodeId node : nodes) {
        if (!node.equals(viewer)) {
          Address target = ports.apply(node);
          links.between(new Party.Member(viewer), node, target, host(node, viewer), target.port());
        }
      }
    }
  }

  List<String> wrap(NodeId viewer, List<String> command) {
    return wrap(file(viewer), command);
  }

  /// Wraps `command` so that it has the file `hosts` as `/etc/hosts`. Unmounts on the host
  /// propagate into its namespace.
  public static List<String> wrap(Path hosts, List<String> command) {
    List<String> wrapped = new ArrayList<>(List.of("unshare", "--mount", "--propagation", "slave"));
    if (!System.getProperty("user.name").equals("root")) {
      wrapped.add("--map-root-user");
    }
    wrapped.addAll(List.of("--", "/bin/sh", "-c", MOUNT_SCRIPT, "hosts", hosts.toString()));
    wrapped.addAll(command);
    return wrapped;
  }
}
