package dev.labrys.harness.cli.machine;

import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.harness.cli.terminal.CommandFailure;
import dev.labrys.harness.cli.terminal.Diagnosis;
import dev.labrys.harness.cli.terminal.ExitCode;
import dev.labrys.harness.cli.terminal.Printable;
import dev.labrys.harness.cli.terminal.Terminal;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.toxiproxy.ToxiproxyOptions;
import dev.labrys.nemesis.toxiproxy.ToxiproxyServer;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `labrys toxiproxy`: runs the embedded Toxiproxy as a standalone server until it is interrupted.
@Command(
    name = "toxiproxy",
    hidden = true,
    header = "Run a Toxiproxy-compatible server for injecting network faults.",
    description = {
      "Serves the Toxiproxy HTTP API until interrupted. Works with any Toxiproxy"
          + " client, and supports the eight standard toxics as well as hold, delay,"
          + " blackhole and messages.",
      "",
      "The API has no authentication, and anyone who can reach it can make this"
          + " machine connect to any address. Listen on a non-loopback address only in a"
          + " trusted network."
          + " Byte counters for each proxy are at /metrics."
    },
    footer = {
      "  # Start the server",
      "  labrys toxiproxy",
      "",
      "  # Create a proxy",
      "  curl -d '{\"name\":\"db\",\"listen\":\"127.0.0.1:0\",\"upstream\":\"127.0.0.1:5432\"}' \\",
      "      127.0.0.1:8474/proxies",
      "",
      "  # Hold back all data sent to the upstream server",
      "  curl -d '{\"type\":\"hold\",\"stream\":\"upstream\"}' 127.0.0.1:8474/proxies/db/toxics"
    })
public final class ToxiproxyCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Option(
      names = "--host",
      paramLabel = "HOST",
      description = "Address to listen on. Default: ${DEFAULT-VALUE}.")
  private String host = ToxiproxyOptions.DEFAULT_HOST;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Port to listen on, or 0 for any free port. Default: ${DEFAULT-VALUE}.")
  private int port = ToxiproxyOptions.DEFAULT_PORT;

  @Option(
      names = {"-s", "--seed"},
      paramLabel = "SEED",
      description = "Seed for jitter, slicing and toxicity. Default: a random seed.")
  private @Nullable Long seed;

  public ToxiproxyCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws InterruptedException {
    CountDownLatch stop = new CountDownLatch(1);
    CountDownLatch closed = new CountDownLatch(1);
    try (ToxiproxyServer server = start(options())) {
      terminal.onInterrupt(stop::countDown, closed);
      terminal.print(
          "toxiproxy %s listening on %s%n".formatted(ToxiproxyServer.VERSION, server.url()));
      stop.await();
    } finally {
      closed.countDown();
    }
    return ExitCode.SUCCESS.code();
  }

  private ToxiproxyOptions options() {
    Seed root = new Seed(seed == null ? System.nanoTime() : seed);
    try {
      return ToxiproxyOptions.anywhere(root::stream)
          .at(host, port)
          .with(ToxiproxyOptions.MetricsChoice.SHOWN);
    } catch (IllegalArgumentException e) {
      throw InvalidInputException.in("--port", e);
    }
  }

  private static ToxiproxyServer start(ToxiproxyOptions options) {
    try {
      return ToxiproxyServer.start(options);
    } catch (UnknownHostException e) {
      throw CommandFailure.unavailable("--host: unknown host " + Printable.line(options.host()));
    } catch (IOException e) {
      throw CommandFailure.unavailable(
          "cannot listen on %s:%d (%s): choose another --port, or 0 for any free port"
              .formatted(options.host(), options.port(), Diagnosis.messageOf(e)));
    }
  }
}
