package dev.labrys.nemesis.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.cluster.host.Await;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
final class ToxiproxyLinksTest extends LinksContract {
  private final ShopifyToxiproxy server = ShopifyToxiproxy.start();

  ToxiproxyLinksTest() throws IOException {}

  @Override
  Links connect(String tag) {
    return ToxiproxyLinks.at(server.api(), tag);
  }

  @Override
  void stopServer() {
    server.close();
  }

  @Test
  void hasNoMessageFaults() {
    assertThat(links.add(Capabilities.none()).unsupportedReason(Capability.DROP_MESSAGES))
        .contains(ToxiproxyLinks.NO_MESSAGE_FAULTS);
  }

  @Test
  void reportsUnreachableServer() {
    server.close();

    assertThatThrownBy(() -> connection(CLIENTS, N1))
        .hasMessageContaining("cannot reach the Toxiproxy server at 127.0.0.1:");
  }

  /// A listener whose backlog is full drops SYNs, like the address of a stopped container.
  @Test
  void waitsForAProxyThatIsStillConnectingToItsNode() throws IOException {
    try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket _ = new Socket(LOOPBACK, node.getLocalPort());
        Socket _ = new Socket(LOOPBACK, node.getLocalPort())) {
      Address proxy =
          links.between(CLIENTS, N1, new Address(LOOPBACK, node.getLocalPort()), LOOPBACK);
      open.add(new Socket(proxy.host(), proxy.port()));
      // Nothing shows when the proxy has sent its first SYN.
      Await.sleep(Duration.ofMillis(300));
      open.addAll(List.of(node.accept(), node.accept()));

      links.awaitReconnected(N1);

      node.setSoTimeout(1);
      open.add(node.accept());
      node.setSoTimeout(60_000);
      open.add(new Socket(proxy.host(), proxy.port()));
      open.add(node.accept());
    }
  }

  private static Proxy proxyToN1(ToxiproxyClient otherClient) throws IOException {
    return otherClient.getProxies().stream()
        .filter(proxy -> proxy.getName().contains(".clients.n1-"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void toleratesToxicRemovedByAnotherClient() throws IOException {
    TestConnection connection = connection(CLIENTS, N1);
    links.set(Map.of(DirectedLink.toNode(N1), new LinkState.Delayed(MILLI, 0)));
    ToxiproxyClient otherClient = new ToxiproxyClient(server.api().host(), server.api().port());
    proxyToN1(otherClient).toxics().getAll().getFirst().remove();

    links.set(Map.of());

    try (TestConnection again = connection.again()) {
      again.up().passes();
    }
  }

  @Test
  void recreatesDeletedProxyAndHeals() throws IOException {
    TestConnection removed = connection(CLIENTS, N1);
    TestConnection other = connection(CLIENTS, N2);
    links.set(
        Map.of(
            DirectedLink.toNode(N1),
            LinkState.Blocked.HELD,
            DirectedLink.toNode(N2),
            LinkState.Blocked.HELD));
    ToxiproxyClient otherClient = new ToxiproxyClient(server.api().host(), server.api().port());
    proxyToN1(otherClient).delete();

    links.set(Map.of());
    other.up().passes();
    links.set(Map.of(DirectedLink.toNode(N1), new LinkState.Delayed(MILLI, 0)));
    try (TestConnection again = removed.again()) {
      again.up().passes();
    }
  }

  @Test
  void leavesNoProxiesOnServer() throws IOException {
    connection(CLIENTS, N1);
    ToxiproxyClient client = new ToxiproxyClient(server.api().host(), server.api().port());
    Proxy other = client.createProxy("of-somebody-else", LOOPBACK + ":0", LOOPBACK + ":9");
    open.add(other::delete);

    links.close();
    links.close();

    assertThat(client.getProxies())
        .extracting(Proxy::getName)
        .contains("of-somebody-else")
        .noneMatch(name -> name.contains(run));
  }
}
