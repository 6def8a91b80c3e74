package dev.labrys.cluster.container;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// A server that records each start in a file, and reports its state over HTTP. It runs in test
/// containers, and needs only the JDK.
final class RecordingServer {
  private final Path notes;

  private RecordingServer(Path notes) {
    this.notes = notes;
  }

  /// Serves until it is terminated.
  ///
  /// @param arguments the host, the ports and the folder
  public static void main(String... arguments) throws IOException {
    Path notes = Path.of(arguments[3], "starts");
    Files.writeString(notes, "started\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    RecordingServer notebook = new RecordingServer(notes);
    for (int port = 1; port <= 2; port++) {
      HttpServer server =
          HttpServer.create(
              new InetSocketAddress(arguments[0], Integer.parseInt(arguments[port])), 0);
      server.createContext("/", notebook::answer);
      server.start();
    }
    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("BYE")));
    System.out.println("READY");
    System.err.println("this is on standard error");
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      byte[] text = tell(path).getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(200, text.length);
      exchange.getResponseBody().write(text);
    }
  }

  private String tell(String path) throws IOException {
    return switch (path) {
      case "/starts" -> Integer.toString(Files.readAllLines(notes).size());
      case String other when other.startsWith("/ask/") ->
          Http.get(URI.create("http://" + other.substring("/ask/".length()) + "/starts"));
      case "/fail" -> {
        Runtime.getRuntime().halt(3);
        yield "";
      }
      default -> "hello";
    };
  }
}
