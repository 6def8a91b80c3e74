package dev.labrys.nemesis.toxiproxy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.labrys.nemesis.toxiproxy.internal.ApiException;
import dev.labrys.nemesis.toxiproxy.internal.Limits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Serves the API over HTTP, with one thread per request.
final class ApiServer implements AutoCloseable {
  private static final int BACKLOG = 128;

  private final HttpServer server;
  private final Api api;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("toxiproxy-api-", 1).factory());

  private ApiServer(HttpServer server, Api api) {
    this.server = server;
    this.api = api;
  }

  static ApiServer open(InetSocketAddress address, Api api) throws IOException {
    ApiServer apiServer = new ApiServer(HttpServer.create(address, BACKLOG), api);
    apiServer.server.createContext("/", apiServer::serve);
    apiServer.server.setExecutor(apiServer.threads);
    apiServer.server.start();
    return apiServer;
  }

  InetSocketAddress address() {
    return server.getAddress();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      ApiResponse response = handle(exchange);
      response.headers().forEach(exchange.getResponseHeaders()::set);
      byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
      boolean hasBody = body.length > 0 && !exchange.getRequestMethod().equals("HEAD");
      exchange.sendResponseHeaders(response.status(), hasBody ? body.length : -1);
      if (hasBody) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  private ApiResponse handle(HttpExchange exchange) throws IOException {
    // Reject browsers, so that a web page can't control the proxies.
    Headers headers = exchange.getRequestHeaders();
    if (String.valueOf(headers.getFirst("User-Agent")).startsWith("Mozilla/")) {
      return ApiResponse.text(403, "User agent not allowed\n");
    }
    if (headers.containsKey("Origin")) {
      return ApiResponse.text(403, "Origin not allowed\n");
    }
    byte[] body = exchange.getRequestBody().readNBytes(Limits.BODY + 1);
    if (body.length > Limits.BODY) {
      return ApiResponse.error(
          new ApiException(413, "request body exceeds %d bytes".formatted(Limits.BODY)));
    }
    return api.handle(
        exchange.getRequestMethod(),
        String.valueOf(exchange.getRequestURI().getPath()),
        new String(body, StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    server.stop(0);
    threads.close();
  }
}
