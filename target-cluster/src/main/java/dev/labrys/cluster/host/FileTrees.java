package dev.labrys.cluster.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Copies and deletes directory trees. Symbolic links are never followed. Deletion refuses to enter
/// mounted file systems, which may belong to the host.
public final class FileTrees {

  private FileTrees() {}

  /// Returns the names of the entries of `folder`.
  public static SortedSet<String> names(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return new TreeSet<>(entries.map(entry -> entry.getFileName().toString()).toList());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /// Replaces the contents of `to` with those of `from`.
  public static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    empty(to);
    if (Files.isDirectory(from)) {
      for (Path source : contents(from)) {
        Path target = to.resolve(from.relativize(source).toString());
        if (Files.readAttributes(source, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
            .isOther()) {
          // Copying the attributes of a socket or a pipe would open it.
          Files.copy(source, target);
        } else {
          Files.copy(source, target, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
        }
      }
    }
  }

  /// Deletes the contents of `folder` but not the folder itself, which may be a mount point.
  ///
  /// @throws IOException if a file system is mounted below it, or deletion fails
  public static void empty(Path folder) throws IOException {
    Path realPath = folder.toRealPath();
    requireUnmounted(realPath, mountPoint -> !mountPoint.equals(realPath));
    deleteAll(contents(folder));
  }

  /// Deletes `folder` if it exists.
  ///
  /// @throws IOException if a file system is mounted at or below it, or deletion fails
  public static void delete(Path folder) throws IOException {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      if (!Files.isSymbolicLink(folder)) {
        requireUnmounted(folder.toRealPath(), _ -> true);
      }
      deleteAll(tree(folder));
    }
  }

  private static void requireUnmounted(Path folder, Predicate<Path> filter) throws IOException {
    for (Path point : mountPoints()) {
      if (point.startsWith(folder) && filter.test(point)) {
        throw new IOException(
            point
                + " is mounted, and its files would be deleted: unmount it first; `labrys clean`"
                + " unmounts the disks of nodes");
      }
    }
  }

  /// Returns the mount points that this process sees; none if this machine has no `/proc`.
  private static List<Path> mountPoints() throws IOException {
    Path table = Path.of("/proc/self/mountinfo");
    // The kernel escapes white space and backslashes in octal, as Java does.
    return Files.exists(table)
        ? new String(Files.readAllBytes(table), StandardCharsets.UTF_8)
            .lines()
            .map(line -> Path.of(line.split(" ", -1)[4].translateEscapes()))
            .toList()
        : List.of();
  }

  /// Returns `root` and everything below it, with each folder before its contents.
  public static List<Path> tree(Path root) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      return paths.toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /// Like [#tree], but without `root` if it is a folder and not a link to one.
  private static List<Path> contents(Path root) throws IOException {
    List<Path> all = tree(root);
    return Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS) ? all.subList(1, all.size()) : all;
  }

  private static void deleteAll(List<Path> tree) throws IOException {
    for (Path path : tree.reversed()) {
      Files.delete(path);
    }
  }
}
