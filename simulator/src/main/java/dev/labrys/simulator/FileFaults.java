package dev.labrys.simulator;

import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeFiles.Whole;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Damages the files of one stopped node, and restores them if the node refuses to start.
final class FileFaults {
  private static final byte[] TORN_WRITE = {0, 0, 1, 0, 't', 'o', 'r', 'n'};

  private final SimNode node;
  private NodeFiles desired = Whole.INTACT;

  /// The damage with which the node has not been started yet.
  private NodeFiles pending = Whole.INTACT;

  private Map<String, byte[]> backup = Map.of();

  FileFaults(SimNode node) {
    this.node = node;
  }

  /// Applies the damage. Healing takes effect only at the next [#start].
  void set(NodeFiles files) throws IOException {
    desired = files;
    if (files == Whole.INTACT || files.equals(pending)) {
      return;
    }
    if (node.isUp()) {
      throw new IOException("can't change the files of n%d while it runs".formatted(node.number()));
    }
    if (pending == Whole.INTACT) {
      backup = node.disk().files();
    }
    Map<String, byte[]> result =
        switch (files) {
          case Whole.INTACT -> backup;
          case Whole.WIPED -> Map.of();
          case Whole.ROLLED_BACK -> node.disk().atLastStart();
          case NodeFiles.Damaged damage -> damaged(damage);
        };
    boolean isIntact =
        result.size() == backup.size()
            && result.keySet().stream()
                .allMatch(name -> Arrays.equals(result.get(name), backup.get(name)));
    if (!isIntact) {
      pending = files;
      node.disk().restore(result);
      node.reportDamage(files.effect());
    }
  }

  private Map<String, byte[]> damaged(NodeFiles.Damaged damage) {
    SortedMap<String, byte[]> files = new TreeMap<>(backup);
    String prefix = damage.part().name().toLowerCase(Locale.ROOT);
    List<String> names = files.keySet().stream().filter(name -> name.startsWith(prefix)).toList();
    if (!names.isEmpty()) {
      files.computeIfPresent(
          damage.damageType() == NodeFiles.DamageType.BIT_FLIP ? names.getFirst() : names.getLast(),
          (_, data) -> damaged(data, damage.damageType()));
    }
    return files;
  }

  private static byte[] damaged(byte[] data, NodeFiles.DamageType damageType) {
    return switch (damageType) {
      case TRUNCATE -> Arrays.copyOf(data, data.length / 2);
      case BIT_FLIP -> {
        byte[] flipped = data.clone();
        if (flipped.length > 0) {
          flipped[flipped.length / 2] ^= 1;
        }
        yield flipped;
      }
      case TORN_WRITE -> {
        byte[] longer = Arrays.copyOf(data, data.length + TORN_WRITE.length);
        System.arraycopy(TORN_WRITE, 0, longer, data.length, TORN_WRITE.length);
        yield longer;
      }
    };
  }

  /// Starts the node. If it refuses to start with damaged files and that fault has been healed,
  /// restores them.
  ///
  /// @param onRepair receives the node's reason, before it is started again
  void start(Consumer<String> onRepair) throws IOException {
    node.start();
    if (pending != Whole.INTACT && node.crashReason().isPresent()) {
      String reason = "n%d crashed: %s".formatted(node.number(), node.crashReason().get());
      if (desired != Whole.INTACT) {
        throw new IOException(reason);
      }
      node.disk().restore(backup);
      onRepair.accept(reason);
      node.start();
    }
    pending = Whole.INTACT;
  }
}
