package dev.labrys.tools.toolchains;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/// Runs the programs of a toolchain.
final class Tool {
  static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  /// The options of the build scripts and of the other tests, so that their caches are shared.
  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "GO111MODULE",
          "on",
          "GOFLAGS",
          "-trimpath -buildvcs=false",
          "CGO_ENABLED",
          "0",
          "CARGO_TARGET_DIR",
          ROOT.resolve("target/cargo").toString(),
          "CARGO_PROFILE_DEV_DEBUG",
          "false");

  private Tool() {}

  /// Runs a command that must succeed, and returns its output.
  static String run(Path directory, Object... command) throws IOException, InterruptedException {
    // Compilers must not starve the real clusters of concurrent tests.
    ProcessBuilder builder = new ProcessBuilder("nice");
    Stream.of(command).map(Object::toString).forEach(builder.command()::add);
    builder.environment().putAll(ENVIRONMENT);
    Path log = Files.createTempFile("labrys-tool", ".log");
    Process process =
        builder
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      int exitCode = process.waitFor();
      // In virtual time, Go's runtime puts a binary header before each write.
      String output =
          Files.readString(log, StandardCharsets.ISO_8859_1).replaceAll("(?s)\0\0PB.{12}", "");
      assertThat(exitCode).as("%s%n%s", builder.command(), output).isZero();
      return output;
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      Files.delete(log);
    }
  }
}
