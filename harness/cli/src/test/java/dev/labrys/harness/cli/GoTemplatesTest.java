package dev.labrys.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.terminal.CommandLineResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("night-languages")
@Timeout(900)
final class GoTemplatesTest {
  @TempDir private Path folder;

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
    labrys(library, 0, "systems new labrys --style " + driver);
    vet(library);
    vet(library.resolve("labrys"));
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

  private static void vet(Path module) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                "env", "GO111MODULE=on", "CGO_ENABLED=0", "go", "vet", "-trimpath", "./...")
            .directory(module.toFile())
            .redirectErrorStream(true)
            .start();
    String output = process.inputReader().readAllAsString();
    assertThat(process.waitFor()).as(output).isZero();
  }
}
