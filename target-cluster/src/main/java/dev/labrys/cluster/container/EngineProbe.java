package dev.labrys.cluster.container;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Finds a Docker engine by sending one `_ping` to each possible address.
///
/// Testcontainers finds an engine by trying to use it. That is slow, gives poor messages, and falls
/// back to another engine when the requested one does not respond.
final class EngineProbe {
  private static final long TIMEOUT_SECONDS = 5;
  private static final int MAX_RESPONSE_BYTES = 2048;
  private static final int PLAIN_PORT = 2375;

  private EngineProbe() {}

  /// Returns the possible addresses of engines: only `DOCKER_HOST` if that is set.
  ///
  /// @param dockerHost the value of `DOCKER_HOST`, if set
  /// @param environment the environment variables
  static List<URI> candidates(Optional<String> dockerHost, Map<String, String> environment)
      throws ContainersUnavailable {
    if (dockerHost.isPresent()) {
      return List.of(parse(dockerHost.get()));
    }
    List<URI> sockets = new ArrayList<>(List.of(URI.create("unix:///var/run/docker.sock")));
    Optional.ofNullable(environment.get("XDG_RUNTIME_DIR"))
        .ifPresent(folder -> sockets.add(URI.create("unix://" + folder + "/docker.sock")));
    Optional.ofNullable(environment.get("HOME"))
        .ifPresent(home -> sockets.add(URI.create("unix://" + home + "/.docker/run/docker.sock")));
    return sockets;
  }

  private static URI parse(String dockerHost) throws ContainersUnavailable {
    try {
      URI host = URI.create(dockerHost);
      if (socket(host).isPresent()) {
        return host;
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw new ContainersUnavailable(
        "DOCKER_HOST is \"%s\": expected a URI such as unix:///var/run/docker.sock or tcp://host:2375"
            .formatted(dockerHost));
  }

  private static Optional<SocketAddress> socket(URI host) {
    return switch (Optional.ofNullable(host.getScheme()).orElse("")) {
      case "unix" ->
          Optional.ofNullable(host.getPath())
              .filter(path -> path.startsWith("/"))
              .map(UnixDomainSocketAddress::of);
      case "tcp", "http", "https" ->
          Optional.ofNullable(host.getHost())
              .map(name ->
                  new InetSocketAddress(name, host.getPort() < 0 ? PLAIN_PORT : host.getPort()));
      default -> Optional.empty();
    };
  }

  /// Returns the first address at which an engine responds.
  ///
  /// @throws ContainersUnavailable if there is none; the message gives the reason for each address
  static URI first(List<URI> candidates) throws ContainersUnavailable {
    List<String> problems = new ArrayList<>();
    for (URI candidate : candidates) {
      Optional<String> problem = unavailableReason(candidate);
      if (problem.isEmpty()) {
        return candidate;
      }
      problems.add(problem.get());
    }
    throw new ContainersUnavailable(
        ("no Docker engine found: %s. Start one, for example with `systemctl start docker`, or set"
                + " DOCKER_HOST; only containers and '--links toxiproxy' need Docker")
            .formatted(String.join("; ", problems)));
  }

  /// Returns why the engine at `host` cannot be used; empty if it responds.
  static Optional<String> unavailableReason(URI host) {
    SocketAddress socket =
        socket(host).orElseThrow(() -> new IllegalArgumentException("not a socket: " + host));
    if (socket instanceof UnixDomainSocketAddress file && !Files.exists(file.getPath())) {
      return Optional.of(file + " does not exist");
    }
    FutureTask<Optional<String>> ping = new FutureTask<>(() -> ping(host, socket));
    Thread thread = Thread.ofPlatform().daemon().name("engine-probe").start(ping);
    try {
      return ping.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      return Optional.of(host + ": " + reason(e, socket));
    } catch (TimeoutException e) {
      return Optional.of(host + " did not respond within " + TIMEOUT_SECONDS + " s");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted while waiting for " + host);
    } finally {
      // Closes the channel if it is still being read.
      thread.interrupt();
    }
  }

  private static String reason(ExecutionException failure, SocketAddress socket) {
    String message = Engine.explain(failure);
    boolean isForbidden =
        socket instanceof UnixDomainSocketAddress file && !Files.isWritable(file.getPath());
    return isForbidden ? message + " (is this user in the group docker?)" : message;
  }

  private static Optional<String> ping(URI host, SocketAddress socket) throws IOException {
    try (SocketChannel channel = SocketChannel.open(socket)) {
      if (requiresTls(host)) {
        // Certificates are left to docker-java; an open port is sufficient here.
        return Optional.empty();
      }
      String request = "GET /_ping HTTP/1.0\r\nHost: docker\r\n\r\n";
      channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
      ByteBuffer response = ByteBuffer.allocate(MAX_RESPONSE_BYTES);
      while (response.hasRemaining() && channel.read(response) >= 0) {
        // Continue reading.
      }
      String text = new String(response.array(), 0, response.position(), StandardCharsets.US_ASCII);
      String firstLine = text.lines().findFirst().orElse("nothing");
      return firstLine.matches("HTTP/1[.][01] 200\\b.*")
          ? Optional.empty()
          : Optional.of(
              "%s is not a Docker engine: it responded with \"%s\"".formatted(host, firstLine));
    }
  }

  /// Returns whether the engine at `host` requires TLS.
  static boolean requiresTls(URI host) {
    return "https".equals(host.getScheme())
        || ("tcp".equals(host.getScheme()) && System.getenv("DOCKER_TLS_VERIFY") != null);
  }

  /// Returns whether `host` is a Unix domain socket.
  static boolean isUnixSocket(URI host) {
    return "unix".equals(host.getScheme());
  }

  /// Returns whether this process seems to be in a container.
  static boolean isInContainer() {
    return Files.exists(Path.of("/.dockerenv"));
  }
}
