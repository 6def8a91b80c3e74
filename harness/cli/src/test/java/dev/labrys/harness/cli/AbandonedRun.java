package dev.labrys.harness.cli;

import dev.labrys.cluster.Launch;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.cluster.process.ProcessCluster;
import dev.labrys.cluster.process.ProcessOptions;
import dev.labrys.cluster.watch.Readiness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/// A run that starts two nodes and is then killed, to test their cleanup.
public final class AbandonedRun {

  private AbandonedRun() {}

  /// Takes the run folder. A second argument stalls the disk of the first node.
  public static void main(String... arguments) throws IOException {
    ProcessOptions options = ProcessOptions.of(Path.of(arguments[0]), 2);
    if (arguments.length == 1) {
      ProcessCluster.start(options, new Sleeper());
    } else {
      ProcessCluster.start(
              options.providing(Set.of(NodeProvision.OWN_DISKS, NodeProvision.TRACERS)),
              new Sleeper())
          .setConditions(
              NodeId.numbered(1), NodeConditions.DEFAULT.with(NodeConditions.Disk.STALLED));
    }
    System.out.println("RUNNING");
    System.out.flush();
    if (System.in.read() >= 0) {
      throw new IOException("unexpected input");
    }
  }

  /// Starts a run in a separate process, and returns once its nodes are ready.
  public static Process start(Path folder, String... more) throws IOException {
    List<String> command = java(AbandonedRun.class, folder.toString());
    command.addAll(List.of(more));
    Process run =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String said = run.inputReader().readLine();
    if (!"RUNNING".equals(said)) {
      run.destroyForcibly();
      throw new IOException("the run did not start: " + said);
    }
    return run;
  }

  /// Returns the command that runs the `main` of a test class.
  public static List<String> java(Class<?> program, String... arguments) {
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
    return command;
  }

  /// A program that starts a daemon, which writes its PID to the file `daemon`.
  private record Sleeper() implements Program {
    @Override
    public String name() {
      return "sleeper";
    }

    @Override
    public List<String> ports() {
      return List.of(PEER_PORT, CLIENT_PORT);
    }

    @Override
    public Launch launch(NodeSetup site) {
      return new Launch(
          List.of(
              "/bin/sh",
              "-c",
              "(setsid sh -c 'echo $$ >daemon; cd /; echo READY; exec sleep 1000' &); exec sleep"
                  + " 1000"),
          new TreeMap<>(),
          new Readiness.Line("READY"));
    }
  }
}
