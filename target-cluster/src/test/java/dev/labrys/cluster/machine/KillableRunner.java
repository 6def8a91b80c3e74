package dev.labrys.cluster.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A runner in a separate JVM that waits to be killed.
final class KillableRunner {
  private static final String MADE = "RUNNING";

  private KillableRunner() {}

  /// Starts the `main` of a program, and returns once it has created its resources.
  static Process start(Class<?> program, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
    command.addAll(List.of(arguments));
    Process runner =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String said = runner.inputReader().readLine();
    if (!MADE.equals(said)) {
      runner.destroyForcibly();
      throw new IOException("the runner did not start: " + said);
    }
    return runner;
  }

  /// Called by the program to report that its resources exist, and to wait until it is killed.
  static void awaitKill() throws IOException {
    System.out.println(MADE);
    System.out.flush();
    if (System.in.read() >= 0) {
      throw new IOException("unexpected input");
    }
  }
}
