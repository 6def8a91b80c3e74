package dev.labrys.cluster.container;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.ImageRecipe;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.ExternalCommand;
import dev.labrys.cluster.host.FreePorts;
import dev.labrys.cluster.host.HttpProbe;
import dev.labrys.cluster.host.TryAll;
import dev.labrys.cluster.host.UserCache;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/// A Toxiproxy server in a container, for one run.
///
/// It uses host networking, because its proxies must listen on host addresses and reach nodes on
/// loopback. It is labeled like the other resources of a run, so that [ContainerLeftovers] finds
/// it.
public final class ToxiproxyContainer implements Closeable {

  /// The default image, which Labrys makes from the program. Shopify's own current images are not
  /// in the registry that engines use by default.
  public static final String IMAGE = "localhost/labrys-toxiproxy:dev";

  private static final String PROGRAM = "toxiproxy-server";
  private static final String VERSION = "v2.13.0";
  private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(10);

  private static final String LOOPBACK = "127.0.0.1";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final HttpProbe HTTP = new HttpProbe(Duration.ofSeconds(1));

  private final Closeable removal;
  private final Address api;

  private ToxiproxyContainer(Closeable removal, Address api) {
    this.removal = removal;
    this.api = api;
  }

  /// Starts a server and waits until it responds.
  ///
  /// @param image an image whose entry point accepts the options of `toxiproxy-server`. It is
  ///   pulled if missing, unless its name starts with `localhost/`
  /// @throws ContainersUnavailable if the engine is remote, or the image is missing and cannot be
  ///   pulled
  public static ToxiproxyContainer start(Engine engine, String image) throws IOException {
    if (!engine.isLocal()) {
      throw new ContainersUnavailable(
          "the engine at %s is on another machine: its Toxiproxy can't reach the nodes here"
              .formatted(engine));
    }
    ensure(new ImageBuild(engine), image);
    ResourceLabels run = ResourceLabels.begin();
    Address api = new Address(LOOPBACK, FreePorts.take(1).getFirst());
    Closeable removal = new EngineResources(engine).removeOnClose(run.id());
    ToxiproxyContainer server = new ToxiproxyContainer(removal, api);
    try {
      GenericContainer<?> container = container(run, image, api);
      Engine.call(
          "start a container of " + image,
          () -> {
            container.start();
            return container;
          });
      server.awaitReady(container);
      return server;
    } catch (IOException | RuntimeException e) {
      TryAll.closeAfter(e, removal);
      throw e;
    }
  }

  /// Builds or pulls an image if it is missing.
  private static synchronized void ensure(ImageBuild images, String image) throws IOException {
    if (!image.equals(IMAGE)) {
      images.ensure(new ImageRecipe.Existing(image));
      return;
    }
    Optional<Path> installed = ExternalCommand.find(PROGRAM);
    Path program = installed.isPresent() ? installed.get().toRealPath() : buildProgram();
    String fingerprint = new Fingerprint().add(program).text();
    if (!images.isCurrent(IMAGE, fingerprint)) {
      images.build(
          IMAGE,
          "FROM scratch\nCOPY server /\nENTRYPOINT [\"/server\"]\n",
          fingerprint,
          Map.of("server", program),
          Map.of());
    }
  }

  /// Builds the server from Shopify's Go module, unless it is in the cache.
  private static Path buildProgram() throws IOException {
    Path program = UserCache.folder().resolve("toxiproxy-" + VERSION).resolve("server");
    if (!Files.exists(program)) {
      if (ExternalCommand.find("go").isEmpty()) {
        throw new ContainersUnavailable(
            "install %s or Go, or name an image with --links toxiproxy:IMAGE".formatted(PROGRAM));
      }
      ProcessBuilder install =
          ExternalCommand.builder(
              List.of(
                  "go",
                  "install",
                  "-trimpath",
                  "github.com/Shopify/toxiproxy/v2/cmd/server@" + VERSION));
      install
          .environment()
          .putAll(Map.of("CGO_ENABLED", "0", "GOBIN", program.resolveSibling("").toString()));
      String _ = new ExternalCommand(install).mergingErrors().timeout(BUILD_TIMEOUT).output();
    }
    return program;
  }

  private static GenericContainer<?> container(ResourceLabels run, String image, Address api) {
    GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(image));
    NewContainer.startWithoutChecks(container, Image.of(image));
    container.withNetworkMode("host");
    container.withCommand("--host=" + api.host(), "--port=" + api.port());

    container.withCreateContainerCmdModifier(
        command -> command.withName(run.name("toxiproxy")).withLabels(run.labels()));
    return container;
  }

  private void awaitReady(GenericContainer<?> container) throws IOException {
    boolean isReady =
        Await.until(TIMEOUT, () -> HTTP.succeeds(api, "/version") || !container.isRunning());
    if (!isReady || !container.isRunning()) {
      throw new IOException(
          "the Toxiproxy container %s. Its last output:%n%s"
              .formatted(
                  isReady ? "exited during startup" : "does not respond at " + api,
                  container.getLogs().strip()));
    }
  }

  /// Returns the address of the server's API.
  public Address api() {
    return api;
  }

  @Override
  public void close() throws IOException {
    removal.close();
  }
}
