package dev.labrys.nemesis.links;

import dev.labrys.cluster.Address;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A Toxiproxy server in another process, controlled through toxiproxy-java.
///
/// That library has no timeouts, so every call goes through [#call].
final class ToxiproxyServer {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  private final Address api;
  private final Duration timeout;
  private final ToxiproxyClient client;

  /// The proxies created through this object, by name.
  private final Map<String, Proxy> created = new ConcurrentHashMap<>();

  ToxiproxyServer(Address api) {
    this(api, DEFAULT_TIMEOUT);
  }

  ToxiproxyServer(Address api, Duration timeout) {
    this.api = api;
    this.timeout = timeout;
    String host = URI.create("http://" + api).getHost();
    this.client = new ToxiproxyClient(Objects.requireNonNullElse(host, api.host()), api.port());
  }

  /// Returns the names of all proxies on the server, including those of other users.
  List<String> proxies() throws IOException {
    return call(client::getProxies).stream().map(Proxy::getName).toList();
  }

  /// Returns an existing proxy. Use it only within [#call].
  Proxy find(String name) throws IOException {
    return call(() -> client.getProxy(name));
  }

  /// Returns the handle of a proxy created through this object. Use it only within [#call].
  Proxy proxy(String name) {
    return Objects.requireNonNull(created.get(name), name);
  }

  /// Creates an enabled proxy.
  ///
  /// @throws RejectedException if the server rejects it, typically because the port is in use
  void create(String name, String listen, Address upstream) throws IOException {
    created.put(name, call(() -> client.createProxy(name, listen, upstream.toString())));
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

  /// Deletes a proxy if it exists.
  void delete(String name) throws IOException {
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

  /// Thrown when the server responds with an error.
  static final class RejectedException extends IOException {
    private static final long serialVersionUID = 1;

    RejectedException(String response) {
      super("unexpected Toxiproxy response: " + response);
    }
  }
}
