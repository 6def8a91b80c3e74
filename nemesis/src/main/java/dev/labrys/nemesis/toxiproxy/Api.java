package dev.labrys.nemesis.toxiproxy;

import dev.labrys.nemesis.toxiproxy.internal.ApiException;
import dev.labrys.nemesis.toxiproxy.internal.Json;
import dev.labrys.nemesis.toxiproxy.toxic.Toxic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Implements the Toxiproxy HTTP API.
final class Api {
  private static final String NOT_FOUND = "404 page not found\n";
  private static final String REQUEST_ID = "X-Toxiproxy-Request-Id";

  private final Proxies proxies;
  private final Optional<Metrics> metrics;
  private final String requestPrefix;
  private final AtomicLong requests = new AtomicLong();

  /// @param metrics empty if metrics are disabled
  /// @param start distinguishes this server's request IDs from those of other servers
  Api(Proxies proxies, Optional<Metrics> metrics, long start) {
    this.proxies = proxies;
    this.metrics = metrics;
    this.requestPrefix = Long.toHexString(start);
  }

  /// Handles a request.
  ///
  /// @param path the decoded path
  ApiResponse handle(String method, String path, String body) {
    Optional<Route> route = Route.of(path);
    if (route.isEmpty()) {
      return ApiResponse.text(404, NOT_FOUND);
    }
    if (!route.get().resource().allows(method)) {
      return ApiResponse.empty(405);
    }
    String id = requestPrefix + "-" + requests.incrementAndGet();
    try {
      synchronized (proxies) {
        return dispatch(method, route.get(), body).with(REQUEST_ID, id);
      }
    } catch (ApiException e) {
      return ApiResponse.error(e).with(REQUEST_ID, id);
    } catch (IOException e) {
      return ApiResponse.error(failure(e)).with(REQUEST_ID, id);
    }
  }

  private ApiResponse dispatch(String method, Route route, String body)
      throws ApiException, IOException {
    boolean isGet = method.equals("GET");
    boolean isDelete = method.equals("DELETE");
    return switch (route.resource()) {
      case VERSION -> version();
      case METRICS ->
          metrics
              .map(enabled -> ApiResponse.text(200, enabled.text()))
              .orElse(ApiResponse.text(404, NOT_FOUND));
      case RESET -> reset();
      case POPULATE -> populate(body);
      case PROXIES ->
          isGet ? ApiResponse.json(200, ResponseJson.proxies(proxies.all())) : create(body);
      case PROXY -> {
        Proxy proxy = proxies.proxy(route.proxy());
        yield isGet
            ? ApiResponse.json(200, ResponseJson.proxy(proxy))
            : isDelete ? delete(proxy) : update(proxy, body);
      }
      case TOXICS -> {
        Proxy proxy = proxies.proxy(route.proxy());
        yield isGet
            ? ApiResponse.json(200, ResponseJson.toxics(proxy.toxics()))
            : addToxic(proxy, body);
      }
      case TOXIC -> {
        Proxy proxy = proxies.proxy(route.proxy());
        Toxic toxic =
            proxy.toxic(route.toxic()).orElseThrow(() -> new ApiException(404, "toxic not found"));
        yield isGet
            ? ApiResponse.json(200, ResponseJson.toxic(toxic))
            : isDelete ? removeToxic(proxy, toxic) : updateToxic(proxy, toxic, body);
      }
    };
  }

  private static ApiException failure(IOException cause) {
    return new ApiException(500, String.valueOf(cause.getMessage()));
  }

  private static ApiResponse version() {
    return ApiResponse.json(200, "{\"version\": \"%s\"}\n".formatted(ToxiproxyServer.VERSION))
        .with("Content-Type", "application/json;charset=utf-8");
  }

  private ApiResponse create(String body) throws ApiException, IOException {
    Proxy.Config config = config(Json.parseObject(body), "");
    return ApiResponse.json(201, ResponseJson.proxy(proxies.create(config)));
  }

  /// @param location identifies the list element in error messages; empty for a single proxy
  private static Proxy.Config config(Json fields, String location) throws ApiException {
    String name = fields.text("name").orElse("");
    String listen = fields.text("listen").orElse("");
    String upstream = fields.text("upstream").orElse("");
    boolean isEnabled = fields.bool("enabled").orElse(true);
    if (name.isEmpty()) {
      throw ApiException.missing("name" + location);
    }
    if (upstream.isEmpty()) {
      throw ApiException.missing("upstream" + location);
    }
    return new Proxy.Config(name, listen, upstream, isEnabled);
  }

  private ApiResponse populate(String body) {
    List<Proxy> created = new ArrayList<>();
    try {
      List<Proxy.Config> all = new ArrayList<>();
      for (Json fields : Json.parseObjects(body)) {
        all.add(config(fields, " at proxy " + (all.size() + 1)));
      }
      proxies.populate(all, created);
      return ApiResponse.json(201, ResponseJson.populated(created));
    } catch (ApiException e) {
      return ApiResponse.json(e.status(), ResponseJson.populated(created, e));
    } catch (IOException e) {
      return ApiResponse.json(500, ResponseJson.populated(created, failure(e)));
    }
  }

  private ApiResponse update(Proxy proxy, String body) throws ApiException, IOException {
    Json fields = Json.parseObject(body);
    proxies.update(
        proxy,
        new Proxies.Change(fields.text("listen"), fields.text("upstream"), fields.bool("enabled")));
    return ApiResponse.json(200, ResponseJson.proxy(proxy));
  }

  private ApiResponse delete(Proxy proxy) throws IOException {
    proxies.delete(proxy);
    return ApiResponse.empty(204);
  }

  private ApiResponse reset() throws IOException {
    proxies.reset();
    return ApiResponse.empty(204);
  }

  private ApiResponse addToxic(Proxy proxy, String body) throws ApiException, IOException {
    Toxic toxic = ToxicRequest.parseCreate(Json.parseObject(body), proxy);
    proxies.add(proxy, toxic);
    return ApiResponse.json(200, ResponseJson.toxic(toxic));
  }

  private ApiResponse updateToxic(Proxy proxy, Toxic toxic, String body)
      throws ApiException, IOException {
    Toxic updated = ToxicRequest.parseUpdate(Json.parseObject(body), toxic);
    proxy.update(updated);
    return ApiResponse.json(200, ResponseJson.toxic(updated));
  }

  private ApiResponse removeToxic(Proxy proxy, Toxic toxic) throws IOException {
    proxy.remove(toxic);
    return ApiResponse.empty(204);
  }
}
