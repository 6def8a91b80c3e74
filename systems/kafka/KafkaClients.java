import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.ClientFactory;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.history.record.NodeStatus;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;

/// Connects Kafka's own producer and consumer to the brokers.
public final class KafkaClients implements ClientFactory {
  static final String TOPIC = "labrys";

  private static final short REPLICAS = 3;
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  private boolean hasTopic;

  static {
    // The clients would fill the terminal with warnings about the faults.
    System.setProperty("org.slf4j.simpleLogger.log.org.apache.kafka", "off");
  }

  @Override
  public Client client(
      SequencedMap<NodeId, Address> nodes, Client.Routing routing, SystemSettings settings) {
    Map<String, Object> config =
        Map.of(
            "bootstrap.servers",
            nodes.values().stream().map(Address::toString).collect(Collectors.joining(",")),
            "enable.metrics.push",
            false);
    int partitions = Integer.parseInt(settings.options().text("partitions"));
    try {
      ensureTopic(config, partitions);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new StreamClient(config, partitions, settings);
  }

  @Override
  public Optional<Map<String, NodeStatus>> groups(Address node, String role, Duration timeout) {
    try (Leaders leaders = new Leaders(node, timeout)) {
      return Optional.of(role.equals("controller") ? leaders.ofQuorum() : leaders.ofPartitions());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /// Creates the topic, as soon as enough brokers have registered.
  private synchronized void ensureTopic(Map<String, Object> config, int partitions)
      throws IOException {
    if (hasTopic) {
      return;
    }
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    try (Admin admin = Admin.create(config)) {
      while (!createTopic(admin, partitions, System.nanoTime() < deadline)) {
        // Await is not part of the public API.
        Thread.sleep(RETRY_INTERVAL);
      }
      hasTopic = true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while creating the topic");
    }
  }

  private static boolean createTopic(Admin admin, int partitions, boolean mayRetry)
      throws IOException, InterruptedException {
    try {
      admin.createTopics(List.of(new NewTopic(TOPIC, partitions, REPLICAS))).all().get();
      return true;
    } catch (ExecutionException e) {
      return switch (e.getCause()) {
        case TopicExistsException _ -> true;
        case InvalidReplicationFactorException _, RetriableException _ when mayRetry -> false;
        default -> throw new IOException("could not create the topic: " + e.getCause(), e);
      };
    }
  }
}
