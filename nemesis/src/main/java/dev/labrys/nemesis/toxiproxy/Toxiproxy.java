package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.internal.ApiException;
import dev.labrys.nemesis.toxiproxy.toxic.Direction;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// An embedded Toxiproxy: TCP proxies that inject faults on request. It has no control port;
/// [ToxiproxyServer] adds the HTTP API.
///
/// The [Api] modifies the [Proxies], and a [Relay] runs each [Proxy]. Every [Connection] has one
/// [ToxicLink] per direction, in which bytes pass through one [Stage] per toxic.
///
/// A nemesis adds and removes toxics while data is flowing, and often while the receiver is paused.
/// That must neither block nor leave a gap in a stream, which TCP never does. Two decisions ensure
/// this. First, all connections of a proxy belong to one [EventLoop], so toxics change between I/O
/// events, and the data path needs no locks. Second, delayed bytes stay in the input pipe of their
/// stage, so removing the stage only has to move them to the next pipe.
///
/// For example, this request delays the responses of the server behind the proxy `db`:
///
/// ```
/// POST /proxies/db/toxics
/// {"type": "latency", "stream": "downstream", "attributes": {"latency": 100}}
/// ```
///
/// Each connection, open or new, gets a stage in its downstream link. When a chunk is read, the
/// stage leaves it in the pipe, and the link sets a timer for 100 ms later. If the toxic is removed
/// after 40 ms, the chunk is forwarded at once, ahead of any later bytes. If the pipe fills up, the
/// link stops reading, and TCP flow control slows the server down.
public final class Toxiproxy implements AutoCloseable {
  private static final int MAX_LOOPS = 4;

  private final List<EventLoop> loops;
  private final Proxies proxies;
  private final Api api;

  private Toxiproxy(List<EventLoop> loops, Proxies proxies, Api api) {
    this.loops = loops;
    this.proxies = proxies;
    this.api = api;
  }

  /// An API response.
  ///
  /// @param status the HTTP status
  /// @param body JSON, except for some errors
  public record Response(int status, String body) {}

  /// Starts an instance that is controlled only through [#request].
  ///
  /// @param randoms returns an independent random generator for each proxy name
  public static Toxiproxy start(Function<String, RandomGenerator> randoms) throws IOException {
    return start(ToxiproxyOptions.anywhere(randoms));
  }

  static Toxiproxy start(ToxiproxyOptions options) throws IOException {
    Metrics metrics = new Metrics();
    List<EventLoop> loops = new ArrayList<>();
    try {
      int count = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, MAX_LOOPS);
      for (int i = 1; i <= count; i++) {
        loops.add(EventLoop.start("toxiproxy-loop-" + i, options.nanos()));
      }
    } catch (IOException | RuntimeException e) {
      loops.forEach(EventLoop::close);
      throw e;
    }
    Proxies proxies = new Proxies(loops, options.randoms(), metrics);
    Optional<Metrics> exposed =
        switch (options.metrics()) {
          case HIDDEN -> Optional.empty();
          case SHOWN -> Optional.of(metrics);
        };
    return new Toxiproxy(loops, proxies, new Api(proxies, exposed, options.nanos().getAsLong()));
  }

  /// Handles an API request without going through HTTP.
  ///
  /// @param method such as `POST`
  /// @param path such as `/proxies`
  /// @param json the body; empty for none
  public Response request(String method, String path, String json) {
    ApiResponse response = api.handle(method, path, json);
    return new Response(response.status(), response.body());
  }

  /// Returns the streams of a proxy that have carried bytes: `upstream`, `downstream`, both or
  /// none. Unlike the metrics, this includes connections that are still open.
  ///
  /// @throws IOException if there is no such proxy
  public Set<String> usedStreams(String proxy) throws IOException {
    Set<String> used = new TreeSet<>();
    synchronized (proxies) {
      try {
        for (Direction direction : Direction.values()) {
          if (proxies.proxy(proxy).hasTransferred(direction)) {
            used.add(direction.word());
          }
        }
      } catch (ApiException e) {
        throw new IOException("there is no proxy " + proxy, e);
      }
    }
    return used;
  }

  /// Runs an action whenever a proxy has read data in one direction. The data is held until the
  /// action returns, and so is that of other proxies.
  ///
  /// @throws IOException if there is no such proxy
  public void intercept(String proxy, Runnable upstream, Runnable downstream) throws IOException {
    synchronized (proxies) {
      try {
        proxies
            .proxy(proxy)
            .intercept(
                direction -> (direction == Direction.UPSTREAM ? upstream : downstream).run());
      } catch (ApiException e) {
        throw new IOException("there is no proxy " + proxy, e);
      }
    }
  }

  /// Makes all proxies refuse connections from other machines than these.
  public void acceptOnly(Set<InetAddress> senders) {
    synchronized (proxies) {
      proxies.acceptOnly(senders);
    }
  }

  /// Returns the API for the HTTP server to use.
  Api api() {
    return api;
  }

  /// Closes all proxies and their connections.
  @Override
  public void close() {
    synchronized (proxies) {
      try {
        proxies.close();
      } catch (IOException _) {
        // Closing the loops closes any remaining sockets.
      }
    }
    loops.forEach(EventLoop::close);
  }
}
