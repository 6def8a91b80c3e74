package dev.labrys.harness.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.harness.cli.Labrys;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

final class ToxiproxyCommandTest {
  private static final Path HERE = Path.of("");
  private static final long TIMEOUT_SECONDS = 60;

  @Test
  void printsAddressAndStopsOnInterrupt() throws Exception {
    Lines out = new Lines();
    Terminal terminal = CommandLineResult.terminal(HERE, "", out, new ByteArrayOutputStream());
    CompletableFuture<Integer> exitCode =
        CompletableFuture.supplyAsync(() -> Labrys.run(terminal, "toxiproxy", "--port", "0"));
    URI version = URI.create(out.first().replaceFirst(".* listening on ", "") + "/version");

    String answer = get(version);
    terminal.interrupt();

    assertThat(answer).isEqualTo("{\"version\": \"2.12.0\"}\n");
    assertThat(exitCode.get(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isZero();
    Assertions.assertThatThrownBy(() -> get(version)).isInstanceOf(ConnectException.class);
  }

  private static String get(URI uri) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body();
    }
  }

  @Test
  void reportsPortInUseOnOneLine() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(taken.getLocalPort());

      CommandLineResult result = CommandLineResult.in(HERE, "toxiproxy", "--port", port);

      assertThat(result.exitCode()).isEqualTo(69);
      assertThat(result.out()).isEmpty();
      assertThat(result.err())
          .startsWith("labrys: cannot listen on 127.0.0.1:" + port)
          .contains("choose another --port")
          .hasLineCount(1);
    }
  }

  @Test
  void reportsInvalidHostOnOneLine() {
    CommandLineResult result =
        CommandLineResult.in(HERE, "toxiproxy", "--host", "no.such.host.invalid");

    assertThat(result.exitCode()).isEqualTo(69);
    assertThat(result.err()).isEqualTo("labrys: --host: unknown host no.such.host.invalid\n");
  }

  @Test
  void invalidPortIsUsageError() {
    assertThat(CommandLineResult.in(HERE, "toxiproxy", "--port", "65536").exitCode()).isEqualTo(64);
    assertThat(CommandLineResult.in(HERE, "toxiproxy", "--port", "x").exitCode()).isEqualTo(64);
  }

  /// Captures output, and allows waiting for its first line.
  private static final class Lines extends ByteArrayOutputStream {
    private final CountDownLatch hasLine = new CountDownLatch(1);

    @Override
    public synchronized void write(byte[] bytes, int from, int count) {
      super.write(bytes, from, count);
      if (toString(StandardCharsets.UTF_8).contains("\n")) {
        hasLine.countDown();
      }
    }

    String first() throws InterruptedException {
      assertThat(hasLine.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
      return toString(StandardCharsets.UTF_8).lines().findFirst().orElseThrow();
    }
  }
}
