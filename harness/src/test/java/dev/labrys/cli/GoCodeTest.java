package dev.labrys.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `gofmt`, `go vet` and the unit tests of the Go code. Most of its directories are not
/// complete packages, so each is first assembled in a temporary `GOPATH`, as its build does.
@Tag("full")
@Timeout(900)
final class GoCodeTest {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Path SYSTEMS = ROOT.resolve("target-cluster/systems");
  private static final Path SDK = ROOT.resolve("target-cluster/simulator/sdk/go");
  private static final Path DRIVER = ROOT.resolve("target-cluster/simulator/goroutines");

  @TempDir private Path folder;

  @Test
  void everyFileIsFormatted() throws Exception {
    assertThat(
            run(
                "gofmt",
                "-d",
                ROOT.resolve("target-cluster"),
                ROOT.resolve("harness/src"),
                ROOT.resolve("docs")))
        .isEmpty();
  }

  @Test
  void checksSdk() throws Exception {
    copy(SDK, "*.go", "sdk");
    vetAndTest("sdk");
  }

  @Test
  void checksServerTemplate() throws Exception {
    copy(ROOT.resolve("harness/src/main/resources/dev/labrys/cli/run/new"), "*.go", "template");
    vet("template");
  }

  @Test
  void checksBuildTool() throws Exception {
    copy(DRIVER.resolve("tool"), "*.go", "labrys/tool");
    copy(SDK, "labrys.go", "labrys/tool");
    vetAndTest("labrys/tool");
  }

  @ParameterizedTest
  @CsvSource({
    "etcd-raft, 3.7.0, ''",
    "etcd-raft, v3.6.0, gogo",
    "hashicorp-raft-server, 1.7.3, ''"
  })
  void checksModule(String system, String library, String tags) throws Exception {
    build(system, library);
    for (String verb : List.of("vet", "test")) {
      run(
          "env",
          "-u",
          "GOPATH",
          "GO111MODULE=on",
          "go",
          "-C",
          "adapter",
          verb,
          "-trimpath",
          "-tags=" + tags);
    }
  }

  private void build(String system, String library) throws Exception {
    run("env", "-u", "GOPATH", "sh", SYSTEMS.resolve(system).resolve("build.sh"), library);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.7.3", "1.6.1"})
  void checksHashicorpAdapter(String library) throws Exception {
    build("hashicorp-raft", library);
    copy(SYSTEMS.resolve("hashicorp-raft"), "*_test.go", "labrys/node");
    vetAndTestInVirtualTime("labrys/node");
  }

  @Test
  void checksLabAdapterAndHook() throws Exception {
    run(
        "sh",
        DRIVER.resolve("build.sh"),
        "lab",
        ROOT.resolve("harness/src/test/resources/lab/raft"));
    copy(SYSTEMS.resolve("lab"), "*_test.go", "labrys/node");
    vetAndTestInVirtualTime("labrys/node");
    vetAndTestInVirtualTime("labrys/hook");
  }

  private void copy(Path directory, String glob, String importPath) throws IOException {
    Path target = Files.createDirectories(folder.resolve("gopath/src").resolve(importPath));
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
      for (Path file : files) {
        Files.copy(file, target.resolve(file.getFileName()));
      }
    }
  }

  /// All builds use `-trimpath`, so that they share Go's build cache.
  private void vet(String importPath) throws Exception {
    run("go", "vet", "-trimpath", importPath);
  }

  private void vetAndTest(String importPath, String... flags) throws Exception {
    vet(importPath);
    List<String> build =
        new ArrayList<>(List.of("go", "test", "-c", "-o", "test", "-trimpath", "-vet=off"));
    build.addAll(List.of(flags));
    build.add(importPath);
    run(build.toArray());
    assertThat(run("env", "GOMAXPROCS=1", "./test", "-test.v", "-test.timeout=0"))
        .contains("--- PASS");
  }

  /// Uses the patched runtime, whose overlay the tool has written.
  private void vetAndTestInVirtualTime(String importPath) throws Exception {
    vetAndTest(importPath, "-tags=faketime,labrysexact", "-overlay=gopath/src/labrys/overlay.json");
  }

  /// Runs a command that must succeed, and returns its output.
  private String run(Object... command) throws IOException, InterruptedException {
    Path log = folder.resolve("output");
    ProcessBuilder builder = new ProcessBuilder(Stream.of(command).map(Object::toString).toList());
    builder.environment().put("GOPATH", folder.resolve("gopath").toString());
    builder.environment().put("GO111MODULE", "off");
    builder.environment().put("GOFLAGS", "");
    builder.environment().put("CGO_ENABLED", "0");
    builder.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
    Process process = builder.start();
    try {
      int exitCode = process.waitFor();
      // In virtual time, the runtime puts a binary header before each write.
      String output =
          Files.readString(log, StandardCharsets.ISO_8859_1).replaceAll("(?s)\0\0PB.{12}", "");
      assertThat(exitCode).as("%s%n%s", builder.command(), output).isZero();
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
