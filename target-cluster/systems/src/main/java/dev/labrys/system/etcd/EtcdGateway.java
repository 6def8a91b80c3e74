package dev.labrys.system.etcd;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.credentials.Tls;
import dev.labrys.cluster.host.HttpProbe;
import dev.labrys.keyvalue.NotDoneException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// A client for the JSON gateway of one etcd server. It resends a request only if the server
/// rejected its auth token.
final class EtcdGateway implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration TLS_CONNECT_TIMEOUT = Duration.ofSeconds(8);
  private static final int MAX_BYTES = 16 << 20;
  private static final int OK = 200;
  private static final int BAD_REQUEST = 400;
  private static final ObjectReader JSON =
      new ObjectMapper().reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private static final long INVALID_ARGUMENT = 3;
  private static final long PERMISSION_DENIED = 7;
  private static final long FAILED_PRECONDITION = 9;
  private static final long UNIMPLEMENTED = 12;
  private static final long UNAUTHENTICATED = 16;

  /// The gRPC codes that guarantee that a request had no effect. `RESOURCE_EXHAUSTED` is excluded,
  /// because etcd also returns it for requests that were applied. So is an HTTP status without a
  /// code, which may come from a proxy.
  private static final Set<Long> DEFINITE_FAILURES =
      Set.of(INVALID_ARGUMENT, PERMISSION_DENIED, UNIMPLEMENTED, UNAUTHENTICATED);

  private final Address server;
  private final EtcdAccess access;
  private final HttpClient client;

  EtcdGateway(Address server, EtcdAccess access) {
    this.server = server;
    this.access = access;
    client =
        HttpProbe.client(
            access.tls().isPresent() ? TLS_CONNECT_TIMEOUT : CONNECT_TIMEOUT, access.tls());
  }

  /// The HTTP status and the body of a response.
  private record Response(int status, JsonNode json) {
    long code() {
      return json.path("code").asLong();
    }

    String error() {
      return json.path("error").asText(json.path("message").asText("status " + status));
    }
  }

  /// Sends a request and returns the response.
  ///
  /// @throws NotDoneException if the request definitely did not and will not take effect
  /// @throws IOException if the outcome is unknown
  JsonNode send(String path, JsonNode json, Duration timeout) throws IOException {
    Response response = exchange(path, json, timeout);
    if (response.status() == OK && !response.json().at("/header/revision").asText().isEmpty()) {
      return response.json();
    }
    throw DEFINITE_FAILURES.contains(response.code())
        ? new NotDoneException(response.error())
        : new IOException(response.error());
  }

  /// Sends a request whose response is empty.
  ///
  /// @param description what the request does, for the error message
  JsonNode administer(String description, String path, JsonNode json, Duration timeout)
      throws IOException {
    try {
      Response response = exchange(path, json, timeout);
      if (response.status() != OK) {
        throw new IOException(response.error());
      }
      return response.json();
    } catch (IOException e) {
      throw new IOException("cannot %s: %s".formatted(description, e.getMessage()), e);
    }
  }

  /// Checks the right to read and write all keys with `prefix`. etcd authorizes both branches of a
  /// transaction, so one whose condition cannot hold does this without changing anything.
  void checkAccess(String prefix, Duration timeout) throws IOException {
    ObjectNode transaction = Requests.object();
    ObjectNode never = Requests.prefix(prefix).put("target", "VERSION").put("result", "LESS");
    transaction.putArray("compare").add(never.put("version", "0"));
    transaction
        .putArray("success")
        .addObject()
        .set("request_delete_range", Requests.prefix(prefix));
    Response response;
    try {
      response = exchange("/v3/kv/txn", transaction, timeout);
    } catch (IOException e) {
      boolean isConnectionProblem = e.getCause() instanceof ExecutionException;
      throw isConnectionProblem ? new IOException(diagnose(String.valueOf(e.getMessage())), e) : e;
    }
    boolean isRejected = Set.of(PERMISSION_DENIED, INVALID_ARGUMENT).contains(response.code());
    if (isRejected && access.credentials().login().isEmpty()) {
      throw new IOException("etcd requires a login: add 'user' and 'password-file'");
    }
    if (response.code() == PERMISSION_DENIED) {
      throw new IOException(
          "the user may not read and write all keys under %s: grant it a role with these rights"
              .formatted(prefix));
    }
    if (response.status() != OK) {
      throw new IOException(explain(response));
    }
  }

  private String diagnose(String fallback) {
    return Tls.diagnose(access.credentials().tls(), server.host(), server.port()).orElse(fallback);
  }

  private String explain(Response response) {
    if (response.status() != BAD_REQUEST || response.code() != 0) {
      return response.error();
    }
    return access.credentials().tls().flatMap(Tls::cert).isPresent()
        ? "with authentication enabled, etcd's JSON gateway rejects client certificates that have"
            + " a common name: use one without a CN, and a user with a password"
        : diagnose(response.error());
  }

  private Response exchange(String path, JsonNode json, Duration timeout) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    Optional<String> token = token(deadline);
    Response response = post(path, json, token, deadline);
    // Tokens expire, and become invalid when a server restarts or permissions change.
    if (token.isPresent() && Set.of(UNAUTHENTICATED, INVALID_ARGUMENT).contains(response.code())) {
      access.tokens().remove(server, token.get());
      return post(path, json, token(deadline), deadline);
    }
    return response;
  }

  /// Returns an auth token, or empty if there is no user.
  ///
  /// @throws NotDoneException if authentication fails, because the request is then never sent
  private Optional<String> token(long deadline) throws NotDoneException {
    Optional<String> known = Optional.ofNullable(access.tokens().get(server));
    if (known.isPresent() || access.credentials().login().isEmpty()) {
      return known;
    }
    Credentials.Login login = access.credentials().login().get();
    JsonNode json =
        Requests.object().put("name", login.user()).put("password", login.password().get());
    Response response;
    try {
      response = post("/v3/auth/authenticate", json, Optional.empty(), deadline);
    } catch (IOException e) {
      throw notDone("cannot log in: " + e.getMessage(), e.getCause());
    }
    String token = response.json().path("token").asText();
    if (response.code() == INVALID_ARGUMENT) {
      throw new NotDoneException("wrong password, or no user named " + login.user());
    }
    if (response.code() == FAILED_PRECONDITION) {
      throw new NotDoneException("authentication is not enabled in etcd: remove 'user'");
    }
    if (token.isEmpty()) {
      throw new NotDoneException("cannot log in: " + explain(response));
    }
    access.tokens().put(server, token);
    return Optional.of(token);
  }

  private static NotDoneException notDone(String reason, @Nullable Throwable cause) {
    NotDoneException failure = new NotDoneException(reason);
    failure.initCause(cause);
    return failure;
  }

  private Response post(String path, JsonNode json, Optional<String> token, long deadline)
      throws IOException {
    HttpRequest.Builder request = request(path, json);
    token.ifPresent(text -> request.header("Authorization", text));
    HttpResponse<byte[]> response =
        await(
            client.sendAsync(
                request.build(),
                HttpResponse.BodyHandlers.limiting(
                    HttpResponse.BodyHandlers.ofByteArray(), MAX_BYTES)),
            Duration.ofNanos(deadline - System.nanoTime()));
    return new Response(response.statusCode(), parse(response.body()));
  }

  /// Watches a key prefix until an event with revision `last` arrives.
  ///
  /// @param first the start revision
  /// @param last a revision at which one of the watched keys changed
  /// @return the changes up to `last`, in the order in which etcd delivered them
  /// @throws CompactedException if some of them have been compacted
  List<Change> watch(String prefix, long first, long last, Duration timeout) throws IOException {
    ChangeStream changes = new ChangeStream(last);
    ObjectNode json =
        Requests.object()
            .set(
                "create_request",
                Requests.prefix(prefix).put("start_revision", Long.toString(first)));
    CompletableFuture<HttpResponse<Void>> response =
        client.sendAsync(
            request("/v3/watch", json).build(),
            HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.fromLineSubscriber(changes), MAX_BYTES));
    CompletableFuture<HttpResponse<Void>> _ =
        response.whenComplete((_, failure) -> changes.end(failure));
    try {
      return await(changes.result(), timeout);
    } finally {
      response.cancel(true);
    }
  }

  private HttpRequest.Builder request(String path, JsonNode json) {
    String scheme = access.credentials().tls().isPresent() ? "https://" : "http://";
    return HttpRequest.newBuilder(URI.create(scheme + server + path))
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(json.toString()));
  }

  /// Waits for the complete response. An HTTP request timeout would not cover the body.
  private static <T> T await(CompletableFuture<T> response, Duration timeout) throws IOException {
    try {
      return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new IOException("timed-out", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof CompactedException compacted) {
        throw compacted;
      }
      throw wasNeverSent(e.getCause())
          ? new NotDoneException("not-connected")
          : new IOException("connection-lost", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      response.cancel(true);
    }
  }

  /// Parses a response body. Returns the missing node if it is not valid JSON.
  static JsonNode parse(byte[] body) {
    try {
      return JSON.readTree(body);
    } catch (IOException _) {
      return MissingNode.getInstance();
    }
  }

  /// Decodes a key or value. Returns empty if it is absent or not valid Base64.
  static Optional<String> decode(JsonNode field) {
    try {
      return Optional.ofNullable(field.binaryValue())
          .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static boolean wasNeverSent(@Nullable Throwable cause) {
    return cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException;
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
