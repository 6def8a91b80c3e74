package dev.labrys.cluster.container;

import dev.labrys.cluster.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// The resources of a node that outlive its container.
///
/// @param network the name of its network
/// @param address its address in that network
/// @param volume the name of its data volume, or a host folder
/// @param mounts the host file or folder that is mounted read-only at each container path
/// @param hosts the IP address to which each other node's name resolves, if names are used
/// @param published the host port for each published container port
record NodeSlot(
    ResourceLabels run,
    NodeId node,
    Image image,
    String network,
    String address,
    String volume,
    Map<Path, Path> mounts,
    Map<NodeId, String> hosts,
    Map<Integer, Integer> published) {
  NodeSlot {
    mounts = Collections.unmodifiableMap(new TreeMap<>(mounts));
    hosts = Collections.unmodifiableMap(new TreeMap<>(hosts));
    published = Collections.unmodifiableMap(new TreeMap<>(published));
  }

  NodeSlot with(Image other) {
    return new NodeSlot(run, node, other, network, address, volume, mounts, hosts, published);
  }

  /// Creates a volume for the data of a node, and returns its name.
  static String createVolume(Engine engine, ResourceLabels run, NodeId node) throws IOException {
    String volume = run.name(node.name());
    Engine.call(
        "create a volume",
        () ->
            engine
                .client()
                .createVolumeCmd()
                .withName(volume)
                .withLabels(run.labels(node.name()))
                .exec());
    return volume;
  }
}
