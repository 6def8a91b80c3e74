package dev.labrys.tools.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Uses the example projects as a maintainer would after a fresh clone, with only the archive.
@Tag("night-release")
@Timeout(600)
final class ExampleProjectsTest {
  @TempDir private Path project;
  @TempDir private Path scratch;

  private enum Example {
    GO(
        "go",
        "go vet ./...",
        "go test -v ./...",
        "raft.go",
        "m.LogTerm > last.Term || m.LogTerm == last.Term && m.Index",
        "m.Index"),
    RUST(
        "rust",
        "cargo clippy --all-targets -- -D warnings",
        "cargo test -- --nocapture",
        "src/lib.rs",
        "last >= self.last()",
        "last.index >= self.last().index");

    private final String directory;
    private final String lint;
    private final String test;
    private final String source;
    private final String fix;
    private final String bug;

    Example(String directory, String lint, String test, String source, String fix, String bug) {
      this.directory = directory;
      this.lint = lint;
      this.test = test;
      this.source = source;
      this.fix = fix;
      this.bug = bug;
    }
  }

  @ParameterizedTest
  @EnumSource
  void regressionTestPassesOnlyWithTheFixAndLabrys(Example example) throws IOException {
    Shell shell =
        Archive.shellWithoutJdk(project)
            .with(
                Map.of(
                    "LABRYS", Archive.home().resolve("bin/labrys").toString(),
                    "TMPDIR", scratch.toString(),
                    "CARGO_TARGET_DIR", scratch.resolve("cargo").toString()));
    shell.output(
        "cp -pR \"$1/.\" . && git init -q && git add -A",
        Archive.home().resolve("examples/" + example.directory));

    // The library itself needs no SDK.
    assertThat(project.resolve("labrys/.labrys")).doesNotExist();
    shell.output(example.lint);
    assertFails(shell.run(example.test), ".labrys/sdk");

    shell.output("\"$LABRYS\" hunt labrys/labrys.yaml --seed 1 --runs 10");
    shell.output("cd labrys && " + example.lint);
    assertThat(shell.output(example.test)).contains("vote-granting");
    assertThat(shell.output("git ls-files --modified --others --exclude-standard")).isEmpty();

    if (example == Example.GO) {
      // Go can't see what Labrys reads, so a cached pass could be out of date.
      assertThat(shell.output(example.test)).doesNotContain("(cached)");
    }

    assertFails(
        shell.with(Map.of("LABRYS", "no-such-labrys")).run(example.test), "cannot find Labrys");

    Path source = project.resolve(example.source);
    Files.writeString(source, Files.readString(source).replace(example.fix, example.bug));
    assertFails(shell.run(example.test), "Vote Granting is violated");

    Files.delete(project.resolve("labrys/labrys.yaml"));
    assertFails(shell.run(example.test), "give the path of the system file");
  }

  private static void assertFails(Shell.Result result, String reason) {
    assertThat(result.output()).contains(reason);
    assertThat(result.exitCode()).isNotZero();
  }
}
