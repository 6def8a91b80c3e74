package dev.labrys.nemesis.links;

import dev.labrys.nemesis.toxiproxy.Toxiproxy.Response;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/// The Toxiproxy that hosts the proxies, either embedded or external.
sealed interface ProxyServer permits EmbeddedServer, ExternalServer {
  /// Creates an enabled proxy.
  ///
  /// @throws RejectedException if the server rejects it, typically because the port is in use
  void create(LinkProxy.Config proxy) throws IOException;

  /// Deletes a proxy if it exists.
  void delete(String proxy) throws IOException;

  /// Returns the streams of a proxy that have carried data, or empty if the server can't report
  /// them.
  Optional<Set<String>> usedStreams(String proxy) throws IOException;

  /// Checks the status of a response.
  static void expect(int status, Response response) throws RejectedException {
    if (response.status() != status) {
      throw new RejectedException(response);
    }
  }

  /// Thrown when the server responds with an error.
  final class RejectedException extends IOException {
    private static final long serialVersionUID = 1;

    RejectedException(String response) {
      super("unexpected Toxiproxy response: " + response);
    }

    RejectedException(Response response) {
      this("[%d] %s".formatted(response.status(), response.body().strip()));
    }
  }
}
