package dev.labrys.nemesis.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Party;
import dev.labrys.cluster.host.OwnerTag;
import dev.labrys.cluster.host.RunsToClean;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests cleanup on a server that outlives the runs that use it.
@Tag("gate")
@Timeout(120)
final class ProxyLeftoversTest {
  private static final String LOOPBACK = "127.0.0.1";
  private static final Address NOWHERE = new Address(LOOPBACK, 9);

  private ShopifyToxiproxy server;
  private Address api;
  private ProxyLeftovers leftovers;

  @BeforeEach
  void start() throws IOException {
    server = ShopifyToxiproxy.start();
    api = server.api();
    leftovers = new ProxyLeftovers(api);
  }

  @AfterEach
  void end() {
    server.close();
  }

  private List<String> there() throws IOException {
    return new ToxiproxyServer(api).proxies();
  }

  @Test
  void removesOnlyProxiesOfKilledRunner() throws IOException {
    ToxiproxyClient client = new ToxiproxyClient(LOOPBACK, api.port());
    client.createProxy("of-somebody-else", LOOPBACK + ":0", NOWHERE.toString());
    client.createProxy("labrys.run.clients.n1", LOOPBACK + ":0", NOWHERE.toString());
    Process killed = LinksRunner.start(api);
    try (ToxiproxyLinks living = ToxiproxyLinks.shared(api)) {
      living.between(new Party.Clients(), NodeId.numbered(1), NOWHERE, LOOPBACK);
      assertThat(leftovers.find(RunsToClean.ORPHANS)).isEmpty();
      assertThat(there()).hasSize(4);

      killed.destroyForcibly().onExit().join();

      List<String> found = leftovers.find(RunsToClean.ORPHANS);
      assertThat(found)
          .singleElement()
          .asString()
          .startsWith("proxy labrys.")
          .contains(".clients.n1-")
          .endsWith(" at " + api);
      assertThat(leftovers.remove(RunsToClean.ORPHANS)).isEqualTo(found);
      assertThat(leftovers.find(RunsToClean.ORPHANS)).isEmpty();
      assertThat(there()).hasSize(3).contains("of-somebody-else", "labrys.run.clients.n1");
      assertThat(leftovers.find(RunsToClean.ALL)).hasSize(1);
    } finally {
      killed.destroyForcibly().onExit().join();
    }
    assertThat(there()).containsExactlyInAnyOrder("of-somebody-else", "labrys.run.clients.n1");
  }

  @Test
  void proxiesOfOtherMachinesAreKept() throws IOException {
    String here = OwnerTag.next().text();
    String elsewhere = "0".repeat(16) + here.substring(16);
    try (ToxiproxyLinks links = ToxiproxyLinks.at(api, elsewhere)) {
      links.between(new Party.Clients(), NodeId.numbered(1), NOWHERE, LOOPBACK);

      assertThat(leftovers.find(RunsToClean.ORPHANS)).isEmpty();
      assertThat(leftovers.find(RunsToClean.ALL)).isEmpty();
    }
  }

  @Test
  void reportsUnreachableServer() {
    server.close();

    assertThatThrownBy(() -> leftovers.find(RunsToClean.ORPHANS))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot reach the Toxiproxy server at");
    assertThatThrownBy(() -> ToxiproxyLinks.shared(api))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot reach the Toxiproxy server at");
  }
}
