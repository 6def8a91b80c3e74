package dev.labrys.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cli.terminal.CommandLineResult;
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
    assertThat(
            run(
                ROOT,
                "gofmt",
                "-d",
                "target-cluster",
                "harness/src",
                "harness/bench",
                "docs",
                "examples"))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../harness/bench/mutate",
        "simulator/goroutines/tool",
        "simulator/sdk/conformance/go",
        "simulator/sdk/go",
        "systems/etcd-raft",
        "systems/gateway",
        "systems/hashicorp-raft",
        "systems/lab",
        "systems/nats",
        "systems/consul",
        "systems/dqlite",
        "systems/rabbitmq"
      })
  void checksModule(String directory) throws Exception {
    vetAndTest(CLUSTER.resolve(directory), "");
  }

  /// Without `-trimpath`, so that Go's build cache is shared with the server.
  @Test
  void checksEtcdGateway() throws Exception {
    run(CLUSTER.resolve("systems/etcd"), "env", "GOFLAGS=", "go", "test", "-vet=all", ".");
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

  @ParameterizedTest
  @ValueSource(strings = {"stepped", "goroutines"})
  void templateJoinsAWorkspaceAndTellsWhoseCodeCrashed(String driver) throws Exception {
    Path library = folder.resolve("raft");
    Files.writeString(folder.resolve("go.work"), "go 1.21\nuse ./raft\nreplace dep => ./dep\n");
    write(folder.resolve("dep/go.mod"), "module dep\n");
    write(folder.resolve("dep/dep.go"), "package dep\nconst Count = -1\n");
    write(library.resolve("go.mod"), "module raft\ngo 1.21\nrequire dep v0.0.0\n");
    write(
        library.resolve("internal/core/core.go"),
        """
        package core
        import ("dep"; "strings")
        func Step() string { return strings.Repeat("a", dep.Count) }
        """);
    labrys(library, 0, "systems new labrys --driver " + driver);
    run(library, "go", "vet", "./...");
    run(library.resolve("labrys"), "go", "vet", "./...");
    buildAndRun(library, 0);

    Path adapter = library.resolve("labrys/adapter.go");
    String template = Files.readString(adapter);
    String reply = "n.store.Apply(command)";
    Files.writeString(
        adapter,
        template
            .replace(reply, "core.Step()")
            .replace("import (", "import (\"raft/internal/core\""));
    assertThat(buildAndRun(library, 1)).contains("core.Step(core.go:3)");

    Files.writeString(adapter, template.replace(reply, "n.store.Apply(\"invalid\")"));
    assertThat(buildAndRun(library, 4)).contains("not the library", "OnRequest(adapter.go:");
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

  /// Runs a copy of the system file, because a JVM builds each one only once.
  private static String buildAndRun(Path project, int exitCode) throws IOException {
    String copy = "labrys/exit-%d.yaml".formatted(exitCode);
    Files.copy(project.resolve("labrys/labrys.yaml"), project.resolve(copy));
    return labrys(project, exitCode, "run " + copy + " --nodes 3 --seed 1 --time 1s --faults none");
  }

  private static String labrys(Path directory, int exitCode, String arguments) {
    CommandLineResult result = CommandLineResult.in(directory, arguments.split(" ", -1));
    String output = result.out() + result.err();
    assertThat(result.exitCode()).as(output).isEqualTo(exitCode);
    return output;
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, text);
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
