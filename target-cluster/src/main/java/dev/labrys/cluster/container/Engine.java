package dev.labrys.cluster.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.host.Await;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.utility.TestcontainersConfiguration;

/// A connection to a Docker engine.
///
/// It contacts a registry only for an image that the user specified and whose name does not start
/// with `localhost/`.
public final class Engine {
  private static final String LOOPBACK = "127.0.0.1";
  private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern MESSAGE =
      Pattern.compile("\"message\"\\s*:\\s*\"((?:[^\"\\\\]|\\\\.)*)\"");

  private final URI host;
  private final DockerClient client;
  private final String clientHost;

  private Engine(URI host, DockerClient client, String clientHost) {
    this.host = host;
    this.client = client;
    this.clientHost = clientHost;
  }

  /// Returns the engine at `DOCKER_HOST`, or else the one that Testcontainers finds.
  ///
  /// @throws ContainersUnavailable if there is no usable engine
  public static Engine find() throws ContainersUnavailable {
    Map<String, String> environment = System.getenv();
    URI host = probe();
    TestcontainersPullBlocker.requireNone(host, environment);
    DockerClient client;
    try {
      client = call("connect", DockerClientFactory.instance()::client);
    } catch (IOException e) {
      throw new ContainersUnavailable(
          "the Docker engine at %s can't be used: %s".formatted(host, explain(e)));
    }

    return new Engine(host, client, clientHost(host, environment));
  }

  /// Returns the address of the engine that [#find] would use, after checking only that it
  /// responds.
  ///
  /// @throws ContainersUnavailable if no engine responds
  public static URI probe() throws ContainersUnavailable {
    String requested =
        TestcontainersConfiguration.getInstance().getEnvVarOrUserProperty("docker.host", "");
    String advice = "only containers need Docker";
    try {
      URI found =
          call("find a Docker engine", DockerClientFactory.instance()::getTransportConfig)
              .getDockerHost();
      // Testcontainers goes on to other engines if the requested one does not respond.
      if (requested.isEmpty()
          || found.getSchemeSpecificPart().equals(URI.create(requested).getSchemeSpecificPart())) {
        return found;
      }
    } catch (IOException | IllegalArgumentException _) {
      // Its message only refers to its log, which Labrys discards.
    }
    throw new ContainersUnavailable(
        requested.isEmpty()
            ? "no Docker engine found. Start one, for example with `systemctl start docker`, check"
                + " that this user is in the group docker, or set DOCKER_HOST; "
                + advice
            : "no Docker engine found at DOCKER_HOST, which is %s. Start it, or correct that address; %s"
                .formatted(requested, advice));
  }

  static boolean isUnixSocket(URI host) {
    return "unix".equals(host.getScheme());
  }

  private static String clientHost(URI host, Map<String, String> environment) {
    if (isUnixSocket(host)) {
      String override = environment.getOrDefault(TestcontainersPullBlocker.HOST_OVERRIDE, "");
      return override.isBlank() ? LOOPBACK : override;
    }
    return host.getHost().equals("localhost") ? LOOPBACK : host.getHost();
  }

  DockerClient client() {
    return client;
  }

  /// Returns the host at which this process reaches published ports.
  String clientHost() {
    return clientHost;
  }

  /// Returns the interface for published ports: the loopback interface if possible.
  String publishOn() {
    return clientHost.equals(LOOPBACK) ? LOOPBACK : "0.0.0.0";
  }

  /// Returns whether the engine appears to share this machine's file system.
  boolean isLocal() {
    return isUnixSocket(host);
  }

  /// Returns whether the engine has an image of that name.
  boolean hasImage(String name) throws IOException {
    return hasImage(client, name);
  }

  static boolean hasImage(DockerClient client, String name) throws IOException {
    return lookUp("look for the image " + name, client.inspectImageCmd(name)::exec).isPresent();
  }

  /// Sends a request to the engine. An interrupt does not end it, because cleanup runs on
  /// interrupted threads.
  ///
  /// @param task describes the request for the error message "cannot ..."
  static <T> T call(String task, Supplier<T> request) throws IOException {
    return call(task, REQUEST_TIMEOUT, request);
  }

  /// Waits for the request in another thread, because the connection of Testcontainers has no
  /// timeout.
  static <T> T call(String task, Duration timeout, Supplier<T> request) throws IOException {
    CompletableFuture<T> reply =
        CompletableFuture.supplyAsync(
            request, Thread.ofPlatform().daemon().name("engine-request")::start);
    if (!Await.untilUninterruptibly(timeout, reply::isDone)) {
      throw new IOException(
          "can't %s: the Docker engine did not respond within %s"
              .formatted(task, Durations.format(timeout.toNanos())));
    }
    return callWithOwnTimeout(task, reply::join);
  }

  /// Sends a request that limits its own duration, such as a build or a download.
  static <T> T callWithOwnTimeout(String task, Supplier<T> request) throws IOException {
    try {
      return request.get();
    } catch (RuntimeException e) {
      // docker-java has no common exception type for API and connection errors.
      throw new IOException("can't %s: %s".formatted(task, explain(e)), e);
    }
  }

  /// Sends a request for one resource, and returns empty if it does not exist.
  static <T> Optional<T> lookUp(String task, Supplier<T> request) throws IOException {
    return call(task, () -> unlessMissing(request));
  }

  private static <T> Optional<T> unlessMissing(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (NotFoundException e) {
      return Optional.empty();
    }
  }

  /// Returns the root cause's message, extracting it from the engine's JSON response if necessary.
  static String explain(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    String text = Optional.ofNullable(cause.getMessage()).orElse(cause.toString()).strip();
    Matcher message = MESSAGE.matcher(text);
    return message.find() ? message.group(1).replace("\\\"", "\"") : text;
  }

  @Override
  public String toString() {
    return host.toString();
  }
}
