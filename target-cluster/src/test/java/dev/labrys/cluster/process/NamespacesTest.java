package dev.labrys.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.ProcessIdentity;
import dev.labrys.cluster.host.RunsToClean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Skipped where network namespaces cannot be created.
@Tag("gate")
@Timeout(120)
@Isolated("It looks for the only network of this JVM.")
final class NamespacesTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final NodeId N2 = NodeId.numbered(2);

  @TempDir private Path folder;

  @BeforeAll
  static void assumeNamespaces() {
    Namespaces.unavailableReason().ifPresent(Assumptions::abort);
  }

  /// Returns the names of all namespaces and links that belong to a network.
  private static List<String> remains(OwnerTag id) throws IOException {
    try (Stream<Path> namespaces = Files.list(Path.of("/var/run/netns"));
        Stream<Path> links = Files.list(Path.of("/sys/class/net"))) {
      return Stream.concat(namespaces, links)
          .map(file -> file.getFileName().toString())
          .filter(name -> name.contains(id.text()) || name.contains(id.shortId()))
          .toList();
    }
  }

  private static OwnerTag networkOf(ProcessHandle runner) throws IOException {
    return Namespaces.owners().stream()
        .filter(owner -> owner.runner().equals(Optional.of(runner)))
        .findAny()
        .orElseThrow();
  }

  private ProcessOptions options() {
    return ProcessOptions.of(folder.resolve("run"), 2).in(ProcessOptions.Network.NAMESPACES);
  }

  @Test
  void assignsAddressToEachNode() throws IOException {
    OwnerTag id;
    try (ProcessCluster cluster = ProcessCluster.start(options(), Sleeper.PRINTS_INTERFACES)) {
      id = networkOf(ProcessHandle.current());
      Address first = cluster.address(N1, new Party.Clients());
      Address second = cluster.address(N2, new Party.Clients());
      assertThat(first.host()).isNotEqualTo(second.host());
      assertThat(first.port()).isEqualTo(second.port());
      assertThat(cluster.directAddress(N1, Program.PEER_PORT).host()).isEqualTo(first.host());
      assertThat(cluster.log(N1).orElseThrow())
          .content()
          .contains(first.host())
          .doesNotContain(second.host());
      assertThat(remains(id)).hasSize(4);

      cluster.act(NodeAction.KILL, N1);
      cluster.act(NodeAction.START, N1);
      assertThat(cluster.address(N1, new Party.Clients())).isEqualTo(first);
    }

    assertThat(remains(id)).isEmpty();
  }

  @Test
  void removesLeftoversOfKilledRunner() throws IOException {
    Process runner = KillableRunner.start(folder.resolve("run"), ProcessOptions.Network.NAMESPACES);
    OwnerTag id = networkOf(runner.toHandle());
    NetworkLeftovers leftovers = new NetworkLeftovers();
    try {
      assertThat(leftovers.find(RunsToClean.ORPHANS)).doesNotContain("network labrys-" + id);
    } finally {
      runner.destroyForcibly().onExit().join();
    }

    assertThat(remains(id)).hasSize(4);
    assertThat(leftovers.remove(RunsToClean.ORPHANS)).contains("network labrys-" + id);
    assertThat(remains(id)).isEmpty();
  }

  @Test
  void terminatedRunnerLeavesNoNetwork() throws IOException {
    Process runner = KillableRunner.start(folder.resolve("run"), ProcessOptions.Network.NAMESPACES);
    OwnerTag id;
    try {
      id = networkOf(runner.toHandle());
    } finally {
      runner.destroy();
      runner.onExit().join();
    }

    assertThat(remains(id)).isEmpty();
  }

  @Test
  void removesProbeOfRunnerThatIsKilledWhileProbing() throws IOException {
    Path reached = folder.resolve("reached");
    Path nsenter =
        Files.writeString(
            folder.resolve("nsenter"), "#!/bin/sh\n: >'%s'\nexec sleep 1000\n".formatted(reached));
    assertThat(nsenter.toFile().setExecutable(true)).isTrue();
    ProcessBuilder builder =
        KillableRunner.builder(
            folder.resolve("run"), ProcessOptions.Network.NAMESPACES, Sleeper.GOOD);
    builder.environment().put("PATH", folder + ":" + System.getenv("PATH"));
    Process runner = builder.start();
    OwnerTag id;
    ProcessIdentity command;
    try {
      assertThat(Await.until(Duration.ofMinutes(1), () -> Files.exists(reached))).isTrue();
      id = networkOf(runner.toHandle());
      command = ProcessIdentity.of(runner.children().findAny().orElseThrow());
    } finally {
      runner.destroyForcibly().onExit().join();
    }
    assertThat(remains(id)).hasSize(3);

    new ProcessLeftovers().remove(RunsToClean.ORPHANS);
    new NetworkLeftovers().remove(RunsToClean.ORPHANS);

    assertThat(remains(id)).isEmpty();
    assertThat(command.isGone()).isTrue();
  }
}
