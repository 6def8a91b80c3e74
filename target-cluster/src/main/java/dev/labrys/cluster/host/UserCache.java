package dev.labrys.cluster.host;

import java.nio.file.Path;
import java.util.Optional;

/// The folder for what can be built or downloaded again.
public final class UserCache {
  private UserCache() {}

  /// Returns `$XDG_CACHE_HOME/labrys`, by default `$HOME/.cache/labrys`.
  public static Path folder() {
    Path home = absolute("HOME").orElse(Path.of(System.getProperty("user.home", "")));
    return absolute("XDG_CACHE_HOME")
        .orElse(home.resolve(".cache"))
        .resolve("labrys")
        .toAbsolutePath();
  }

  /// Returns the path in an environment variable. Relative paths are ignored, as the XDG
  /// specification requires.
  private static Optional<Path> absolute(String variable) {
    return Optional.ofNullable(System.getenv(variable)).map(Path::of).filter(Path::isAbsolute);
  }
}
