package dev.labrys.cluster.keyvalue.http;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.keyvalue.MalformedReplyException;
import dev.labrys.cluster.keyvalue.NotDoneException;
import dev.labrys.cluster.keyvalue.line.Dialer;
import dev.labrys.cluster.keyvalue.line.LineConnection;
import dev.labrys.cluster.time.Ticker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/// Answers the requests of the line protocol by sending HTTP requests, as a gateway would. Each has
/// its own connection, and is never repeated or redirected.
public final class HttpTranslator implements Dialer {
  private static final String NO_VALUE = "-";
  private static final String MISMATCH = "ok false";

  private final HttpMapping mapping;
  private final Dialer dialer;
  private final Map<String, String> settings;
  private final Credentials credentials;
  private final AtomicLong requests = new AtomicLong();
  private final Set<HttpMapping.Rule> matched = ConcurrentHashMap.newKeySet();

  /// Creates a translator that connects through `dialer`.
  ///
  /// @param settings the values of the system's settings
  public HttpTranslator(
      HttpMapping mapping, Dialer dialer, Map<String, String> settings, Credentials credentials) {
    this.mapping = mapping;
    this.dialer = dialer;
    this.settings = Map.copyOf(settings);
    this.credentials = credentials;
  }

  @Override
  public Wire open(String server, Address address, long deadline) {
    return new Wire() {
      @Override
      public String exchange(String request, long replyDeadline) throws IOException {
        return answer(address, request, replyDeadline);
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public byte[] fetch(Address address, byte[] request, Predicate<byte[]> isComplete, long deadline)
      throws IOException {
    return dialer.fetch(address, request, isComplete, deadline);
  }

  @Override
  public Ticker ticker() {
    return dialer.ticker();
  }

  /// Returns the conditions of the rules that reply `fail`, and that no response has matched.
  public List<String> unusedFailureRules() {
    return mapping
        .rules()
        .filter(rule -> rule.reply().text().startsWith("fail") && !matched.contains(rule))
        .map(HttpMapping.Rule::condition)
        .distinct()
        .toList();
  }

  /// Gets a path, with the headers that all requests have.
  public HttpResponse get(Address address, String path, long deadline) throws IOException {
    return send(address, "GET " + path, mapping.headers(), "", Map.of(), deadline);
  }

  private String answer(Address address, String line, long deadline) throws IOException {
    String name = line.split(" ", 2)[0];
    List<String> parameters = HttpMapping.parameters(name);
    String[] words = line.split(" ", name.equals(HttpMapping.CAS) ? 4 : 3);
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < parameters.size(); i++) {
      values.put(parameters.get(i), i + 1 < words.length ? words[i + 1] : "");
    }
    values.put(HttpMapping.UNIQUE, Long.toString(requests.incrementAndGet()));
    Optional<HttpMapping.Call> creation =
        NO_VALUE.equals(values.get("old")) ? mapping.call(HttpMapping.CREATE) : Optional.empty();
    Optional<HttpMapping.Call> call = creation.or(() -> mapping.call(name));
    if (call.isEmpty()) {
      return "fail unsupported: the field 'http' has no entry '%s'".formatted(name);
    }
    return name.equals(HttpMapping.CAS) && creation.isEmpty() && mapping.comparesVersions()
        ? swapByVersion(address, call.get(), values, deadline)
        : perform(address, call.get(), values, deadline).reply();
  }

  /// Compares the value here, and writes only if the version is still the one that was read. If it
  /// is not, the key may yet have the expected value, so this starts over.
  private String swapByVersion(
      Address address, HttpMapping.Call cas, Map<String, String> values, long deadline)
      throws IOException {
    HttpMapping.Call get = mapping.call(HttpMapping.GET).orElseThrow();
    while (true) {
      try {
        Exchange read = perform(address, get, values, deadline);
        if (!read.reply().startsWith("ok")) {
          return read.reply().replaceFirst("^unknown", "fail");
        }
        if (!read.reply().equals("ok " + values.get("old"))) {
          return MISMATCH;
        }
        values.put(HttpMapping.VERSION, get.version().orElseThrow().fill(read.values()));
      } catch (NotDoneException | MalformedReplyException e) {
        throw e;
      } catch (IOException e) {
        return "fail the read before the write: " + e.getMessage();
      }
      String reply = perform(address, cas, values, deadline).reply();
      if (!reply.equals(MISMATCH)) {
        return reply;
      }
    }
  }

  /// A reply, and the placeholders from which it was made.
  private record Exchange(String reply, HttpText.Values values) {}

  private Exchange perform(
      Address address, HttpMapping.Call call, Map<String, String> own, long deadline)
      throws IOException {
    HttpText.Values values = requestValues(own);
    Map<String, HttpText> headers = new LinkedHashMap<>(mapping.headers());
    headers.putAll(call.headers());
    String body = call.body().isPresent() ? call.body().get().fill(values) : "";
    HttpResponse response =
        send(address, call.request().fillTarget(values), headers, body, own, deadline);
    for (HttpMapping.Rule rule : call.rules()) {
      if (rule.status().matcher(Integer.toString(response.status())).matches()) {
        Optional<String> match =
            rule.body().isEmpty() ? Optional.of("") : find(rule.body().get(), response.wholeBody());
        if (match.isPresent()) {
          matched.add(rule);
          HttpText.Values all = responseValues(response, match.get(), values);
          String reply = rule.reply().fill(all).replace('\n', ' ').strip();
          return new Exchange(
              reply.startsWith("ok")
                  ? reply
                  : credentials.redact(reply) + " by the rule " + rule.condition(),
              all);
        }
      }
    }
    return new Exchange("unknown no rule for " + describe(response), values);
  }

  /// Returns the first group of a match, or all of it if it has none.
  private static Optional<String> find(Pattern pattern, String text) {
    return pattern
        .matcher(text)
        .results()
        .findFirst()
        .map(match -> Objects.requireNonNullElse(match.group(Math.min(1, match.groupCount())), ""));
  }

  private String describe(HttpResponse response) {
    return "HTTP %d %s"
        .formatted(response.status(), LineConnection.truncate(credentials.redact(response.body())));
  }

  private HttpResponse send(
      Address address,
      String requestLine,
      Map<String, HttpText> headers,
      String body,
      Map<String, String> own,
      long deadline)
      throws IOException {
    Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    fields.put("Host", address.toString());
    fields.put("Connection", "close");
    fields.put("Content-Length", Integer.toString(body.getBytes(StandardCharsets.UTF_8).length));
    if (!body.isEmpty()) {
      fields.put(
          "Content-Type", HttpText.json(body).isContainer() ? "application/json" : "text/plain");
    }
    for (Map.Entry<String, HttpText> header : headers.entrySet()) {
      if (credentials.login().isPresent()
          || HttpMapping.LOGIN.stream().noneMatch(header.getValue()::has)) {
        fields.put(header.getKey(), header.getValue().fill(requestValues(own)));
      }
    }
    StringBuilder request = new StringBuilder(requestLine + " HTTP/1.1\r\n");
    fields.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
    byte[] received =
        dialer.fetch(
            address,
            (request + "\r\n" + body).getBytes(StandardCharsets.UTF_8),
            HttpResponse::isComplete,
            deadline);
    return HttpResponse.parse(received)
        .orElseThrow(() ->
            new IOException(
                received.length == 0
                    ? "connection-lost"
                    : "the response is incomplete, or not HTTP"));
  }

  private HttpText.Values requestValues(Map<String, String> own) {
    return name -> {
      if (name.startsWith("input/") || name.equals("input")) {
        JsonNode input = HttpText.json(own.getOrDefault("input", ""));
        return require(input.at(name.substring("input".length())), "the input has no " + name);
      }
      Optional<String> login =
          !HttpMapping.LOGIN.contains(name)
              ? Optional.empty()
              : credentials
                  .login()
                  .map(user ->
                      switch (name) {
                        case "user" -> user.user();
                        case "password" -> user.password().get();
                        default ->
                            "Basic "
                                + Base64.getEncoder()
                                    .encodeToString(
                                        (user.user() + ":" + user.password().get())
                                            .getBytes(StandardCharsets.UTF_8));
                      });
      return StringNode.valueOf(
          login.orElse(own.getOrDefault(name, settings.getOrDefault(name, ""))));
    };
  }

  private HttpText.Values responseValues(
      HttpResponse response, String match, HttpText.Values others) {
    return name -> {
      String missing =
          "the field 'http' reads {%s}, which is not in %s".formatted(name, describe(response));
      if (name.startsWith("/")) {
        return require(HttpText.json(response.wholeBody()).at(name), missing);
      }
      if (name.startsWith("header.")) {
        String header = name.substring("header.".length()).toLowerCase(Locale.ROOT);
        return StringNode.valueOf(
            Optional.ofNullable(response.headers().get(header))
                .orElseThrow(() -> new IOException(missing)));
      }
      return switch (name) {
        case "body" -> StringNode.valueOf(response.wholeBody());
        case "match" -> StringNode.valueOf(match);
        default -> others.get(name);
      };
    };
  }

  private static JsonNode require(JsonNode value, String problem) throws IOException {
    if (value.isMissingNode()) {
      throw new IOException(problem);
    }
    return value;
  }
}
