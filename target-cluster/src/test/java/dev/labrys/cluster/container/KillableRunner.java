package dev.labrys.cluster.container;

import dev.labrys.cluster.Program;
import dev.labrys.cluster.machine.ClusterOptions;
import dev.labrys.cluster.watch.Readiness;
import java.io.IOException;
import java.nio.file.Path;

/// A runner that starts a cluster, and then waits to be killed or terminated.
final class KillableRunner {

  private KillableRunner() {}

  public static void main(String... arguments) throws IOException {
    Engine engine = Engine.find();
    ContainerCluster cluster =
        ContainerCluster.start(
            engine,
            TestImage.ensure(engine),
            ClusterOptions.of(Path.of(arguments[0]), 1),
            TestProgram.of(
                RecordingServer.class, "-Xmx64m", new Readiness.Port(Program.CLIENT_PORT)));
    System.out.println("RUNNING " + cluster.run());
    System.out.flush();
    if (System.in.read() >= 0) {
      throw new IOException("unexpected input");
    }
  }
}
