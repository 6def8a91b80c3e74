package dev.labrys.nemesis.links;

import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_NO_CONTENT;
import static java.net.HttpURLConnection.HTTP_OK;

import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.Links;
import dev.labrys.nemesis.links.LinkProxy.Config;
import dev.labrys.nemesis.links.LinkProxy.Stream;
import dev.labrys.nemesis.links.ProxyServer.RejectedException;
import dev.labrys.nemesis.toxiproxy.Toxiproxy.Response;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/// Toxics on the Labrys Toxiproxy, added and removed as needed: one for each impaired direction.
final class DynamicToxics implements Toxics {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String HOLD = "hold";
  private static final String MESSAGES = "messages";

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final EmbeddedServer server;
  private final Config config;
  private final String framing;

  /// The applied state of each direction. A direction is absent while its state is unknown.
  private final Map<Stream, Optional<LinkState>> applied = new EnumMap<>(Stream.class);

  /// Creates the toxic state of a new proxy.
  ///
  /// @param framing the framing of the proxied messages, if known
  DynamicToxics(EmbeddedServer server, Config config, String framing) {
    this.server = server;
    this.config = config;
    this.framing = framing;
    for (Stream stream : Stream.values()) {
      applied.put(stream, Optional.empty());
    }
  }

  @Override
  public void set(Map<Stream, Optional<LinkState>> desired) throws IOException {
    for (Stream stream : Stream.values()) {
      set(stream, desired.getOrDefault(stream, Optional.empty()));
    }
  }

  private void set(Stream stream, Optional<LinkState> desired) throws IOException {
    Optional<LinkState> before = applied.remove(stream);
    if (before == null) {
      clear(stream);
      before = Optional.empty();
    }
    if (!before.equals(desired)) {
      // Add before removing, so that no data passes unimpaired in between.
      if (desired.isPresent()) {
        add(stream, desired.get());
      }
      if (before.isPresent()) {
        remove(toxic(before.get(), stream));
      }
    }
    applied.put(stream, desired);
  }

  /// Checks that the server can split a stream into messages of the given framing.
  static void requireFraming(EmbeddedServer server, Config probe, String framing)
      throws IOException {
    Response response =
        probe(server, probe, MESSAGES, JSON.createObjectNode().put("framing", framing));
    ProxyServer.expect(HTTP_OK, response);
  }

  /// Adds a toxic to a temporary proxy, and returns the response.
  private static Response probe(
      EmbeddedServer server, Config probe, String type, ObjectNode attributes) throws IOException {
    server.create(probe);
    try {
      return new DynamicToxics(server, probe, "").post("probe", type, Stream.UPSTREAM, attributes);
    } finally {
      server.delete(probe.name());
    }
  }

  private void clear(Stream stream) throws IOException {
    Response response = server.request("GET", path(), "");
    if (exists(response)) {
      for (JsonNode toxic : parse(response)) {
        String name = toxic.path("name").asString();
        if (name.endsWith("-" + stream.apiName())) {
          remove(name);
        }
      }
    }
  }

  private void remove(String toxic) throws IOException {
    exists(server.request("DELETE", path() + "/" + toxic, ""));
  }

  private void add(Stream stream, LinkState state) throws IOException {
    ObjectNode attributes = JSON.createObjectNode();
    String type =
        switch (state) {
          case LinkState.Blocked _ -> HOLD;
          case LinkState.Delayed(long delay, long jitter) -> {
            attributes.put("latency", Toxics.millis(delay)).put("jitter", Toxics.millis(jitter));
            yield "latency";
          }
          case LinkState.Unreliable(LinkState.Chances chances, long min, long max) -> {
            attributes
                .put("framing", framing)
                .put("drop", chances.drop())
                .put("duplicate", chances.duplicate())
                .put("reorder", chances.reorder())
                .put("delay", min / NANOS_PER_MILLI)
                .put("delay_max", Toxics.millis(max));
            yield MESSAGES;
          }
          case LinkState.Lossy _ -> throw new UnsupportedOperationException(Links.NO_PACKETS);
        };
    String toxic = toxic(state, stream);
    Response response = post(toxic, type, stream, attributes);
    if (!exists(response)) {
      // Another client deleted the proxy, but nodes still connect to its address.
      server.create(config);
      response = post(toxic, type, stream, attributes);
    }
    ProxyServer.expect(HTTP_OK, response);
  }

  private Response post(String toxic, String type, Stream stream, ObjectNode attributes)
      throws IOException {
    ObjectNode json =
        JSON.createObjectNode()
            .put("name", toxic)
            .put("type", type)
            .put("stream", stream.apiName())
            .put("toxicity", 1);
    json.set("attributes", attributes);
    return server.request("POST", path(), json.toString());
  }

  private String path() {
    return "/proxies/" + config.name() + "/toxics";
  }

  /// Returns true if a request succeeded, and false if the proxy or toxic was not found.
  ///
  /// @throws RejectedException for any other response
  private static boolean exists(Response response) throws RejectedException {
    return switch (response.status()) {
      case HTTP_OK, HTTP_NO_CONTENT -> true;
      case HTTP_NOT_FOUND -> false;
      default -> throw new RejectedException(response);
    };
  }

  /// Returns the name of a toxic. Different states get different names, so that the new toxic can
  /// be added before the old one is removed.
  private static String toxic(LinkState linkState, Stream stream) {
    String prefix =
        switch (linkState) {
          case LinkState.Blocked _ -> "held";
          case LinkState.Delayed(long delay, long jitter) -> "late-%d-%d".formatted(delay, jitter);
          case LinkState.Unreliable(LinkState.Chances chances, long min, long max) ->
              "unreliable-%d-%d-%d-%d-%d"
                  .formatted(chances.drop(), chances.duplicate(), chances.reorder(), min, max);
          case LinkState.Lossy _ -> throw new UnsupportedOperationException(Links.NO_PACKETS);
        };
    return prefix + "-" + stream.apiName();
  }

  private static JsonNode parse(Response response) throws IOException {
    try {
      return JSON.readTree(response.body());
    } catch (JacksonException e) {
      throw new IOException("Toxiproxy did not answer with JSON: " + e.getOriginalMessage(), e);
    }
  }
}
