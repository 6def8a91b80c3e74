package dev.labrys.cluster.host;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Temporary folders whose names contain an [OwnerTag], so that those of killed runs can be found.
public final class TemporaryFolders implements Leftovers {
  private static final Pattern NAME = Pattern.compile("labrys-[a-z]+-(?<tag>\\w+)-\\d+");

  private final Path parent;

  public TemporaryFolders() {
    this(Path.of(System.getProperty("java.io.tmpdir")));
  }

  TemporaryFolders(Path parent) {
    this.parent = parent;
  }

  /// Creates a folder that only this user may read. The caller deletes it.
  ///
  /// @param purpose a lower-case word that becomes part of the name
  public Path create(String purpose) throws IOException {
    return Files.createTempDirectory(parent, "labrys-%s-%s-".formatted(purpose, OwnerTag.next()));
  }

  @Override
  public List<Leftover> list(RunsToClean scope) throws IOException {
    return FileTrees.names(parent).stream()
        .map(parent::resolve)
        .flatMap(file ->
            tag(file)
                .filter(tag -> tag.isIn(scope) && isOwnedByUser(file))
                .map(tag -> new Leftover("directory " + file, tag, () -> FileTrees.delete(file)))
                .stream())
        .toList();
  }

  private static Optional<OwnerTag> tag(Path file) {
    Matcher name = NAME.matcher(file.getFileName().toString());
    return name.matches() ? OwnerTag.parse(name.group("tag")) : Optional.empty();
  }

  /// Returns whether a file is a folder owned by this user. Other users may create matching names.
  private static boolean isOwnedByUser(Path file) {
    try {
      return Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
          && Files.getOwner(file, LinkOption.NOFOLLOW_LINKS)
              .getName()
              .equals(System.getProperty("user.name"));
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /// Deletes `folder` when the result is closed, or else when the JVM exits.
  public static Closeable deleteLater(Path folder) {
    ShutdownCleanup hook = new ShutdownCleanup("a folder is left behind", () -> delete(folder));
    hook.register();
    return () -> {
      delete(folder);
      hook.close();
    };
  }

  /// Deletes a folder. This is synchronized because a command may end while its shutdown hooks run.
  private static synchronized void delete(Path folder) throws IOException {
    FileTrees.delete(folder);
  }
}
