import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.apache.ignite.client.IgniteClient;
import org.apache.ignite.lang.IgniteException;

/// Initializes a cluster of three nodes, and creates the table. Labrys repeats it until it
/// succeeds.
public final class IgniteSetup {
  private static final String INIT =
      """
      {"clusterName": "labrys", "metaStorageNodes": ["n1", "n2", "n3"], "cmgNodes": ["n1", "n2", "n3"]}
      """;

  private static final String SCHEMA =
      """
      CREATE ZONE IF NOT EXISTS labrys (PARTITIONS 6, REPLICAS 3) STORAGE PROFILES ['default'];
      CREATE TABLE IF NOT EXISTS lists (k VARCHAR PRIMARY KEY, v VARCHAR) ZONE labrys;
      SELECT COUNT(*) FROM lists
      """;

  private IgniteSetup() {}

  /// @param args the REST address and the client address of one node
  public static void main(String[] args) throws IOException, InterruptedException {
    HttpRequest init =
        HttpRequest.newBuilder(
                URI.create("http://%s/management/v1/cluster/init".formatted(args[0])))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(INIT))
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      // An earlier attempt may have initialized the cluster, so only the next step can tell.
      System.out.println(http.send(init, HttpResponse.BodyHandlers.ofString()).body());
    }
    try (IgniteClient client = IgniteClient.builder().addresses(args[1]).build()) {
      client.sql().executeScript(SCHEMA);
    } catch (IgniteException e) {
      System.out.println(e);
      // A client that could not connect leaves its threads running.
      System.exit(1);
    }
  }
}
