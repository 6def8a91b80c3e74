package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.engine.spec.LinkPlan;
import dev.labrys.history.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

/// Isolated, because other tests in this process open ports.
@Isolated
final class ProvisionedLinksTest {

  /// Otherwise, any local user could make a runner with root privileges listen on and connect to
  /// arbitrary addresses.
  @Test
  @EnabledOnOs(OS.LINUX)
  void embeddedToxiproxyOpensNoApiPort() throws IOException {
    Set<String> before = listeningSockets();

    try (ProvisionedLinks _ =
        ProvisionedLinks.open(new LinkPlan.Embedded(), Optional.of("labrys"), new Seed(1))) {
      assertThat(listeningSockets()).isEqualTo(before);
    }
  }

  /// Returns the kernel's names for the listening sockets of this process.
  private static Set<String> listeningSockets() throws IOException {
    Set<String> own = new HashSet<>();
    try (var descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path each : descriptors) {
        try {
          own.add(Files.readSymbolicLink(each).toString());
        } catch (NoSuchFileException closed) {
          // The descriptor belonged to the directory listing itself.
        }
      }
    }
    Set<String> listening = new HashSet<>();
    for (String table : Set.of("tcp", "tcp6")) {
      for (String line : Files.readAllLines(Path.of("/proc/self/net", table))) {
        String[] columns = line.strip().split(" +");
        if (columns[3].equals("0A") && own.contains("socket:[" + columns[9] + "]")) {
          listening.add(columns[1]);
        }
      }
    }
    return listening;
  }
}
