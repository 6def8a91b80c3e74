package dev.labrys.cluster.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Network;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/// Prevents Testcontainers from pulling its helper images on startup: Ryuk, which removes
/// leftovers, and an image that detects the Docker host address.
///
/// Labrys needs neither, and an engine without registry access would retry for minutes.
final class TestcontainersPullBlocker {
  static final String RYUK_DISABLED = "TESTCONTAINERS_RYUK_DISABLED";
  static final String HOST_OVERRIDE = "TESTCONTAINERS_HOST_OVERRIDE";

  /// The Ryuk image of this version of Testcontainers.
  static final String RYUK = "testcontainers/ryuk:0.14.0";

  private TestcontainersPullBlocker() {}

  /// Checks the configuration of Testcontainers.
  ///
  /// @throws ContainersUnavailable if an image would be downloaded; the message says how to prevent
  ///   that
  static void requireNone(URI host, Map<String, String> environment) throws ContainersUnavailable {
    boolean usesRyuk = !Boolean.parseBoolean(environment.get(RYUK_DISABLED));
    boolean detectsHost =
        Engine.isUnixSocket(host)
            && Files.exists(Path.of("/.dockerenv"))
            && environment.getOrDefault(HOST_OVERRIDE, "").isBlank();
    if (!usesRyuk && !detectsHost) {
      return;
    }
    if ("https".equals(host.getScheme())
        || ("tcp".equals(host.getScheme()) && environment.containsKey("DOCKER_TLS_VERIFY"))) {
      throw new ContainersUnavailable(
          ("Testcontainers may download its cleanup image, which can't be checked over TLS:"
                  + " set %s=true (Labrys does its own cleanup)")
              .formatted(RYUK_DISABLED));
    }
    TransportConfig transport = TransportConfig.builder().dockerHost(host).build();
    try (DockerClient client = DockerClientProviderStrategy.getClientForConfig(transport)) {
      if (usesRyuk) {
        rejectRyukPull(client);
      }
      if (detectsHost) {
        rejectHostDetectionPull(client);
      }
    } catch (ContainersUnavailable e) {
      throw e;
    } catch (IOException e) {
      throw new ContainersUnavailable(
          "the Docker engine at %s can't be used: %s".formatted(host, Engine.explain(e)));
    }
  }

  private static void rejectRyukPull(DockerClient client) throws IOException {
    String image =
        ImageNameSubstitutor.instance().apply(DockerImageName.parse(RYUK)).asCanonicalNameString();
    if (!Engine.hasImage(client, image)) {
      throw new ContainersUnavailable(
          ("Testcontainers would download %s, which you did not request:"
                  + " set %s=true (Labrys does its own cleanup), or run `docker pull %s`")
              .formatted(image, RYUK_DISABLED, image));
    }
  }

  private static void rejectHostDetectionPull(DockerClient client) throws IOException {
    Network bridge =
        Engine.call("inspect the bridge", client.inspectNetworkCmd().withNetworkId("bridge")::exec);
    if (bridge.getIpam().getConfig().stream().allMatch(config -> config.getGateway() == null)) {
      throw new ContainersUnavailable(
          ("inside a container, Testcontainers would download an image to detect the Docker"
                  + " host: set %s to the host at which published ports are reachable, such as"
                  + " 127.0.0.1")
              .formatted(HOST_OVERRIDE));
    }
  }
}
