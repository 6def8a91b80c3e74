package dev.labrys.nemesis.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.nemesis.toxiproxy.ToxiproxyOptions;
import dev.labrys.nemesis.toxiproxy.ToxiproxyServer;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Tests that the Labrys server drops individual messages, and that other servers report why they
/// cannot.
final class LostMessagesTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final NodeId N2 = NodeId.numbered(2);
  private static final String LOOPBACK = "127.0.0.1";
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final int ALWAYS = 1_000_000;

  private static ToxiproxyServer ours() throws IOException {
    return ToxiproxyServer.start(ToxiproxyOptions.anywhere(name -> new Random(name.hashCode())));
  }

  private static LinkProxies links(ToxiproxyServer server, String framing) throws IOException {
    return LinkProxies.in(server.toxiproxy(), "test").withFraming(framing);
  }

  private static Map<DirectedLink, LinkState> unreliable(
      DirectedLink way, int drop, int duplicate) {
    return Map.of(
        way, new LinkState.Unreliable(new LinkState.Chances(drop, duplicate, 0), 0, 1_000_000));
  }

  private static void say(Socket socket, String... lines) throws IOException {
    for (String line : lines) {
      socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }

  private static BufferedReader reader(Socket socket) throws IOException {
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }

  @Test
  void dropsMessagesOneWayOnOpenConnections() throws IOException {
    try (ToxiproxyServer server = ours();
        LinkProxies links = links(server, "lines");
        ServerSocket node = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      Address upstream = new Address(LOOPBACK, node.getLocalPort());
      Address proxy = links.between(new Party.Member(N1), N2, upstream, LOOPBACK);
      try (Socket opener = new Socket(proxy.host(), proxy.port());
          Socket accepter = node.accept()) {
        BufferedReader second = reader(accepter);
        say(opener, "one");
        assertThat(second.readLine()).isEqualTo("one");

        links.set(unreliable(DirectedLink.between(N1, N2), 0, ALWAYS));
        say(opener, "", "two");
        assertThat(second.readLine()).isEmpty();
        assertThat(second.readLine()).isEqualTo("two");
        assertThat(second.readLine()).isEqualTo("two");

        links.set(unreliable(DirectedLink.between(N2, N1), ALWAYS, 0));
        say(opener, "three");
        assertThat(second.readLine()).isEqualTo("three");
        links.set(Map.of());
        say(opener, "four");
        assertThat(second.readLine()).isEqualTo("four");
      }
    }
  }

  @Test
  void dropsFirstMessageOfNewConnection() throws IOException {
    try (ToxiproxyServer server = ours();
        LinkProxies links = links(server, "lines");
        ServerSocket node = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      Address upstream = new Address(LOOPBACK, node.getLocalPort());
      Address proxy = links.between(new Party.Member(N1), N2, upstream, LOOPBACK);
      links.set(unreliable(DirectedLink.between(N1, N2), ALWAYS, 0));
      try (Socket opener = new Socket(proxy.host(), proxy.port());
          Socket accepter = node.accept()) {
        say(opener, "lost", "lost too");
        opener.shutdownOutput();

        assertThat(reader(accepter).readLine()).isNull();
      }
    }
  }

  @Test
  void capabilitiesAreDetected() throws IOException {
    try (ToxiproxyServer server = ours();
        LinkProxies links = links(server, "labrys")) {
      assertThat(links.add(Capabilities.none()).has(Capability.DROP_MESSAGES)).isTrue();
      assertThat(new ToxiproxyClient(LOOPBACK, server.address().getPort()).getProxies()).isEmpty();
      assertThatThrownBy(() -> links.withFraming("a language nobody knows"))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("framing was invalid");
      LinkProxies dumb = LinkProxies.at(new Address(LOOPBACK, server.address().getPort()), "other");
      assertThat(dumb.add(Capabilities.none()).unsupportedReason(Capability.DROP_MESSAGES))
          .contains("this needs the field 'framing' in the system file");
    }
  }

  @Test
  void externalServerHasNoMessageFaults() throws IOException {
    try (ToxiproxyServer server = ours();
        LinkProxies links =
            LinkProxies.at(new Address(LOOPBACK, server.address().getPort()), "test")
                .withFraming("labrys")) {
      Capabilities capabilities = links.add(Capabilities.none());

      assertThat(capabilities.has(Capability.CUT_LINKS)).isTrue();
      assertThat(capabilities.unsupportedReason(Capability.DROP_MESSAGES))
          .contains("message faults require the Toxiproxy built into Labrys");
    }
  }
}
