package dev.labrys.tools.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.tools.release.Shell.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("night-release")
final class ActionTest {
  private final Map<String, String> inputs =
      new HashMap<>(
          Map.of(
              "version", Archive.VERSION,
              "sha256", Archive.SHA256,
              "base-url", Archive.FILE.getParent().toUri().toString()));

  @TempDir private Path root;
  private Runner runner;

  @BeforeEach
  void createRunner() {
    runner = new Runner(root);
  }

  @Test
  void addsLabrysToThePath() throws IOException {
    Result result = runner.runAction(Archive.home(), inputs);

    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(runner.shell(".").output("labrys --version")).contains(Archive.VERSION);
  }

  @Test
  void unpacksNothingIfTheChecksumIsWrong() throws IOException {
    inputs.put("sha256", "0".repeat(64));

    assertThat(failure()).contains("is " + Archive.SHA256 + ", not 0000");
    assertThat(Shell.in(root).output("find . -name bin")).isEmpty();
  }

  /// GitHub does not enforce `required` for the inputs of an action.
  @Test
  void requiresChecksum() throws IOException {
    inputs.put("sha256", "");

    assertThat(failure()).contains("sha256 must be");
  }

  @Test
  void namesMissingArchive() throws IOException {
    inputs.put("version", "99.0.0");

    assertThat(failure()).contains("cannot download labrys-99.0.0-");
  }

  @ParameterizedTest
  @ValueSource(strings = {"version", "sha256", "base-url"})
  void inputsCannotInjectCommands(String input) throws IOException {
    inputs.merge(input, "$(touch injected)\n::warning::injected", String::concat);

    assertThat(failure()).contains(input + " must be").doesNotContain("::warning::");
    assertThat(Shell.in(root).output("find . -name injected")).isEmpty();
  }

  /// actionlint checks only the scripts of workflows.
  @Test
  void passesShellCheck() throws IOException {
    String script =
        Runner.parse(Archive.home().resolve("action.yml"))
            .requiredAt("/runs/steps/0/run")
            .asString();

    Shell.in(root).output("shellcheck --shell bash - <<<\"set -e; $1\"", script);
  }

  private String failure() throws IOException {
    Result result = runner.runAction(Archive.home(), inputs);
    assertThat(result.exitCode()).as(result.output()).isOne();
    return result.output();
  }
}
