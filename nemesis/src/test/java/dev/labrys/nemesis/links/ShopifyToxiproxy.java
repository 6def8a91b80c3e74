package dev.labrys.nemesis.links;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.host.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// A process of Shopify's `toxiproxy-server`, which must be on the `PATH`.
public record ShopifyToxiproxy(Process process, Address api) implements AutoCloseable {
  public static ShopifyToxiproxy start() throws IOException {
    Address api = new Address("127.0.0.1", FreePorts.take(1).getFirst());
    Process process =
        new ProcessBuilder("toxiproxy-server", "--host=" + api.host(), "--port=" + api.port())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (!Await.until(Duration.ofMinutes(1), api::isOpen)) {
      process.destroyForcibly();
      throw new IOException("toxiproxy-server did not start");
    }
    return new ShopifyToxiproxy(process, api);
  }

  public String url() {
    return "http://" + api;
  }

  /// Returns all proxies and their toxics, as JSON.
  public String proxies() throws IOException {
    try (InputStream in = URI.create(url() + "/proxies").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
