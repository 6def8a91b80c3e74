package dev.labrys.nemesis.toxiproxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/// A [Toxiproxy] that serves the HTTP API of Shopify's Toxiproxy.
public final class ToxiproxyServer implements AutoCloseable {
  /// The Toxiproxy version that this server is compatible with.
  public static final String VERSION = "2.12.0";

  private final Toxiproxy toxiproxy;
  private final ApiServer apiServer;

  private ToxiproxyServer(Toxiproxy toxiproxy, ApiServer apiServer) {
    this.toxiproxy = toxiproxy;
    this.apiServer = apiServer;
  }

  /// Starts a server, which is listening when this returns.
  ///
  /// @throws IOException if the port is not available
  public static ToxiproxyServer start(ToxiproxyOptions options) throws IOException {
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getByName(options.host()), options.port());
    Toxiproxy toxiproxy = Toxiproxy.start(options);
    try {
      return new ToxiproxyServer(toxiproxy, ApiServer.open(address, toxiproxy.api()));
    } catch (IOException | RuntimeException e) {
      toxiproxy.close();
      throw e;
    }
  }

  /// Returns the proxies, for use in this process.
  public Toxiproxy toxiproxy() {
    return toxiproxy;
  }

  /// Returns the listening address of the API.
  public InetSocketAddress address() {
    return apiServer.address();
  }

  /// Returns the URL of the API for clients: `http://127.0.0.1:8474`.
  public String url() {
    return "http://" + HostPort.text(address());
  }

  /// Stops the API, then closes all proxies and their connections.
  @Override
  public void close() {
    apiServer.close();
    toxiproxy.close();
  }
}
