package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.FileTrees;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the Rust templates, and that the Rust systems replay exactly.
@Tag("night-systems")
@Timeout(900)
final class RustSystemsTest {
  private static final Path ROOT = Path.of("../..");

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"raft-rs", "openraft"})
  void repeatsItsRuns(String system) {
    CommandLineResult check = CommandLineResult.in(folder, "systems", "check", system);

    assertThat(check.exitCode()).as(check.out() + check.err()).isZero();
  }

  @Test
  void templatePassesAHunt() {
    assertThat(
            CommandLineResult.in(folder, "systems new mine --simulated --language rust".split(" "))
                .exitCode())
        .isZero();

    CommandLineResult hunt =
        CommandLineResult.in(folder, "hunt mine/mine.yaml --seed 1 --runs 10".split(" "));

    assertThat(hunt.exitCode()).as(hunt.out() + hunt.err()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"stepped", "tokio"})
  void templateJoinsAWorkspace(String driver) throws Exception {
    Path sources = Files.createDirectories(folder.resolve("crates/raft/src"));
    Files.writeString(sources.resolve("lib.rs"), "pub const QUORUM: u8 = 2;\n");
    Files.writeString(
        sources.resolveSibling("Cargo.toml"),
        "[package]\nname = \"raft\"\nedition.workspace = true\n");
    Files.writeString(
        folder.resolve("Cargo.toml"),
        "[workspace]\nresolver = \"2\"\nmembers = [\"crates/*\"]\npackage.edition = \"2021\"\n");
    String[] create = {"systems", "new", "labrys", "--style", driver};

    assertThat(CommandLineResult.in(folder.resolve("crates"), create).err())
        .contains("workspace.exclude");
    assertThat(CommandLineResult.in(folder, create).exitCode()).isZero();

    Path adapter = folder.resolve("labrys");
    // These versions are already compiled.
    Files.copy(ROOT.resolve("sdk/rust/Cargo.lock"), adapter.resolve("Cargo.lock"));
    Files.writeString(
        adapter.resolve("src/main.rs"), "const _: u8 = raft::QUORUM;\n", StandardOpenOption.APPEND);
    cargo(adapter.toString(), "fmt --check");
    cargo(adapter.toString(), "clippy --all-targets -- -D warnings");
    FileTrees.delete(adapter.resolve(".labrys/sdk"));
    cargo(folder.toString(), "check --workspace");
  }

  private void cargo(String directory, String arguments) throws Exception {
    Path log = folder.resolve("output");
    // Compilers must not starve the real clusters of concurrent tests.
    ProcessBuilder builder = new ProcessBuilder(("nice cargo " + arguments).split(" ", -1));
    builder
        .environment()
        .put("CARGO_TARGET_DIR", Path.of("../../target/cargo").toAbsolutePath().toString());
    // With the same profile, the crates share their compiled dependencies.
    builder.environment().put("CARGO_PROFILE_DEV_DEBUG", "false");
    Process process =
        builder
            .directory(ROOT.resolve(directory).toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      int exitCode = process.waitFor();
      assertThat(exitCode).as("%s%n%s", builder.command(), Files.readString(log)).isZero();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
