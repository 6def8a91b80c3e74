package dev.labrys.cluster.host;

import dev.labrys.cluster.Address;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An HTTP forward proxy for one server, which maps the host of each request to an address. This
/// lets servers that must share peer URLs use a separate link for each pair.
///
/// Each connection carries one request head, after which bytes are relayed in both directions.
public final class ForwardProxy implements Closeable {
  private static final int MAX_HEAD_BYTES = 1 << 15;

  /// How long to wait for a request, and for the response after the server has closed its side.
  /// During a partition no response arrives, and servers keep retrying.
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Duration ACCEPT_BACKOFF = Duration.ofMillis(10);

  private static final Pattern REQUEST =
      Pattern.compile("([A-Z]+) http://([^/ :]+)(?::\\d+)?(/\\S*)? (HTTP/1\\.1)\\r\\n");
  private static final Pattern CONNECTION =
      Pattern.compile("(?im)^(proxy-)?connection:[^\\r\\n]*\\r\\n");

  private final ServerSocket listener;
  private final Function<String, Optional<Address>> route;
  private final InetAddress server;
  private final Duration timeout;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();

  private ForwardProxy(
      ServerSocket listener,
      InetAddress server,
      Function<String, Optional<Address>> route,
      Duration timeout) {
    this.listener = listener;
    this.server = server;
    this.route = route;
    this.timeout = timeout;
  }

  /// Opens a proxy.
  ///
  /// @param host the address at which the server reaches this machine
  /// @param server the address of the server, from which alone connections are accepted
  /// @param route returns the address for a host, or empty if it is unknown
  public static ForwardProxy open(
      String host, String server, Function<String, Optional<Address>> route) throws IOException {
    return open(host, server, route, TIMEOUT);
  }

  /// Opens a proxy.
  ///
  /// @param timeout how long to wait for the response after the server has closed its side
  static ForwardProxy open(
      String host, String server, Function<String, Optional<Address>> route, Duration timeout)
      throws IOException {
    ServerSocket listener = new ServerSocket(0, 0, InetAddress.getByName(host));
    ForwardProxy proxy = new ForwardProxy(listener, InetAddress.getByName(server), route, timeout);
    Thread.ofPlatform().daemon().name("forward-proxy").start(proxy::accept);
    return proxy;
  }

  /// Returns the address on which the proxy listens.
  public Address address() {
    return new Address(listener.getInetAddress().getHostAddress(), listener.getLocalPort());
  }

  /// Returns the number of open connections, to the server and to its peers.
  int connections() {
    return open.size();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket accepted = listener.accept();
        if (accepted.getInetAddress().equals(server)) {
          Thread.ofPlatform().daemon().name("forward-proxy").start(() -> serve(accepted));
        } else {
          accepted.close();
        }
      } catch (IOException _) {
        // The connection was closed before it was accepted, or there is no free descriptor.
        Await.sleep(ACCEPT_BACKOFF);
      }
    }
  }

  private void serve(Socket server) {
    try (server;
        Socket peer = new Socket()) {
      open.add(server);
      open.add(peer);
      InputStream in = server.getInputStream();
      server.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
      Optional<Request> request = Request.read(in);
      server.setSoTimeout(0);
      Optional<Address> target = request.map(Request::host).flatMap(route);
      if (target.isEmpty()) {
        return;
      }
      peer.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      peer.connect(new InetSocketAddress(target.get().host(), target.get().port()));
      peer.getOutputStream()
          .write(request.orElseThrow().head().getBytes(StandardCharsets.ISO_8859_1));
      CountDownLatch responded = new CountDownLatch(1);
      Thread sender =
          Thread.ofPlatform().daemon().start(() -> forwardRequest(server, in, peer, responded));
      copy(peer, peer.getInputStream(), server);
      responded.countDown();
      sender.join();
    } catch (IOException _) {
      // Either side may close at any time, which closes the other connection too.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      open.remove(server);
      open.removeIf(Socket::isClosed);
    }
  }

  private void forwardRequest(
      Socket server, InputStream in, Socket peer, CountDownLatch responded) {
    copy(server, in, peer);
    try {
      if (!responded.await(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        close(peer);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Copies bytes from `from` to `to` until end of stream, then shuts down the output. An error
  /// closes both sockets.
  private static void copy(Socket from, InputStream in, Socket to) {
    try {
      in.transferTo(to.getOutputStream());
      to.shutdownOutput();
    } catch (IOException _) {
      close(from);
      close(to);
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // Already closed.
    }
  }

  /// Closes all connections.
  @Override
  public void close() throws IOException {
    listener.close();
    open.forEach(ForwardProxy::close);
  }

  /// A request head, rewritten for the destination server.
  ///
  /// @param head includes `Connection: close`, because the next request may be for another host
  private record Request(String host, String head) {

    /// Reads a request head. Returns empty at end of stream or if it is malformed.
    static Optional<Request> read(InputStream in) throws IOException {
      StringBuilder head = new StringBuilder();
      while (head.length() < MAX_HEAD_BYTES && !isEndOfHead(head)) {
        int octet = in.read();
        if (octet < 0) {
          return Optional.empty();
        }
        head.append((char) octet);
      }
      Matcher request = REQUEST.matcher(head);
      if (!isEndOfHead(head) || !request.lookingAt()) {
        return Optional.empty();
      }
      String path = Optional.ofNullable(request.group(3)).orElse("/");
      String fields = CONNECTION.matcher(head.substring(request.end())).replaceAll("");
      String origin =
          "%s %s %s\r\nConnection: close\r\n%s"
              .formatted(request.group(1), path, request.group(4), fields);
      return Optional.of(new Request(request.group(2), origin));
    }

    private static boolean isEndOfHead(StringBuilder head) {
      int length = head.length();
      return length >= 4 && head.substring(length - 4).equals("\r\n\r\n");
    }
  }
}
