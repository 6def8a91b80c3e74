package dev.labrys.harness.cli;

import dev.labrys.cluster.Deployment;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.systemfile.Systems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs every ready-made server on SSH hosts. There, the names of the nodes don't resolve, and the
/// user can read only the files that were copied. Requires root.
@Tag("night-systems")
@Isolated("Copying a JDK to each host would starve the other tests.")
final class ReadyMadeServersOnHostsTest {
  @TempDir private Path folder;

  static List<String> servers() {
    return ReadyMadeSystemsTest.systems().stream()
        .filter(name -> Systems.named(name).deployments().contains(Deployment.PROCESSES))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("servers")
  @Timeout(600)
  void passesAShortRun(String system) throws IOException {
    try (Hosts hosts = Hosts.start(folder)) {
      ShortRun.assertPasses(
          system,
          arguments -> {
            Process run = hosts.labrys(arguments);
            String output = Hosts.output(run);
            return new CommandLineResult(run.onExit().join().exitValue(), output, "");
          },
          "--hosts",
          hosts.all("admin@%2$s"));
    }
  }
}
