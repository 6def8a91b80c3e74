package dev.labrys.sdk;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Runs the regression tests that `labrys keep` has saved, from any test framework.
///
/// ```java
/// @Test
/// public void keptBugsStayFixed() throws Exception {
///   RegressionTests.run(Path.of("labrys/labrys.yaml"));
/// }
/// ```
public final class RegressionTests {
  /// A replay may have to build its system first.
  private static final long TIMEOUT_HOURS = 2;

  private RegressionTests() {}

  /// Runs `labrys replay` for each file in `testdata/labrys` beside a system file. The runs are
  /// saved in `.labrys/runs`.
  ///
  /// The program is `$LABRYS`, or else `labrys` on the `PATH`, or else the installation that last
  /// built the system.
  ///
  /// @throws AssertionError with the output of each test that did not pass; or if the system file
  ///   or Labrys is missing, even if there are no tests
  public static void run(Path systemFile) throws IOException, InterruptedException {
    run(systemFile.toAbsolutePath(), System.getenv());
  }

  static void run(Path systemFile, Map<String, String> environment)
      throws IOException, InterruptedException {
    if (!Files.isRegularFile(systemFile)) {
      throw new AssertionError("the system file " + systemFile + " does not exist");
    }
    String labrys = findLabrys(systemFile, environment).toString();
    String runs = systemFile.resolveSibling(".labrys/runs").toAbsolutePath().toString();
    List<String> failures = new ArrayList<>();
    for (Path test : list(systemFile.resolveSibling("testdata/labrys"))) {
      Path log = Files.createTempFile("labrys-replay", ".log");
      try {
        int code = execute(log, labrys, "replay", "--trust", test.toString(), "--out", runs);
        if (code != 0) {
          String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
          failures.add(
              "%s failed with exit code %d:%n%s".formatted(test.getFileName(), code, output));
        }
      } finally {
        Files.delete(log);
      }
    }
    if (!failures.isEmpty()) {
      throw new AssertionError(String.join(System.lineSeparator(), failures));
    }
  }

  private static Path findLabrys(Path systemFile, Map<String, String> environment) {
    String chosen = environment.getOrDefault("LABRYS", "");
    String name = chosen.isEmpty() ? "labrys" : chosen;
    Stream<Path> candidates =
        name.contains(File.separator)
            ? Stream.of(Path.of(name))
            : Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, name));
    if (chosen.isEmpty()) {
      candidates =
          Stream.concat(candidates, Stream.of(systemFile.resolveSibling(".labrys/labrys")));
    }
    return candidates
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst()
        .orElseThrow(() ->
            new AssertionError(
                name + " was not found: put Labrys on the PATH, or set LABRYS to its launcher"))
        .toAbsolutePath();
  }

  private static List<Path> list(Path directory) throws IOException {
    if (Files.notExists(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".json")).sorted().toList();
    }
  }

  /// The output goes to a file, because a timeout can't interrupt a read from a pipe.
  private static int execute(Path log, String... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      process.getOutputStream().close();
      if (!process.waitFor(TIMEOUT_HOURS, TimeUnit.HOURS)) {
        throw new IOException(String.join(" ", command) + " timed out");
      }
      return process.exitValue();
    } finally {
      process.destroy();
    }
  }
}
