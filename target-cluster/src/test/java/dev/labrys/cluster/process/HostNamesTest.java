package dev.labrys.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.Launch;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.NodeSetup;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.machine.NodeConditionInjector;
import dev.labrys.cluster.machine.NodeProvision;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("night-clusters")
@EnabledOnOs(OS.LINUX)
final class HostNamesTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final NodeId N2 = NodeId.numbered(2);
  private static final NodeId N3 = NodeId.numbered(3);

  @TempDir private Path folder;

  @Test
  void nodesShareHostNamesButUseSeparateLinks() throws IOException {
    RecordingLinks links = new RecordingLinks();
    ProcessOptions options = ProcessOptions.of(folder.resolve("run"), 3).withLinks(links);

    try (ProcessCluster cluster = ProcessCluster.start(options, new NamedPingProgram())) {
      Address second = cluster.peer(N2, N1);

      assertThat(second.host()).isEqualTo("n2");
      assertThat(cluster.peer(N2, N2)).isEqualTo(cluster.peer(N2, N3)).isEqualTo(second);
      assertThat(PingProgram.hears(cluster, N1, second)).isTrue();
      assertThat(PingProgram.hears(cluster, N3, second)).isTrue();
      assertThat(links.used)
          .containsExactly(DirectedLink.between(N1, N2), DirectedLink.between(N3, N2));
    }
  }

  @Test
  void powerLossWorksAfterOtherNodesSeeTheDisk() throws IOException {
    ProcessOptions options =
        ProcessOptions.of(folder.resolve("run"), 3)
            .withLinks(new RecordingLinks())
            .providing(Set.of(NodeProvision.OWN_DISKS));
    Optional<String> unsupportedReason =
        NodeConditionInjector.probe().unsupportedReason(Capability.LOSE_UNSYNCED_WRITES);
    Assumptions.assumeTrue(unsupportedReason.isEmpty(), () -> unsupportedReason.orElse(""));

    try (ProcessCluster cluster = ProcessCluster.start(options, new NamedPingProgram())) {
      cluster.act(NodeAction.CUT_POWER, N1);
      cluster.act(NodeAction.START, N1);

      assertThat(cluster.state(N1)).isEqualTo(NodeState.RUNNING);
    }
  }

  /// A node that needs common addresses.
  private static final class NamedPingProgram implements Program {
    private final PingProgram talker = new PingProgram();

    @Override
    public String name() {
      return talker.name();
    }

    @Override
    public List<String> ports() {
      return talker.ports();
    }

    @Override
    public Launch launch(NodeSetup site) {
      return talker.launch(site);
    }

    @Override
    public boolean needsCommonAddresses() {
      return true;
    }
  }

  /// Links that answer with the bytes sent, instead of the node, and record their use.
  private static final class RecordingLinks implements Links {
    final ConcurrentLinkedQueue<DirectedLink> used = new ConcurrentLinkedQueue<>();
    private final Map<DirectedLink, Address> known = new HashMap<>();
    private final List<ServerSocket> open = new ArrayList<>();

    @Override
    public Optional<String> unsupportedReason() {
      return Optional.empty();
    }

    @Override
    public Address between(Party from, NodeId to, Address upstream, String host, int port)
        throws IOException {
      if (from instanceof Party.Clients) {
        return upstream;
      }
      DirectedLink link = new DirectedLink(from, new Party.Member(to));
      Address made = known.get(link);
      if (made == null) {
        ServerSocket listener = new ServerSocket(port, 0, InetAddress.getByName(host));
        open.add(listener);
        Thread.ofVirtual().start(() -> echo(listener, link));
        made = new Address(host, listener.getLocalPort());
        known.put(link, made);
      }
      return made;
    }

    private void echo(ServerSocket listener, DirectedLink link) {
      try {
        while (true) {
          try (Socket client = listener.accept()) {
            used.add(link);
            client.getOutputStream().write(client.getInputStream().read());
          }
        }
      } catch (IOException e) {
        // The cluster has ended.
      }
    }

    @Override
    public void set(Map<DirectedLink, LinkState> states) {}

    @Override
    public void close() throws IOException {
      for (ServerSocket listener : open) {
        listener.close();
      }
    }
  }
}
