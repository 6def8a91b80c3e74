package dev.labrys.tools.toolchains;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `clippy` and the tests of the Rust code.
@Tag("night-languages")
@Timeout(900)
final class RustCodeTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"sdk/rust", "systems/raft-rs", "systems/openraft"})
  void checksCrate(String directory) throws Exception {

    // The features of openraft's adapter exclude each other.
    String features = directory.endsWith("openraft") ? "--features one" : "--all-features";
    cargo(directory, "clippy --locked --all-targets %s -- -D warnings".formatted(features));
    cargo(directory, "test --locked " + features);
  }

  @Test
  void checksTheLabAdapter() throws Exception {
    Tool.run(
        folder,
        "sh",
        Tool.ROOT.resolve("systems/rust-lab/build.sh"),
        Tool.ROOT.resolve("harness/cli/src/test/resources/rust-lab/raft/src/raft"));
    Files.copy(Tool.ROOT.resolve("rustfmt.toml"), folder.resolve("rustfmt.toml"));

    String workspace = folder.resolve("workspace").toString();
    cargo(workspace, "fmt --check -- --style-edition 2024");
    cargo(workspace, "clippy -- -D warnings");
  }

  private static void cargo(String directory, String arguments) throws Exception {
    Tool.run(Tool.ROOT.resolve(directory), (Object[]) ("cargo " + arguments).split(" ", -1));
  }
}
