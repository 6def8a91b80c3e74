package dev.labrys.nemesis.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.LinkState;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests the requests to a server whose toxics temporarily cannot be updated.
@Timeout(120)
@Tag("gate")
final class ToxicProxyTest {
  private static final Optional<LinkState> HELD = Optional.of(LinkState.Blocked.HELD);

  private static final String PROXY =
      "{\"name\":\"p\",\"listen\":\"\",\"upstream\":\"\",\"enabled\":true}";
  private static final String ENABLE = "POST /proxies/p {\"enabled\":true}";

  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final CountDownLatch end = new CountDownLatch(1);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private volatile boolean mayEnable = true;
  private volatile boolean isStuck;

  private HttpServer server;
  private ToxiproxyServer api;
  private ToxicProxy proxy;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
    api = new ToxiproxyServer(new Address("127.0.0.1", server.getAddress().getPort()));
    proxy = ToxicProxy.create(api, "p", new Address("127.0.0.1", 1), new Address("127.0.0.1", 2));
    isStuck = true;
  }

  @AfterEach
  void end() {
    end.countDown();
    server.stop(0);
    threads.close();
  }

  /// Does not respond to toxic updates until the proxy has been deleted.
  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String request = "%s %s %s".formatted(exchange.getRequestMethod(), path, body).strip();
    asked.add(request);
    if (isStuck && path.contains("/toxics/")) {
      try {
        end.await();
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
      }
    }
    boolean isDelete = exchange.getRequestMethod().equals("DELETE");
    if (isDelete) {
      isStuck = false;
    }
    int status = isDelete ? 204 : path.equals("/proxies") ? 201 : 200;
    boolean isRefused = request.equals(ENABLE) && !mayEnable;
    byte[] response = response(path, body).getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(isRefused ? 500 : status, isDelete ? -1 : response.length);
    if (!isDelete) {
      exchange.getResponseBody().write(response);
    }
    exchange.close();
  }

  private static String response(String path, String body) {
    if (path.contains("/toxics/delay-")) {
      String stream = path.substring(path.lastIndexOf('-') + 1);
      return "{\"name\":\"delay-%s\",\"stream\":\"%1$s\",\"toxicity\":1,\"attributes\":{\"latency\":0,\"jitter\":0}}"
          .formatted(stream);
    }
    return path.endsWith("/toxics") ? body : PROXY;
  }

  @Test
  void recreatesProxyIfUpdateTimesOut() throws IOException {
    asked.clear();

    proxy.set(Map.of(ToxicDirection.DOWNSTREAM, HELD));

    assertThat(asked).hasSize(10);
    assertThat(asked.get(0)).startsWith("POST /proxies/p/toxics/delay-downstream ");
    assertThat(asked.get(1)).isEqualTo("DELETE /proxies/p");
    assertThat(asked.get(2))
        .startsWith("POST /proxies {")
        .contains("\"listen\":\"127.0.0.1:0\"", "\"upstream\":\"127.0.0.1:2\"");
    assertThat(asked.subList(3, 5))
        .containsExactly(
            "POST /proxies/p {\"enabled\":false}", "POST /proxies/p {\"listen\":\"127.0.0.1:1\"}");
    assertThat(asked.subList(5, 9)).allMatch(each -> each.startsWith("POST /proxies/p/toxics {"));
    assertThat(asked.getLast()).isEqualTo(ENABLE);
  }

  @Test
  void retriesEnablingRecreatedProxy() throws IOException {

    mayEnable = false;
    assertThatThrownBy(() -> proxy.set(Map.of(ToxicDirection.DOWNSTREAM, HELD)))
        .isInstanceOf(IOException.class);
    mayEnable = true;
    asked.clear();

    proxy.set(Map.of(ToxicDirection.DOWNSTREAM, HELD));

    assertThat(asked).containsExactly(ENABLE);
  }

  @Test
  void sendsNoRequestsForUnchangedState() throws IOException {
    asked.clear();

    proxy.set(Map.of());

    assertThat(asked).isEmpty();
  }

  @Test
  void doesNotSupportMessageLoss() {
    LinkState unreliable = new LinkState.Unreliable(new LinkState.Chances(1, 0, 0), 0, 0);

    assertThatThrownBy(() -> proxy.set(Map.of(ToxicDirection.UPSTREAM, Optional.of(unreliable))))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("does not support message faults");
  }
}
