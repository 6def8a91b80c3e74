package dev.labrys.nemesis.links;

import static java.net.HttpURLConnection.HTTP_CREATED;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_NO_CONTENT;

import dev.labrys.nemesis.toxiproxy.Toxiproxy;
import dev.labrys.nemesis.toxiproxy.Toxiproxy.Response;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A Toxiproxy in this process, called directly rather than over HTTP.
record EmbeddedServer(Toxiproxy toxiproxy) implements ProxyServer {
  @Override
  public void create(LinkProxy.Config proxy) throws IOException {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("name", proxy.name())
            .put("listen", proxy.listen())
            .put("upstream", proxy.upstream());
    ProxyServer.expect(HTTP_CREATED, request("POST", "/proxies", json.toString()));
  }

  @Override
  public void delete(String proxy) throws IOException {
    Response response = request("DELETE", "/proxies/" + proxy, "");
    if (response.status() != HTTP_NOT_FOUND) {
      ProxyServer.expect(HTTP_NO_CONTENT, response);
    }
  }

  @Override
  public Optional<Set<String>> usedStreams(String proxy) throws IOException {
    return Optional.of(toxiproxy.usedStreams(proxy));
  }

  /// Sends a request of the API, which also has the toxics that only this server knows.
  Response request(String method, String path, String json) {
    return toxiproxy.request(method, path, json);
  }
}
