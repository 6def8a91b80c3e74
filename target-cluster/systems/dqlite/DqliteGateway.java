import dev.labrys.sdk.server.LineServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/// Adapts one `dqlite-demo` node to the line protocol. The demo has get and put, but no
/// compare-and-set.
final class DqliteGateway implements LineServer.Store {
  private static final String ERROR = "Error: ";
  private static final String NO_VALUE = ERROR + "sql: no rows in result set";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final URI node;

  private DqliteGateway(URI node) {
    this.node = node;
  }

  /// @param args the host and port on which to listen, and the address of the node
  public static void main(String[] args) throws IOException {
    LineServer.serve(
        args[0],
        Integer.parseInt(args[1]),
        new DqliteGateway(URI.create("http://" + args[2])),
        Thread.ofVirtual().factory());
  }

  @Override
  public String get(String key) throws Exception {
    String reply = send(request(key).GET());
    return reply.equals(NO_VALUE) ? null : requireSuccess(reply);
  }

  @Override
  public void put(String key, String value) throws Exception {
    requireSuccess(send(request(key).PUT(HttpRequest.BodyPublishers.ofString(value))));
  }

  @Override
  public boolean cas(String key, String old, String value) throws Exception {
    throw new LineServer.Refused("no compare-and-set");
  }

  private HttpRequest.Builder request(String key) {
    return HttpRequest.newBuilder(node.resolve("/" + key)).timeout(TIMEOUT);
  }

  private String send(HttpRequest.Builder request) throws Exception {
    try {
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString()).body().strip();
    } catch (ConnectException _) {
      throw new LineServer.Refused("not-leader: not connected");
    }
  }

  /// Throws if the reply is an error. The node retries a put internally after losing the leader, so
  /// every error leaves the outcome unknown, even "database is locked".
  private static String requireSuccess(String reply) throws IOException {
    if (reply.startsWith(ERROR)) {
      throw new IOException(reply);
    }
    return reply;
  }
}
