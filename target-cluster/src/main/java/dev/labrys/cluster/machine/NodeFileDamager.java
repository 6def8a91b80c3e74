package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeFiles.Whole;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.Host;
import dev.labrys.cluster.host.HostLease;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.time.Timeline;
import dev.labrys.history.record.NodeState;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Damages the data files of nodes, and keeps backups from before the damage and from the last
/// start.
final class NodeFileDamager implements Closeable {
  /// The position of a flipped bit: near the start of a file, so that the following data proves
  /// that the file was complete.
  private static final int FLIPPED_BYTE_OFFSET = 13;

  /// The bytes of a torn write, as escapes for `printf`: shorter than most records, and not valid
  /// in any format.
  private static final String TORN = "\\0245".repeat(13);

  private final Program program;
  private final RunningNodes nodes;
  private final Function<NodeId, NodeHostLocation> homes;
  private final Map<NodeId, NodeFiles> desired = new ConcurrentHashMap<>();

  /// The damage that has been applied since the node last started.
  private final Map<NodeId, NodeFiles> applied = new ConcurrentHashMap<>();

  /// The nodes whose files differ from their intact backup, and that have not started with them.
  private final Set<NodeId> damaged = ConcurrentHashMap.newKeySet();

  /// The backups on this machine. Those on other hosts end with their lease.
  private final Set<Path> localBackups = ConcurrentHashMap.newKeySet();

  /// The number of bit flips in each file. The next one takes another bit, or it would undo the
  /// last.
  private final Map<Path, Integer> flips = new ConcurrentHashMap<>();

  NodeFileDamager(Program program, RunningNodes nodes, Function<NodeId, NodeHostLocation> homes) {
    this.program = program;
    this.nodes = nodes;
    this.homes = homes;
  }

  private String run(NodeId node, Object... arguments) throws IOException {
    return homes.apply(node).run(Host.FILES.command(arguments));
  }

  private Path backup(NodeId node, String kind) {
    NodeHostLocation home = homes.apply(node);
    Path backup = home.folder().resolve(node.name() + kind);
    if (home.isLocal()) {
      localBackups.add(backup);
    }
    return backup;
  }

  private Path intactBackup(NodeId node) {
    return backup(node, ".intact");
  }

  private Path startupBackup(NodeId node) {
    return backup(node, ".old");
  }

  /// Copies the files with which a node is about to start, unless they are damaged.
  void backUp(NodeId node) throws IOException {
    if (!damaged.contains(node)) {
      run(node, "copy", nodes.data(node), startupBackup(node));
    }
  }

  /// Damages the files of a stopped node. Healing does not restore them unless the node [fails to
  /// start][#shouldRestore] with them.
  ///
  /// @return whether this has changed a file
  boolean set(NodeId node, NodeFiles files) throws IOException {
    desired.put(node, files);
    if (files == Whole.INTACT || (damaged.contains(node) && files.equals(applied.get(node)))) {
      return false;
    }
    if (nodes.state(node) != NodeState.STOPPED) {
      throw new IOException("files of %s can't be changed while it runs".formatted(node));
    }
    if (damaged.contains(node)) {
      restore(node);
    }
    applied.put(node, files);
    return change(node, () -> damage(node, files, nodes.data(node)));
  }

  /// Performs `work`, which may damage the files of a stopped node, so that they can be restored.
  ///
  /// @return whether it has changed a file
  boolean change(NodeId node, Timeline.Work work) throws IOException {
    boolean wasIntact = !damaged.contains(node);
    if (wasIntact) {
      saveIntact(node);
      damaged.add(node);
    }
    String before = run(node, "digest", nodes.data(node));
    work.perform();
    boolean hasChanged = !run(node, "digest", nodes.data(node)).equals(before);
    if (wasIntact && !hasChanged) {
      forget(node);
    }
    return hasChanged;
  }

  /// If the runner dies, the host of a node that outlives the run kills it, in case it is starting,
  /// and restores its files.
  private void saveIntact(NodeId node) throws IOException {
    NodeHostLocation home = homes.apply(node);
    if (home.kill().isPresent()) {
      home.lease()
          .arm(
              new HostLease.Change(node.name(), "backup"),
              home.asOwner(List.of("rm", "-rf", intactBackup(node).toString())));
    }
    run(node, "copy", nodes.data(node), intactBackup(node));
    if (home.kill().isPresent()) {
      home.lease()
          .arm(
              new HostLease.Change(node.name(), "restore"),
              home.asOwner(Host.FILES.command("restore", intactBackup(node), nodes.data(node))));
      home.lease().arm(new HostLease.Change(node.name(), "kill"), home.kill().get());
    }
  }

  private void damage(NodeId node, NodeFiles files, Path data) throws IOException {
    switch (files) {
      case Whole.INTACT -> throw new IllegalArgumentException("no damage to apply");
      case Whole.WIPED -> run(node, "empty", data);
      case Whole.ROLLED_BACK -> run(node, "restore", startupBackup(node), data);
      case NodeFiles.Damaged(NodeFiles.Part part, NodeFiles.DamageType damage) -> {
        for (Path name : select(node, part, damage)) {
          Path file = data.resolve(name);
          switch (damage) {
            case BIT_FLIP ->
                run(
                    node,
                    "flip",
                    file,
                    FLIPPED_BYTE_OFFSET,
                    1 << ((flips.merge(file, 1, Integer::sum) - 1) % Byte.SIZE));
            case TRUNCATE -> run(node, "halve", file);
            case TORN_WRITE -> run(node, "append", file, TORN);
          }
        }
      }
    }
  }

  /// Selects one file in each directory, because a server with several Raft groups has one for
  /// each. A node may have none yet, as before its first snapshot.
  private Collection<Path> select(NodeId node, NodeFiles.Part part, NodeFiles.DamageType damage)
      throws IOException {
    return run(node, "list", nodes.data(node))
        .lines()
        .map(line -> Path.of(line).normalize())
        // A name with a line break yields lines that may be any path.
        .filter(file -> !file.isAbsolute() && !file.startsWith(".."))
        .filter(file -> program.holds(part, file))
        .sorted()
        .collect(
            Collectors.toMap(
                file -> file.resolveSibling(""),
                file -> file,
                (first, last) -> damage == NodeFiles.DamageType.BIT_FLIP ? first : last,
                TreeMap::new))
        .values();
  }

  /// Clears the recorded damage of a node whose disk lost power and reverted to its synced state.
  /// Damage that is [set][#set] again is applied again.
  ///
  /// @return whether the power loss undid damage that will not be reapplied
  boolean forgetDamage(NodeId node) {
    return damaged.remove(node) && desired.getOrDefault(node, Whole.INTACT) == Whole.INTACT;
  }

  /// Returns whether a node that fails to start should have its original files restored.
  boolean shouldRestore(NodeId node) {
    return damaged.contains(node) && desired.getOrDefault(node, Whole.INTACT) == Whole.INTACT;
  }

  /// Restores the original files of a stopped node.
  void restore(NodeId node) throws IOException {
    run(node, "restore", intactBackup(node), nodes.data(node));
    forget(node);
  }

  /// Accepts the current files of a node, because it has started with them or they are intact.
  void forget(NodeId node) throws IOException {
    applied.remove(node);
    if (damaged.remove(node)) {
      // In this order, the files are never restored under a running node.
      homes.apply(node).lease().disarm(new HostLease.Change(node.name(), "restore"));
      homes.apply(node).lease().disarm(new HostLease.Change(node.name(), "kill"));
    }
  }

  @Override
  public void close() throws IOException {
    TryAll.forEach(new TreeSet<>(localBackups), FileTrees::delete);
  }
}
