package dev.labrys.system.file;

import dev.labrys.cluster.host.FileTrees;
import dev.labrys.cluster.host.TemporaryFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The completed builds of this JVM, which are deleted when it exits.
final class Builds {
  private static final Map<Key, Map<String, List<String>>> RESULTS = new HashMap<>();

  private record Key(Path file, Preparation preparation, Map<String, List<String>> settings) {}

  /// Builds in an empty folder, and returns the values of placeholders.
  @FunctionalInterface
  interface Build {
    Map<String, List<String>> in(Path folder) throws IOException;
  }

  private Builds() {}

  /// Returns the result of a build, which is performed unless it has succeeded before.
  ///
  /// @param settings only the settings that the preparation uses
  static synchronized Map<String, List<String>> get(
      Path file, Preparation preparation, Map<String, List<String>> settings, Build build)
      throws IOException {
    Key key = new Key(file, preparation, settings);
    Map<String, List<String>> result = RESULTS.get(key);
    if (result == null) {
      Path folder = new TemporaryFolders().create("build");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder), "delete-build"));
      result = build.in(folder);
      RESULTS.put(key, result);
    }
    return result;
  }

  private static void delete(Path folder) {
    try {
      FileTrees.delete(folder);
    } catch (IOException _) {
      // 'labrys clean' removes what is left.
    }
  }
}
