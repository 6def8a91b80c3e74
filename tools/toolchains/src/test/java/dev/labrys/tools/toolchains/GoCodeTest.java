package dev.labrys.tools.toolchains;

import static dev.labrys.tools.toolchains.Tool.ROOT;
import static dev.labrys.tools.toolchains.Tool.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `go vet` and the unit tests of the Go code.
@Tag("night-languages")
@Timeout(900)
final class GoCodeTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tools/bench/mutate",
        "simulator/goroutines/tool",
        "sdk/conformance/go",
        "sdk/go",
        "systems/etcd-raft",
        "systems/_build/gateway",
        "systems/hashicorp-raft",
        "systems/lab",
        "systems/nats",
        "systems/rabbitmq"
      })
  void checksModule(String directory) throws Exception {
    vetAndTest(ROOT.resolve(directory), "");
  }

  /// Without `-trimpath`, so that Go's build cache is shared with the server.
  @Test
  void checksEtcdGateway() throws Exception {
    run(ROOT.resolve("systems/etcd"), "env", "GOFLAGS=", "go", "test", "-vet=all", ".");
  }

  @ParameterizedTest
  @CsvSource({"etcd-raft, v3.6.0, gogo", "hashicorp-raft, 1.6.1, ''"})
  void checksAdapterWithPreviousLibrary(String system, String library, String tags)
      throws Exception {
    run(folder, "sh", ROOT.resolve("systems/" + system + "/build.sh"), library);
    vetAndTest(folder.resolve("adapter"), tags);
  }

  @Test
  void checksServerTemplate() throws Exception {
    run(ROOT, "go", "vet", "sdk/templates/server/node.go");
  }

  /// Needs the patched runtime, whose overlay the build of a lab writes.
  @Test
  void checksHookInVirtualTime() throws Exception {
    Path lab = ROOT.resolve("harness/cli/src/test/resources/lab/raft");
    run(folder, "sh", ROOT.resolve("simulator/goroutines/build.sh"), "lab", lab);
    Path hook = ROOT.resolve("sdk/go/hook");
    String overlay = "-overlay=" + folder.resolve("gopath/src/labrys/overlay.json");
    Path test = folder.resolve("test");
    // With the options of the lab's build, Go reuses its standard library.
    String experiment = "GOEXPERIMENT=norandomizedheapbase64";
    run(hook, "go", "vet", "-tags=faketime");
    run(
        hook,
        "env",
        experiment,
        "go",
        "test",
        "-c",
        "-o",
        test,
        "-vet=off",
        "-tags=faketime,labrysexact",
        overlay);
    assertThat(run(folder, "env", "GOMAXPROCS=1", test, "-test.v", "-test.timeout=0"))
        .contains("--- PASS");
  }

  private static void vetAndTest(Path module, String tags) throws Exception {
    run(module, "go", "vet", "-tags=" + tags, "./...");
    run(module, "go", "test", "-tags=" + tags, "./...");
  }
}
