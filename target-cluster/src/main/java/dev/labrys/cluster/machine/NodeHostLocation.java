package dev.labrys.cluster.machine;

import dev.labrys.cluster.host.HostLease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The host on which the processes and files of a node can be seen. For a container, that is the
/// machine of its engine.
///
/// @param lease undoes faults there if the runner dies
/// @param folder where to keep disk images and backups
/// @param kill the command that kills a node that Labrys did not start; otherwise empty. If the
///   runner dies, the host runs it before it restores the node's files, as their owner
public record NodeHostLocation(HostLease lease, Path folder, Optional<List<String>> kill) {
  /// The subject of the processes and disks of the nodes that Labrys starts. A disk is unmounted
  /// after they are killed.
  public static final String NODES = "nodes";

  public NodeHostLocation(HostLease lease, Path folder) {
    this(lease, folder, Optional.empty());
  }

  public boolean isLocal() {
    return lease.host().isLocal();
  }

  /// Runs a command as the owner of the node, and returns its output.
  public String run(List<String> command) throws IOException {
    return lease.command(asOwner(command)).output();
  }

  List<String> asOwner(List<String> command) {
    return kill.isPresent() ? lease.host().asRoot(command) : command;
  }
}
