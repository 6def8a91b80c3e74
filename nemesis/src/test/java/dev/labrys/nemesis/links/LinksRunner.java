package dev.labrys.nemesis.links;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import java.io.IOException;
import java.nio.file.Path;

/// A runner in a separate JVM that creates a link on a Toxiproxy server, and waits to be killed.
final class LinksRunner {
  private LinksRunner() {}

  /// Creates a link and waits.
  ///
  /// @param arguments the host and port of the server's API
  public static void main(String... arguments) throws IOException {
    ToxiproxyLinks links =
        ToxiproxyLinks.shared(new Address(arguments[0], Integer.parseInt(arguments[1])));
    links.between(
        new Party.Clients(), NodeId.numbered(1), new Address("127.0.0.1", 9), "127.0.0.1");
    System.out.println("RUNNING");
    System.out.flush();
    if (System.in.read() >= 0) {
      throw new IOException("unexpected input");
    }
  }

  /// Starts a runner, and returns once its link exists.
  static Process start(Address api) throws IOException {
    Process runner =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LinksRunner.class.getName(),
                api.host(),
                Integer.toString(api.port()))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String said = runner.inputReader().readLine();
    if (!"RUNNING".equals(said)) {
      runner.destroyForcibly();
      throw new IOException("the runner did not start: " + said);
    }
    return runner;
  }
}
