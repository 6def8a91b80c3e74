package dev.labrys.cluster.machine;

import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeFiles.Whole;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.host.FileTrees;
import dev.labrys.history.record.NodeState;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Damages the data files of nodes, and keeps backups from before the damage and from the last
/// start.
final class NodeArchive implements Closeable {

  /// The position of a flipped bit: near the start of a file, so that the following data proves
  /// that the file was complete.
  private static final int FLIPPED_BYTE_OFFSET = 13;

  /// The bytes of a torn write: shorter than most records, and not valid in any format.
  private static final byte[] TORN = HexFormat.of().parseHex("a5".repeat(13));

  private final Program program;
  private final RunningNodes nodes;
  private final Path folder;
  private final Map<NodeId, NodeFiles> desired = new ConcurrentHashMap<>();

  /// Damage that has been applied but that the node has not yet started with.
  private final Map<NodeId, NodeFiles> applied = new ConcurrentHashMap<>();

  private final Set<Path> backups = ConcurrentHashMap.newKeySet();

  /// The number of bit flips in each file. The next one takes another bit, or it would undo the
  /// last.
  private final Map<Path, Integer> flips = new ConcurrentHashMap<>();

  /// @param folder the run folder
  NodeArchive(Program program, RunningNodes nodes, Path folder) {
    this.program = program;
    this.nodes = nodes;
    this.folder = folder;
  }

  private Path copy(NodeId node, String kind) {
    Path copy = folder.resolve(node.name() + kind);
    backups.add(copy);
    return copy;
  }

  private Path preDamageBackup(NodeId node) {
    return copy(node, ".intact");
  }

  private Path startupBackup(NodeId node) {
    return copy(node, ".old");
  }

  /// Copies the files with which a node is about to start, unless they are damaged.
  void backUp(NodeId node) throws IOException {
    if (!applied.containsKey(node)) {
      FileTrees.copy(nodes.data(node), startupBackup(node));
    }
  }

  /// Damages the files of a stopped node. Healing does not restore them unless the node [fails to
  /// start][#shouldRestore] with them.
  ///
  /// @return whether this has changed a file
  boolean set(NodeId node, NodeFiles files) throws IOException {
    desired.put(node, files);
    NodeFiles before = applied.getOrDefault(node, Whole.INTACT);
    if (files == Whole.INTACT || files.equals(before)) {
      return false;
    }
    if (nodes.state(node) != NodeState.STOPPED) {
      throw new IOException("files of %s can't be changed while it runs".formatted(node));
    }
    Path data = nodes.data(node);
    if (before == Whole.INTACT) {
      FileTrees.copy(data, preDamageBackup(node));
    } else {
      copyDurably(preDamageBackup(node), data);
    }
    applied.put(node, files);
    damage(node, files, data);
    if (hasSameFiles(data, preDamageBackup(node))) {
      applied.remove(node);
    }
    return applied.containsKey(node);
  }

  private static boolean hasSameFiles(Path first, Path second) throws IOException {
    List<Path> names = names(first);
    if (!names.equals(names(second))) {
      return false;
    }
    for (Path name : names) {
      if (isFile(first.resolve(name)) != isFile(second.resolve(name))
          || (isFile(first.resolve(name))
              && Files.mismatch(first.resolve(name), second.resolve(name)) >= 0)) {
        return false;
      }
    }
    return true;
  }

  private static List<Path> names(Path folder) throws IOException {
    return FileTrees.tree(folder).stream().map(folder::relativize).sorted().toList();
  }

  private static boolean isFile(Path path) {
    return Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
  }

  /// Clears the recorded damage of a node whose disk lost power and reverted to its synced state.
  /// Damage that is [set][#set] again is applied again.
  ///
  /// @return whether the power loss undid damage that will not be reapplied
  boolean forgetDamage(NodeId node) {
    return applied.remove(node) != null && desired.getOrDefault(node, Whole.INTACT) == Whole.INTACT;
  }

  private void damage(NodeId node, NodeFiles files, Path data) throws IOException {
    switch (files) {
      case Whole.INTACT -> throw new IllegalArgumentException("no damage to apply");
      case Whole.WIPED -> FileTrees.empty(data);
      case Whole.ROLLED_BACK -> copyDurably(startupBackup(node), data);
      case NodeFiles.Damaged(NodeFiles.Part part, NodeFiles.DamageType damage) -> {
        for (Path targetFile :
            select(program.as(Program.DataFiles.class).files(part, data), damage)) {
          // The target of a symbolic link may not belong to the node, and has no backup.
          if (!targetFile.toRealPath().startsWith(data.toRealPath())) {
            throw new IOException(
                "%s links to a file outside the data directory of %s".formatted(targetFile, node));
          }
          damage(targetFile, damage);
        }
      }
    }
  }

  /// Selects one file in each directory, because a server with several Raft groups has one for
  /// each. A node may have none yet, as before its first snapshot.
  private static Collection<Path> select(List<Path> files, NodeFiles.DamageType damage) {
    return files.stream()
        .collect(
            Collectors.toMap(
                file -> file.resolveSibling(""),
                file -> file,
                (first, last) -> damage == NodeFiles.DamageType.BIT_FLIP ? first : last,
                TreeMap::new))
        .values();
  }

  private void damage(Path targetFile, NodeFiles.DamageType damage) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(targetFile.toFile(), "rw")) {
      switch (damage) {
        case BIT_FLIP -> {
          long position = Math.min(FLIPPED_BYTE_OFFSET, file.length() / 2);
          file.seek(position);
          int old = file.read();
          file.seek(position);
          file.write(old ^ (1 << ((flips.merge(targetFile, 1, Integer::sum) - 1) % Byte.SIZE)));
        }
        case TRUNCATE -> file.setLength(file.length() / 2);
        case TORN_WRITE -> {
          file.seek(file.length());
          file.write(TORN);
        }
      }
    }
  }

  /// Returns whether a node that fails to start should have its original files restored.
  boolean shouldRestore(NodeId node) {
    return applied.containsKey(node) && desired.get(node) == Whole.INTACT;
  }

  /// Restores the original files of a stopped node.
  void restore(NodeId node) throws IOException {
    copyDurably(preDamageBackup(node), nodes.data(node));
  }

  /// Replaces the data of a node. The node relies on having synced it, so a power loss must not
  /// empty the copies.
  static void copyDurably(Path backup, Path data) throws IOException {
    FileTrees.copy(backup, data);
    try (Stream<Path> paths = Files.walk(data)) {
      for (Path path : paths.toList()) {
        if (isFile(path) || Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
          try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
          }
        }
      }
    }
  }

  /// Records that a node has started with its current files.
  void onStarted(NodeId node) {
    applied.remove(node);
  }

  @Override
  public void close() throws IOException {
    for (Path path : new TreeSet<>(backups)) {
      FileTrees.delete(path);
    }
  }
}
