package dev.labrys.harness.junit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Locates the directory for test reports and run folders.
public final class TestOutputDirectory {
  private TestOutputDirectory() {}

  /// Returns the directory, which may not exist yet: `target/labrys` with Maven, or `build/labrys`
  /// with Gradle.
  public static Path folder() {
    return Stream.of("target", "build")
        .map(Path::of)
        .filter(Files::isDirectory)
        .findFirst()
        .orElse(Path.of(System.getProperty("java.io.tmpdir")))
        .resolve("labrys")
        .toAbsolutePath();
  }
}
