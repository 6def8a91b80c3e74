package dev.labrys.cluster.process;

import java.io.IOException;
import java.nio.file.Path;

/// A runner that starts a cluster and then waits to be killed.
final class KillableRunner {

  private KillableRunner() {}

  /// Takes the run folder, the network mode and the node script as arguments.
  public static void main(String... arguments) throws IOException {
    ProcessCluster.start(
        ProcessOptions.of(Path.of(arguments[0]), 2)
            .in(ProcessOptions.Network.valueOf(arguments[1])),
        new Sleeper(arguments[2]));
    System.out.println("RUNNING");
    System.out.flush();
    if (System.in.read() >= 0) {
      throw new IOException("unexpected input");
    }
  }

  /// Starts a runner in a separate process, and returns once its nodes are ready.
  static Process start(Path folder, ProcessOptions.Network network) throws IOException {
    return start(folder, network, Sleeper.GOOD);
  }

  /// Starts a runner whose nodes run the given script.
  static Process start(Path folder, ProcessOptions.Network network, Sleeper program)
      throws IOException {
    Process runner = builder(folder, network, program).start();
    String said = runner.inputReader().readLine();
    if (!"RUNNING".equals(said)) {
      runner.destroyForcibly();
      throw new IOException("the runner did not start: " + said);
    }
    return runner;
  }

  static ProcessBuilder builder(Path folder, ProcessOptions.Network network, Sleeper program) {
    return new ProcessBuilder(
            ProcessHandle.current().info().command().orElseThrow(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            KillableRunner.class.getName(),
            folder.toString(),
            network.name(),
            program.script())
        .redirectError(ProcessBuilder.Redirect.INHERIT);
  }
}
