package dev.labrys.nemesis.links;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.host.HttpProbe;
import dev.labrys.nemesis.toxiproxy.Toxiproxy.Response;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A Toxiproxy server in another process, controlled through toxiproxy-java.
///
/// That library has no timeouts, so every call goes through [#call]. It also has a fixed set of
/// toxic types, so the additional toxics of a Labrys server are sent with [#request].
final class ExternalServer implements ProxyServer {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_RESPONSE_BYTES = 1 << 23;

  private final Address api;
  private final Duration timeout;
  private final ToxiproxyClient client;
  private final HttpClient http = HttpProbe.client(DEFAULT_TIMEOUT, Optional.empty());

  /// The proxies created through this object, by name.
  private final Map<String, Proxy> created = new ConcurrentHashMap<>();

  ExternalServer(Address api) {
    this(api, DEFAULT_TIMEOUT);
  }

  ExternalServer(Address api, Duration timeout) {
    this.api = api;
    this.timeout = timeout;
    String host = URI.create("http://" + api).getHost();
    this.client = new ToxiproxyClient(Objects.requireNonNullElse(host, api.host()), api.port());
  }

  /// Returns the names of all proxies on the server, including those of other users.
  List<String> proxies() throws IOException {
    return call(client::getProxies).stream().map(Proxy::getName).toList();
  }

  /// Returns the handle of a proxy created through this object. Use it only within [#call].
  Proxy proxy(String name) {
    return Objects.requireNonNull(created.get(name), name);
  }

  @Override
  public void create(LinkProxy.Config proxy) throws IOException {
    created.put(
        proxy.name(),
        call(() -> client.createProxy(proxy.name(), proxy.listen(), proxy.upstream())));
  }

  /// Enables or disables a proxy. Disabling closes all of its connections and refuses new ones.
  void setEnabled(String name, boolean isEnabled) throws IOException {
    Proxy proxy = proxy(name);
    call(() -> {
      if (isEnabled) {
        proxy.enable();
      } else {
        proxy.disable();
      }
      return proxy;
    });
  }

  @Override
  public void delete(String name) throws IOException {
    call(() -> {
      for (Proxy proxy : created.containsKey(name) ? List.of(proxy(name)) : client.getProxies()) {
        try {
          if (proxy.getName().equals(name)) {
            proxy.delete();
          }
        } catch (FileNotFoundException _) {
          // HTTP 404: already deleted.
        }
      }
      return name;
    });
  }

  /// Returns empty, because the API's metrics only count closed connections.
  @Override
  public Optional<Set<String>> usedStreams(String proxy) {
    return Optional.empty();
  }

  @Override
  public Response request(String method, String path, String json) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + api + path))
            .method(method, HttpRequest.BodyPublishers.ofString(json))
            .build();
    HttpResponse<String> response =
        call(() ->
            http.send(request, BodyHandlers.limiting(BodyHandlers.ofString(), MAX_RESPONSE_BYTES)));
    return new Response(response.statusCode(), response.body());
  }

  /// Runs a call to the server with the default timeout.
  <T> T call(Callable<T> call) throws IOException {
    return call(timeout, call);
  }

  /// Runs a call to the server on its own thread, and abandons it after `limit`. toxiproxy-java has
  /// no timeouts, so the thread may stay blocked until the server closes the connection.
  <T> T call(Duration limit, Callable<T> call) throws IOException {
    FutureTask<T> task = new FutureTask<>(call);
    Thread.ofPlatform().daemon().name("toxiproxy-call").start(task);
    try {
      return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw failure(Objects.requireNonNullElse(e.getCause(), e));
    } catch (TimeoutException _) {
      throw new SocketTimeoutException(
          "the Toxiproxy server at %s did not respond within %d ms"
              .formatted(api, limit.toMillis()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the Toxiproxy server");
    } finally {
      task.cancel(true);
    }
  }

  /// Translates a failure of the library, which throws unchecked exceptions for invalid responses.
  private IOException failure(Throwable cause) {
    if (cause instanceof SocketException || cause instanceof UnknownHostException) {
      return new IOException(
          "cannot reach the Toxiproxy server at %s: %s".formatted(api, cause), cause);
    }
    RejectedException rejected = new RejectedException(String.valueOf(cause.getMessage()));
    rejected.initCause(cause);
    return rejected;
  }
}
