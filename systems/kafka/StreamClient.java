import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.SystemSettings;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// Performs the workload `stream`. Each of its logs consists of the records with one key, in one
/// partition.
final class StreamClient implements Client {
  private static final int REQUEST_TIMEOUT_MILLIS = 3_000;
  private static final Duration POLL_TIME = Duration.ofMillis(100);

  private final KafkaProducer<String, Long> producer;
  private final KafkaConsumer<String, Long> consumer;
  private final int partitions;
  private final String keyPrefix;
  private final Map<Value, Cursor> cursors = new HashMap<>();

  /// The progress of the polls of one log.
  ///
  /// @param next the next offset to fetch
  /// @param received the offset of the last message of that log, or nil
  private record Cursor(long next, Value received) {}

  StreamClient(Map<String, Object> common, int partitions, SystemSettings settings) {
    this.partitions = partitions;
    this.keyPrefix = settings.keyPrefix();
    Map<String, Object> config = new HashMap<>(common);
    config.put("request.timeout.ms", REQUEST_TIMEOUT_MILLIS);
    config.put("socket.connection.setup.timeout.ms", REQUEST_TIMEOUT_MILLIS);
    config.put("socket.connection.setup.timeout.max.ms", REQUEST_TIMEOUT_MILLIS);
    Map<String, Object> sending = new HashMap<>(config);
    sending.put("acks", settings.options().text("acks"));
    sending.put("linger.ms", 0);
    sending.put("max.block.ms", REQUEST_TIMEOUT_MILLIS);
    sending.put("delivery.timeout.ms", 3 * REQUEST_TIMEOUT_MILLIS);
    producer = new KafkaProducer<>(sending, new StringSerializer(), new LongSerializer());
    config.put("fetch.max.wait.ms", 10);
    config.put("max.poll.records", 100_000);
    config.put("auto.offset.reset", "earliest");
    consumer = new KafkaConsumer<>(config, new StringDeserializer(), new LongDeserializer());
  }

  @Override
  public Reply invoke(Action action, Duration timeout) {
    try {
      return Reply.of(
          new Outcome.Ok(
              switch (action.function()) {
                case "publish" -> publish(action.key(), action.input(), timeout);
                case "poll" -> poll(action.key(), timeout);
                case "read" -> read(action.key(), timeout);
                default -> throw new UnsupportedOperationException(action.function());
              }));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Reply.unknown("interrupted");
    } catch (TimeoutException _) {
      return failure(action, "timeout");
    } catch (ExecutionException e) {
      return failure(action, e.getCause().getClass().getSimpleName());
    } catch (KafkaException e) {
      return failure(action, e.getClass().getSimpleName());
    }
  }

  /// The producer retries, so no error proves that an earlier attempt has had no effect.
  private static Reply failure(Action action, String reason) {
    return action.isWrite() ? Reply.unknown(reason) : Reply.failed(reason);
  }

  private Value publish(Value key, Value message, Duration timeout)
      throws InterruptedException, ExecutionException, TimeoutException {
    long deadline = System.nanoTime() + timeout.toNanos();
    return Value.of(
        producer
            .send(
                new ProducerRecord<>(
                    KafkaClients.TOPIC, partition(key).partition(), name(key), message.asLong()))
            .get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)
            .offset());
  }

  private Value poll(Value key, Duration timeout) {
    Cursor cursor = cursors.getOrDefault(key, new Cursor(0, Value.nil()));
    seek(key, cursor.next());
    List<Value> messages = new ArrayList<>();
    long next = fetch(key, cursor.next(), messages);
    if (next == cursor.next()) {
      // The consumer also returns nothing if no broker answers, which must not count as a success.
      consumer.endOffsets(List.of(partition(key)), timeout);
    }
    cursors.put(
        key,
        new Cursor(
            next, messages.isEmpty() ? cursor.received() : messages.getLast().field("offset")));
    return new Value.MapOf(
        Map.of(
            Value.of("after"),
            cursor.received(),
            Value.of("messages"),
            new Value.Sequence(messages)));
  }

  private Value read(Value key, Duration timeout) throws TimeoutException {
    long deadline = System.nanoTime() + timeout.toNanos();
    seek(key, 0);
    long end = consumer.endOffsets(List.of(partition(key)), timeout).get(partition(key));
    List<Value> messages = new ArrayList<>();
    for (long next = 0; next < end; next = fetch(key, next, messages)) {
      if (System.nanoTime() - deadline > 0) {
        throw new TimeoutException();
      }
    }
    return new Value.Sequence(messages);
  }

  private void seek(Value key, long offset) {
    consumer.assign(List.of(partition(key)));
    consumer.seek(partition(key), offset);
  }

  /// Adds the messages of a log that arrive next, and returns the offset to fetch after them. If
  /// the partition has been truncated, the consumer starts again, and repeated offsets are left
  /// out.
  private long fetch(Value key, long from, List<Value> messages) {
    long next = from;
    for (ConsumerRecord<String, Long> record : consumer.poll(POLL_TIME)) {
      if (record.offset() >= next && name(key).equals(record.key())) {
        messages.add(
            new Value.MapOf(
                Map.of(
                    Value.of("offset"),
                    Value.of(record.offset()),
                    Value.of("value"),
                    Value.of(record.value()))));
      }
      next = Math.max(next, record.offset() + 1);
    }
    return next;
  }

  private TopicPartition partition(Value key) {
    return new TopicPartition(KafkaClients.TOPIC, Math.floorMod(key.asLong(), partitions));
  }

  private String name(Value key) {
    return keyPrefix + key.asLong();
  }

  @Override
  public void close() {
    producer.close(Duration.ZERO);
    consumer.close(CloseOptions.timeout(Duration.ZERO));
  }
}
