// DEPS com.google.code.gson:gson:2.15.0
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.cluster.keyvalue.KeyValueClient;
import dev.labrys.cluster.keyvalue.KeyValueStore;
import dev.labrys.cluster.keyvalue.NotDoneException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.SequencedMap;

/// A client of etcd's JSON API: `labrys run etcd --java EtcdClient.java`.
public class EtcdClient implements ClientFactory {
  public Client client(
      SequencedMap<NodeId, Address> nodes, Client.Routing routing, SystemSettings settings) {
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    return new KeyValueClient(new Store(http, nodes.firstEntry().getValue()), settings.keyPrefix());
  }

  record Store(HttpClient http, Address node) implements KeyValueStore {
    public Optional<String> get(String key, Duration timeout) throws IOException {
      JsonObject reply = post("range", "{\"key\":\"%s\"}".formatted(encode(key)), timeout);
      return Optional.ofNullable(reply.getAsJsonArray("kvs"))
          .map(entries -> entries.get(0).getAsJsonObject().get("value").getAsString())
          .map(value -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
    }

    public void put(String key, String value, Duration timeout) throws IOException {
      post("put", entry(key, value), timeout);
    }

    public boolean compareAndPut(String key, Optional<String> old, String value, Duration timeout)
        throws IOException {
      String condition =
          old.map(text -> "\"target\":\"VALUE\",\"value\":\"%s\"".formatted(encode(text)))
              .orElse("\"target\":\"CREATE\",\"create_revision\":0");
      String body = "{\"compare\":[{\"key\":\"%s\",%s}],\"success\":[{\"request_put\":%s}]}";
      return post("txn", body.formatted(encode(key), condition, entry(key, value)), timeout)
          .has("succeeded");
    }

    public void close() {
      http.shutdownNow();
    }

    JsonObject post(String call, String body, Duration timeout) throws IOException {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://" + node + "/v3/kv/" + call))
              .timeout(timeout)
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build();
      try {
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
          throw new IOException(response.body());
        }
        return JsonParser.parseString(response.body()).getAsJsonObject();
      } catch (ConnectException e) {
        throw new NotDoneException("not connected");
      } catch (InterruptedException e) {
        throw new InterruptedIOException();
      }
    }
  }

  static String entry(String key, String value) {
    return "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(encode(key), encode(value));
  }

  static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
