package dev.labrys.simulator.os.file;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/// Follows a journal, and knows the latest path of each inode.
public final class InodePaths {
  /// A power loss can undo some of several renames, and so leave a cycle.
  private static final int MAX_DEPTH = 100;

  private final Map<Integer, Change.Link> links = new HashMap<>();

  public InodePaths() {
    Volume.INITIAL.forEach(this::apply);
  }

  public void apply(Change change) {
    if (change instanceof Change.Rename rename) {
      apply(rename.to());
    } else if (change instanceof Change.Link link) {
      links.put(link.target(), link);
    }
  }

  public Path of(int inode) {
    Deque<String> names = new ArrayDeque<>();
    for (Change.Link link = links.get(inode);
        link != null && names.size() < MAX_DEPTH;
        link = links.get(link.inode())) {
      names.push(link.name());
    }
    return Volume.MOUNT_POINT.resolve(String.join("/", names));
  }
}
