package dev.labrys.cluster.process;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The folder that lists the resources of runs on this machine, so that they are found if the
/// runner is killed.
public final class Registry {

  private Registry() {}

  /// Returns the registry of this user: `$XDG_STATE_HOME/labrys/nodes`, by default
  /// `$HOME/.local/state/labrys/nodes`. Falls back to the account's home directory.
  public static Path ofUser() {
    return ofUser(System.getenv());
  }

  /// Returns the registry that these environment variables select.
  public static Path ofUser(Map<String, String> environment) {
    return of(environment, Path.of(System.getProperty("user.home", "")));
  }

  /// Returns the folder for what can be built or downloaded again.
  public static Path cacheOfUser() {
    Path home =
        absolute(System.getenv(), "HOME").orElse(Path.of(System.getProperty("user.home", "")));
    return absolute(System.getenv(), "XDG_CACHE_HOME")
        .orElse(home.resolve(".cache"))
        .resolve("labrys")
        .toAbsolutePath();
  }

  static Path of(Map<String, String> environment, Path accountHome) {
    Path home = absolute(environment, "HOME").orElse(accountHome);
    return absolute(environment, "XDG_STATE_HOME")
        .orElseGet(() -> home.resolve(".local").resolve("state"))
        .resolve("labrys")
        .resolve("nodes");
  }

  /// Relative paths are ignored, as the XDG specification requires.
  private static Optional<Path> absolute(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name)).map(Path::of).filter(Path::isAbsolute);
  }

  /// Creates the registry folder if it is missing.
  ///
  /// @throws IOException if it is not writable
  public static void create(Path registry) throws IOException {
    try {
      Files.createDirectories(registry);
    } catch (FileSystemException e) {
      throw new IOException(notWritable(registry), e);
    }
    if (!Files.isWritable(registry)) {
      throw new IOException(notWritable(registry));
    }
  }

  private static String notWritable(Path registry) {
    return "can't write to %s; set HOME or XDG_STATE_HOME to a writable directory"
        .formatted(registry);
  }
}
