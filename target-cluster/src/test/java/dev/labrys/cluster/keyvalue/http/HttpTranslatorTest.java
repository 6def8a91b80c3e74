package dev.labrys.cluster.keyvalue.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.config.YamlReader;
import dev.labrys.cluster.credentials.Credentials;
import dev.labrys.cluster.keyvalue.line.SocketDialer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HttpTranslatorTest {
  private static final String MAPPING =
      """
      headers: {Token: "{password}"}
      get:
        request: GET /kv/{key}?{reads}
        replies: {200: "ok {/value|from-base64}", 404: ok -}
        version: "{header.etag}"
      put: {request: "PUT /kv/{key}", body: '{"value":{value|json}}', replies: {204: ok}}
      create: {request: "POST /kv/{key}", replies: {201: ok true, 409: ok false}}
      cas: {request: "PUT /kv/{key}?if={version}", body: "{value}", replies: {204: ok true, 412: ok false}}
      bank.transfer: {request: "POST /{input/to}", body: "{input}", replies: {'200 id=(\\d+)': "ok {match}"}}
      plain: {request: GET /, replies: {200: "ok {body}"}}
      replies: {5xx no leader: fail not-leader}
      """;

  private final Queue<String> responses = new ArrayDeque<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private Credentials credentials = Credentials.NONE;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          get k | 200 | {"value":"NDI="} | ok 42
          get k | 404 | '' | ok -
          put k 1 | 204 | '' | ok
          put k 1 | 503 | there is no leader | fail not-leader by the rule 5xx no leader
          put k 1 | 503 | timeout | unknown no rule for HTTP 503 timeout
          put k 1 | 307 | '' | 'unknown no rule for HTTP 307 '
          cas k - 1 | 409 | '' | ok false
          bank.transfer k {"to":"a"} | 200 | id=7 | ok 7
          """)
  void firstMatchingRuleDecides(String request, int status, String body, String reply)
      throws IOException {
    respond(status, body);

    assertThat(exchange(request)).isEqualTo(reply);
    assertThat(requests).hasSize(1);
  }

  @Test
  void encodesValuesForTheirPlace() throws IOException {
    respond(204, "");

    exchange("put a/b?c \"x\"");

    assertThat(requests.getFirst())
        .startsWith("PUT /kv/a/b%3Fc HTTP/1.1\r\n")
        .contains("Content-Type: application/json\r\n")
        .doesNotContain("Token")
        .endsWith("{\"value\":\"\\\"x\\\"\"}");
  }

  @Test
  void sendsThePasswordButNeverRepeatsIt() throws IOException {
    credentials =
        new Credentials(Optional.empty(), Optional.of(new Credentials.Login("me", () -> "s3cret")));
    respond(403, "bad token s3cret");

    assertThat(exchange("get k")).isEqualTo("unknown no rule for HTTP 403 bad token ***");
    assertThat(requests.getFirst()).contains("GET /kv/k?strong ", "Token: s3cret\r\n");
  }

  @Test
  void casStartsOverIfOnlyTheVersionHasChanged() throws IOException {
    respond(200, "{\"value\":\"MQ==\"}", "ETag: 5");
    respond(412, "");
    respond(200, "{\"value\":\"MQ==\"}", "ETag: 6");
    respond(204, "");

    assertThat(exchange("cas k 1 2")).isEqualTo("ok true");
    assertThat(requests.getLast()).startsWith("PUT /kv/k?if=6 ");
  }

  @Test
  void casWritesNothingUnlessItHasReadTheExpectedValue() throws IOException {
    respond(200, "{\"value\":\"MQ==\"}", "ETag: 5");
    assertThat(exchange("cas k 9 2")).isEqualTo("ok false");
    respond(500, "timeout");
    assertThat(exchange("cas k 1 2")).startsWith("fail ");

    assertThat(requests).hasSize(2).allMatch(request -> request.startsWith("GET "));
  }

  @Test
  void joinsChunks() throws IOException {
    responses.add(
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nab\r\n1;x\r\nc\r\n0\r\n\r\n");

    assertThat(exchange("plain")).isEqualTo("ok abc");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "-ERR unknown command\r\n",
        "HTTP/1.1 200 OK\r\nContent-Len",
        "HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\nab",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nab\r\n",
        "HTTP/1.0 200 OK\r\n\r\nab"
      })
  void responseThatMayBeCutShortIsUnknown(String response) {
    responses.add(response);

    assertThatThrownBy(() -> exchange("plain")).isExactlyInstanceOf(IOException.class);
    assertThat(requests).hasSize(1);
  }

  @Test
  void missingFieldIsUnknown() {
    respond(200, "{}");

    assertThatThrownBy(() -> exchange("get k"))
        .isExactlyInstanceOf(IOException.class)
        .hasMessage("the field 'http' reads {/value}, which is not in HTTP 200 {}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          GET /kv/{key}; /kv/{key}; line 3: expected a method and a path
          {reads}; {read}; line 3: unknown placeholder {read}
          from-base64; hex; line 4: unknown filter
          404: ok -; missing: ok -; line 4: expected a status
          404: ok -; 404: none; line 4: expected a reply
          {204: ok}; {204: fail}; line 6: 'put' needs a rule that replies 'ok'
          create:; insert:; unknown placeholder {key}
          version: "{header.etag}"; ''; line 8: a 'cas' with {version} requires
          """)
  void rejectsMistakes(String right, String wrong, String message) {
    assertThatThrownBy(() -> parse(MAPPING.replace(right, wrong))).hasMessageContaining(message);
  }

  private static HttpMapping parse(String text) {
    return HttpMapping.parse(YamlReader.read(text), List.of("reads"));
  }

  private void respond(int status, String body, String... headers) {
    responses.add(
        "HTTP/1.1 %d X\r\n%sContent-Length: %d\r\n\r\n%s"
            .formatted(
                status,
                Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining()),
                body.length(),
                body));
  }

  private String exchange(String request) throws IOException {
    ExecutorService thread = Executors.newSingleThreadExecutor();
    try (thread;
        ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Future<?> _ = thread.submit(() -> serve(server));
      long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
      return new HttpTranslator(
              parse(MAPPING), SocketDialer.PLAIN, Map.of("reads", "strong"), credentials)
          .open("n1", new Address("127.0.0.1", server.getLocalPort()), deadline)
          .exchange(request, deadline);
    }
  }

  /// Answers until the server is closed. Each request is small enough to arrive at once.
  private Void serve(ServerSocket server) throws IOException {
    while (true) {
      try (Socket socket = server.accept()) {
        byte[] request = new byte[1 << 12];
        requests.add(
            new String(request, 0, socket.getInputStream().read(request), StandardCharsets.UTF_8));
        socket.getOutputStream().write(responses.remove().getBytes(StandardCharsets.UTF_8));
      }
    }
  }
}
