package dev.labrys.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `gofmt`, `go vet` and the unit tests of the Go code.
@Tag("full")
@Timeout(900)
final class GoCodeTest {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Path CLUSTER = ROOT.resolve("target-cluster");

  @TempDir private Path folder;

  @Test
  void everyFileIsFormatted() throws Exception {
    assertThat(run(ROOT, "gofmt", "-d", "target-cluster", "harness/src", "docs")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "simulator/goroutines/tool",
        "simulator/sdk/conformance/go",
        "simulator/sdk/go",
        "systems/etcd-raft",
        "systems/hashicorp-raft",
        "systems/hashicorp-raft-server",
        "systems/lab"
      })
  void checksModule(String directory) throws Exception {
    vetAndTest(CLUSTER.resolve(directory), "");
  }

  @ParameterizedTest
  @CsvSource({"etcd-raft, v3.6.0, gogo", "hashicorp-raft, 1.6.1, ''"})
  void checksAdapterWithPreviousLibrary(String system, String library, String tags)
      throws Exception {
    run(folder, "sh", CLUSTER.resolve("systems/" + system + "/build.sh"), library);
    vetAndTest(folder.resolve("adapter"), tags);
  }

  @Test
  void checksServerTemplate() throws Exception {
    run(ROOT, "go", "vet", "harness/src/main/resources/dev/labrys/cli/scaffold/server/node.go");
  }

  /// Needs the patched runtime, whose overlay the build of a lab writes.
  @Test
  void checksHookInVirtualTime() throws Exception {
    Path lab = ROOT.resolve("harness/src/test/resources/lab/raft");
    run(folder, "sh", CLUSTER.resolve("simulator/goroutines/build.sh"), "lab", lab);
    Path hook = CLUSTER.resolve("simulator/sdk/go/hook");
    String overlay = "-overlay=" + folder.resolve("gopath/src/labrys/overlay.json");
    Path test = folder.resolve("test");
    run(hook, "go", "vet", "-tags=faketime");
    run(hook, "go", "test", "-c", "-o", test, "-vet=off", "-tags=faketime,labrysexact", overlay);
    assertThat(run(folder, "env", "GOMAXPROCS=1", test, "-test.v", "-test.timeout=0"))
        .contains("--- PASS");
  }

  private void vetAndTest(Path module, String tags) throws Exception {
    run(module, "go", "vet", "-tags=" + tags, "./...");
    run(module, "go", "test", "-tags=" + tags, "./...");
  }

  /// Runs a command that must succeed, and returns its output.
  private String run(Path directory, Object... command) throws IOException, InterruptedException {
    Path log = folder.resolve("output");
    ProcessBuilder builder = new ProcessBuilder(Stream.of(command).map(Object::toString).toList());
    // The options of the build scripts, so that Go's build cache is shared with them.
    builder.environment().put("GO111MODULE", "on");
    builder.environment().put("GOFLAGS", "-trimpath -buildvcs=false");
    builder.environment().put("CGO_ENABLED", "0");
    builder.directory(directory.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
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
