package dev.labrys.nemesis.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.nemesis.toxiproxy.ToxiproxyOptions;
import dev.labrys.nemesis.toxiproxy.ToxiproxyServer;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class LinkProxiesTest {
  @Test
  void reportsUnreachableServer() {

    assertThatThrownBy(() ->
            LinkProxies.at(new Address("127.0.0.1", 9), "test")
                .between(
                    new Party.Clients(),
                    NodeId.numbered(1),
                    new Address("127.0.0.1", 9),
                    "127.0.0.1",
                    0))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot reach the Toxiproxy server at 127.0.0.1:");
  }

  abstract static class OnLabrysServer extends LinkProxiesContract {
    final ToxiproxyServer server;

    OnLabrysServer() throws IOException {
      server =
          ToxiproxyServer.start(ToxiproxyOptions.anywhere(name -> new Random(name.hashCode())));
    }

    @Override
    Address api() {
      return new Address(LOOPBACK, URI.create(server.url()).getPort());
    }

    @Override
    void stopServer() {
      server.close();
    }
  }

  @Nested
  final class Embedded extends OnLabrysServer {
    Embedded() throws IOException {}

    @Override
    LinkProxies connect(String run) {
      return LinkProxies.in(server.toxiproxy(), run);
    }

    @Test
    void cutHidesCloseAndBlocksNewConnections() throws Exception {

      TestConnection connection = connection(CLIENTS, N1);
      links.set(
          Map.of(
              DirectedLink.toNode(N1),
              LinkState.Blocked.HELD,
              DirectedLink.toClients(N1),
              LinkState.Blocked.HELD));

      connection.shutdownAccepterOutput();
      assertThat(connection.seesCloseWithin(200)).isFalse();
      try (Socket newcomer = connection.openUnaccepted()) {
        assertThat(connection.isAcceptedWithin(200)).isFalse();
        links.set(Map.of());
        assertThat(connection.isAcceptedWithin(60_000)).isTrue();
        assertThat(newcomer.isConnected()).isTrue();
      }
      assertThat(connection.seesCloseWithin(60_000)).isTrue();
    }
  }

  @Nested
  final class WithStandardToxics extends OnLabrysServer {
    WithStandardToxics() throws IOException {}

    @Override
    LinkProxies connect(String run) throws IOException {
      return LinkProxies.at(api(), run);
    }
  }

  @Nested
  @Tag("night-clusters")
  final class OnShopifyServer extends LinkProxiesContract {
    private final Address address;
    private final Process server;

    OnShopifyServer() throws IOException {
      address = new Address(LOOPBACK, FreePorts.take(1).getFirst());
      server =
          new ProcessBuilder("toxiproxy-server", "--host=" + LOOPBACK, "--port=" + address.port())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
    }

    @Override
    Address api() {
      return address;
    }

    @Override
    LinkProxies connect(String run) throws IOException {
      assertThat(Await.until(Duration.ofMinutes(1), address::isOpen)).isTrue();
      return LinkProxies.at(address, run);
    }

    @Override
    void stopServer() {
      server.destroyForcibly().onExit().join();
    }
  }
}
