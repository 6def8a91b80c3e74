package dev.labrys.tools.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Runs bash scripts in a directory. A script stops at the first command that fails.
record Shell(Path directory, Map<String, String> environment) {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  static Shell in(Path directory) {
    return new Shell(directory, System.getenv());
  }

  Shell with(Map<String, String> variables) {
    Map<String, String> merged = new HashMap<>(environment);
    merged.putAll(variables);
    return new Shell(directory, merged);
  }

  /// Runs a script that must succeed.
  String output(String script, Object... arguments) {
    Result result = run(script, arguments);
    assertThat(result.exitCode()).as("%s%n%s", script, result.output()).isZero();
    return result.output();
  }

  /// Runs a script, which gets the arguments as `$1`, `$2` and so on.
  Result run(String script, Object... arguments) {
    List<String> command =
        new ArrayList<>(List.of("bash", "-eo", "pipefail", "-c", script, "bash"));
    Arrays.stream(arguments).map(Object::toString).forEach(command::add);
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    try {
      return await(builder);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  private static Result await(ProcessBuilder builder) throws IOException, InterruptedException {
    Path log = Files.createTempFile("labrys-shell", ".log");
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      process.getOutputStream().close();
      assertThat(process.waitFor(TIMEOUT)).as("%s ends in time", builder.command()).isTrue();
      return new Result(process.exitValue(), Files.readString(log));
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      Files.delete(log);
    }
  }

  record Result(int exitCode, String output) {}
}
