package dev.labrys.cluster.machine;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Runs short-lived local programs.
public final class ExternalCommand {

  private ExternalCommand() {}

  /// Runs a program without input. See [#run(List, String)].
  public static String run(String... command) throws IOException {
    return run(List.of(command), "");
  }

  /// Runs a program and waits until it exits.
  ///
  /// @param input its standard input
  /// @return its output
  /// @throws IOException if the program is missing or fails; the message includes its output
  public static String run(List<String> command, String input) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      // It exited without reading its input; the exit code is checked below.
      process.onExit().join();
    }
    String output =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    int exitCode = process.onExit().join().exitValue();
    if (exitCode != 0) {
      String detail = output.isEmpty() ? "" : ": " + output.replaceAll("\\s*\\R\\s*", "; ");
      throw new IOException(
          "%s exited with code %d%s".formatted(String.join(" ", command), exitCode, detail));
    }
    return output;
  }
}
