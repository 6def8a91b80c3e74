import dev.labrys.cluster.credentials.Tls;
import dev.labrys.sdk.server.KeyValues;
import dev.labrys.sdk.server.LineServer;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.KeyValue;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/// Adapts one NATS server to the line protocol. Data is stored in a stream or a key/value bucket
/// with three replicas.
final class NatsGateway {
  private static final String NAME = "labrys";
  private static final int REPLICAS = 3;
  private static final int WRONG_REVISION = 10071;
  private static final long RETRY_MILLIS = 200;

  private final Options options;
  private Connection connection;

  private NatsGateway(String node) {
    Options.Builder builder =
        Options.builder()
            .server("nats://" + node)
            .noReconnect()
            .connectionTimeout(Duration.ofSeconds(2));
    // Certificates are verified against the host name, so it must not be replaced by an address.
    Tls.fromEnvironment().ifPresent(tls -> builder.sslContext(tls.context()).noResolveHostnames());
    if (System.getenv("LABRYS_USER") != null) {
      builder.userInfo(System.getenv("LABRYS_USER"), System.getenv("LABRYS_PASSWORD"));
    }
    this.options = builder.build();
  }

  /// @param args the host and port on which to listen, the address of the server, and `log` or
  ///   `bucket`
  public static void main(String[] args) throws Exception {
    NatsGateway gateway = new NatsGateway(args[2]);
    while (!gateway.tryCreateStores()) {
      // The server is still starting. The harness enforces the startup timeout.
      Thread.sleep(RETRY_MILLIS);
    }
    LineServer.serve(
        args[0],
        Integer.parseInt(args[1]),
        args[3].equals("bucket") ? gateway.new Bucket() : gateway.new Log(),
        Thread.ofVirtual().factory());
  }

  /// Creates the log and the bucket if they are missing.
  private boolean tryCreateStores() {
    try {
      connect()
          .jetStreamManagement()
          .addStream(StreamConfiguration.builder().name(NAME).replicas(REPLICAS).build());
      connect()
          .keyValueManagement()
          .create(KeyValueConfiguration.builder(NAME).replicas(REPLICAS).build());
      return true;
    } catch (IOException | JetStreamApiException | LineServer.Refused e) {
      System.err.println(e);
      return false;
    }
  }

  private synchronized Connection connect() throws LineServer.Refused {
    if (connection == null || connection.getStatus() != Connection.Status.CONNECTED) {
      try {
        connection = Nats.connect(options);
      } catch (IOException | InterruptedException e) {
        throw new LineServer.Refused("not-leader: not connected: " + e.getMessage());
      }
    }
    return connection;
  }

  /// Appends each request to a stream, and applies all requests in stream order.
  private final class Log implements KeyValues.Replica {
    private final String id = UUID.randomUUID().toString();
    private final KeyValues values = new KeyValues();

    /// The results of this gateway's requests, by sequence number.
    private final Map<Long, String> results = new HashMap<>();

    private long applied;

    @Override
    public String read(String request) throws Exception {
      return write(request);
    }

    @Override
    public String write(String request) throws Exception {
      Connection open = connect();
      byte[] text = (id + " " + request).getBytes(StandardCharsets.US_ASCII);
      long sequence = open.jetStream().publish(NAME, text).getSeqno();
      return result(sequence, open.jetStreamManagement());
    }

    /// Applies the requests up to `sequence`, and returns the result of that one.
    private synchronized String result(long sequence, JetStreamManagement log) throws Exception {
      while (applied < sequence) {
        byte[] text = log.getMessage(NAME, applied + 1).getData();
        String[] words = new String(text, StandardCharsets.US_ASCII).split(" ", 2);
        applied++;
        String result = values.apply(words[1]);
        if (words[0].equals(id)) {
          results.put(applied, result);
        }
      }
      return results.remove(sequence);
    }
  }

  /// Uses the NATS key/value API directly.
  private final class Bucket implements LineServer.Store {
    private KeyValue bucket() throws IOException, LineServer.Refused {
      return connect().keyValue(NAME);
    }

    @Override
    public String get(String key) throws Exception {
      KeyValueEntry entry = bucket().get(key);
      return entry == null ? null : entry.getValueAsString();
    }

    @Override
    public void put(String key, String value) throws Exception {
      bucket().put(key, value);
    }

    @Override
    public boolean cas(String key, String old, String value) throws Exception {
      KeyValueEntry entry = bucket().get(key);
      String found = entry == null ? null : entry.getValueAsString();
      if (!Objects.equals(found, old)) {
        return false;
      }
      try {
        bucket().update(key, value, entry == null ? 0 : entry.getRevision());
        return true;
      } catch (JetStreamApiException e) {
        if (e.getApiErrorCode() == WRONG_REVISION) {
          return false;
        }
        throw e;
      }
    }
  }
}
