import dev.labrys.cluster.credentials.Tls;
import dev.labrys.sdk.server.LineServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Adapts the key/value API of one Consul agent to the line protocol.
final class ConsulGateway implements LineServer.Store {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);
  private static final Pattern VALUE = Pattern.compile("\"Value\":\"([^\"]*)\"");
  private static final Pattern TERM = Pattern.compile("\"term\":\"(\\d+)\"");
  private static final Pattern INDEX = Pattern.compile("\"ModifyIndex\":(\\d+)");

  /// Errors that guarantee that a request never reached a leader's log.
  private static final Pattern REFUSED =
      Pattern.compile("No cluster leader|node is not the leader|No path to datacenter");

  private final HttpClient client;
  private final URI node;
  private final String reads;

  private ConsulGateway(URI node, String reads) {
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    Tls.fromEnvironment().map(Tls::context).ifPresent(builder::sslContext);
    this.client = builder.build();
    this.node = node;
    this.reads = reads;
  }

  /// @param args the host and port on which to listen, the address of the agent, and its
  ///   consistency mode for reads: `consistent`, `default` or `stale`
  public static void main(String[] args) throws IOException {
    URI node = URI.create((Tls.fromEnvironment().isPresent() ? "https://" : "http://") + args[2]);
    LineServer.serve(
        args[0],
        Integer.parseInt(args[1]),
        new ConsulGateway(node, args[3]),
        Thread.ofVirtual().factory());
  }

  @Override
  public String get(String key) throws Exception {
    return value(entry(key, reads));
  }

  @Override
  public void put(String key, String value) throws Exception {
    send(path(key), HttpRequest.BodyPublishers.ofString(value), TIMEOUT);
  }

  @Override
  public boolean cas(String key, String old, String value) throws Exception {
    String entry = entry(key, "consistent");
    if (!String.valueOf(old).equals(String.valueOf(value(entry)))) {
      return false;
    }
    String index = entry.isEmpty() ? "0" : find(INDEX, entry);
    HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.ofString(value);
    return send(path(key) + "?cas=" + index, body, TIMEOUT).equals("true");
  }

  /// Returns the agent's role and term. Consul does not read them atomically, so this polls until
  /// two consecutive responses agree.
  @Override
  public String status() throws Exception {
    String before = raftStatus();
    for (String now = raftStatus(); !now.equals(before); now = raftStatus()) {
      before = now;
    }
    return before;
  }

  private String raftStatus() throws Exception {
    String agent = send("agent/self", null, STATUS_TIMEOUT);
    return (agent.contains("\"state\":\"Leader\"") ? "leader " : "follower ") + find(TERM, agent);
  }

  /// Returns the JSON entry of a key, or an empty string if it does not exist.
  private String entry(String key, String mode) throws Exception {
    return send(path(key) + (mode.equals("default") ? "" : "?" + mode), null, TIMEOUT);
  }

  /// Returns the path of a key, which may contain any printable character.
  private static String path(String key) {
    return "kv/" + URLEncoder.encode(key, StandardCharsets.US_ASCII).replace("%2F", "/");
  }

  private static String value(String entry) {
    return entry.isEmpty()
        ? null
        : new String(Base64.getDecoder().decode(find(VALUE, entry)), StandardCharsets.US_ASCII);
  }

  private static String find(Pattern pattern, String entry) {
    Matcher matcher = pattern.matcher(entry);
    if (!matcher.find()) {
      throw new IllegalArgumentException(entry);
    }
    return matcher.group(1);
  }

  /// Sends a PUT with `value`, or a GET if `value` is null. Returns an empty string for a 404
  /// response.
  private String send(String path, HttpRequest.BodyPublisher value, Duration timeout)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(node.resolve("/v1/" + path)).timeout(timeout);
    String token = System.getenv("LABRYS_PASSWORD");
    if (token != null) {
      request.header("X-Consul-Token", token);
    }
    HttpResponse<String> reply;
    try {
      reply =
          client.send(
              (value == null ? request.GET() : request.PUT(value)).build(),
              HttpResponse.BodyHandlers.ofString());
    } catch (ConnectException _) {
      throw new LineServer.Refused("not-leader: not connected");
    }
    if (reply.statusCode() == 404) {
      return "";
    }
    if (reply.statusCode() == 200) {
      return reply.body().strip();
    }
    if (REFUSED.matcher(reply.body()).find()) {
      throw new LineServer.Refused("not-leader: " + reply.body().strip());
    }
    throw new IOException(reply.body().strip());
  }
}
