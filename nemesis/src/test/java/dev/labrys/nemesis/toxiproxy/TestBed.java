package dev.labrys.nemesis.toxiproxy;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.labrys.nemesis.toxiproxy.ToxiproxyOptions.MetricsChoice;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Assumptions;

/// A server under test and the resources of one test, which are released on close.
///
/// The server is embedded, unless the system property `toxiproxy.url` names an external one. Tests
/// reset that server, so it must not be shared.
public final class TestBed implements AutoCloseable {
  /// The timeout for events that are certain to happen.
  public static final int TIMEOUT_MILLIS = 60_000;

  private static int names;

  /// A resource that is closed with the test bed.
  interface Resource extends AutoCloseable {
    @Override
    void close();
  }

  private final Deque<Resource> made = new ArrayDeque<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Optional<ToxiproxyServer> embedded;
  private final String url;

  private TestBed(Optional<ToxiproxyServer> embedded, String url) {
    this.embedded = embedded;
    this.url = url;
  }

  public static TestBed open() {
    String given = System.getProperty("toxiproxy.url", "");
    return given.isEmpty() ? embedded() : new TestBed(Optional.empty(), given);
  }

  /// Returns a test bed with an embedded server, regardless of `toxiproxy.url`.
  static TestBed embedded() {
    try {
      ToxiproxyServer server =
          ToxiproxyServer.start(
              ToxiproxyOptions.anywhere(_ -> new SplittableRandom(1)).with(MetricsChoice.SHOWN));
      return new TestBed(Optional.of(server), server.url());
    } catch (IOException failed) {
      throw new AssertionError("cannot start the server", failed);
    }
  }

  String url() {
    return url;
  }

  public String host() {
    return URI.create(url).getHost();
  }

  public int port() {
    return URI.create(url).getPort();
  }

  /// Skips the test unless the server is the Labrys implementation.
  public void assumeLabrysServer() {
    Assumptions.assumeTrue(embedded.isPresent(), "requires the Labrys server");
  }

  /// An API response.
  public record Reply(int status, HttpResponse<String> response) {

    public String text() {
      return response.body();
    }

    public String header(String name) {
      return response.headers().firstValue(name).orElse("");
    }

    public JsonElement json() {
      return JsonParser.parseString(text());
    }

    public JsonObject object() {
      return json().getAsJsonObject();
    }

    public JsonArray array() {
      return json().getAsJsonArray();
    }

    public String error() {
      return object().get("error").getAsString();
    }
  }

  public Reply get(String path) {
    return call("GET", path, "");
  }

  public Reply post(String path, String body) {
    return call("POST", path, body);
  }

  public Reply patch(String path, String body) {
    return call("PATCH", path, body);
  }

  public Reply delete(String path) {
    return call("DELETE", path, "");
  }

  public Reply call(String method, String path, String body, String... headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path));
    request.header("User-Agent", "labrys-test");
    if (headers.length > 0) {
      request = request.copy();
      for (int i = 0; i < headers.length; i += 2) {
        request.setHeader(headers[i], headers[i + 1]);
      }
    }
    request.method(
        method,
        body.isEmpty()
            ? HttpRequest.BodyPublishers.noBody()
            : HttpRequest.BodyPublishers.ofString(body));
    try {
      HttpResponse<String> response =
          http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return new Reply(response.statusCode(), response);
    } catch (IOException failed) {
      throw new AssertionError("%s %s: no response".formatted(method, path), failed);
    } catch (InterruptedException interrupted) {
      throw new AssertionError("interrupted", interrupted);
    }
  }

  /// Registers `thing` to be closed with the test bed.
  public <T extends Resource> T with(T thing) {
    made.push(thing);
    return thing;
  }

  /// Returns a unique proxy name.
  public static synchronized String name() {
    return "test-%d-%d".formatted(ProcessHandle.current().pid(), ++names);
  }

  /// Creates a proxy for `backend` on a free port.
  public TestProxy proxy(Backend backend) {
    return proxy(backend.address());
  }

  public TestProxy proxy(String upstream) {
    return proxy(upstream, "127.0.0.1:0");
  }

  TestProxy proxy(String upstream, String listen) {
    String name = name();
    Reply reply =
        post(
            "/proxies",
            "{\"name\":\"%s\",\"listen\":\"%s\",\"upstream\":\"%s\"}"
                .formatted(name, listen, upstream));
    if (reply.status() != 201) {
      throw new AssertionError("no proxy: " + reply.text());
    }
    return with(new TestProxy(this, name));
  }

  public Peer connect(TestProxy proxy) throws IOException {
    return with(Peer.connect(proxy.port()));
  }

  /// Returns `count` pseudorandom bytes.
  public static byte[] bytes(int count, long seed) {
    byte[] bytes = new byte[count];
    new SplittableRandom(seed).nextBytes(bytes);
    return bytes;
  }

  @Override
  public void close() {
    while (!made.isEmpty()) {
      made.pop().close();
    }
    http.close();
    if (embedded.isPresent()) {
      embedded.get().close();
    }
  }
}
