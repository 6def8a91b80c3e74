import dev.labrys.cluster.Address;
import dev.labrys.history.record.NodeStatus;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;

/// Asks one node what it leads. Kafka's admin client can't do that, because it chooses the node.
final class Leaders implements Closeable {
  private static final int MAX_RESPONSE_BYTES = 1 << 20;

  // Every release since 3.0 has these versions of the requests.
  private static final short DESCRIBE_QUORUM_VERSION = 0;
  private static final short METADATA_VERSION = 9;
  private static final short LIST_OFFSETS_VERSION = 6;

  private final Socket socket = new Socket();
  private final Address node;
  private final int timeoutMillis;

  Leaders(Address node, Duration timeout) {
    this.node = node;
    this.timeoutMillis = Math.toIntExact(timeout.toMillis());
  }

  /// Returns the status of a controller. Only the leader tells its epoch.
  Map<String, NodeStatus> ofQuorum() throws IOException {
    AbstractRequest request =
        new DescribeQuorumRequest.Builder(
                DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION))
            .build(DESCRIBE_QUORUM_VERSION);
    DescribeQuorumResponseData.PartitionData quorum =
        ((DescribeQuorumResponse) send(request))
            .data().topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .findFirst()
                .orElseThrow(() -> new IOException("the controller did not describe its quorum"));
    return Map.of(
        "quorum",
        quorum.errorCode() == Errors.NONE.code()
            ? new NodeStatus(true, quorum.leaderEpoch(), quorum.highWatermark())
            : new NodeStatus(false, NodeStatus.NO_TERM, -1));
  }

  /// Returns the status of a broker in each partition. It leads one if it tells the offsets for the
  /// epoch in its own metadata.
  Map<String, NodeStatus> ofPartitions() throws IOException {
    AbstractRequest describe =
        new MetadataRequest.Builder(List.of(KafkaClients.TOPIC), false).build(METADATA_VERSION);
    Map<Integer, Integer> epochs = new HashMap<>();
    ListOffsetsTopic topic = new ListOffsetsTopic().setName(KafkaClients.TOPIC);
    for (MetadataResponsePartition partition :
        ((MetadataResponse) send(describe))
            .data().topics().stream().flatMap(each -> each.partitions().stream()).toList()) {
      epochs.put(partition.partitionIndex(), partition.leaderEpoch());
      topic
          .partitions()
          .add(
              new ListOffsetsPartition()
                  .setPartitionIndex(partition.partitionIndex())
                  .setCurrentLeaderEpoch(partition.leaderEpoch())
                  .setTimestamp(ListOffsetsRequest.EARLIEST_TIMESTAMP));
    }
    AbstractRequest list =
        ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
            .setTargetTimes(List.of(topic))
            .build(LIST_OFFSETS_VERSION);
    Map<String, NodeStatus> groups = new HashMap<>();
    for (ListOffsetsPartitionResponse partition :
        ((ListOffsetsResponse) send(list))
            .topics().stream().flatMap(each -> each.partitions().stream()).toList()) {
      groups.put(
          "partition." + partition.partitionIndex(),
          new NodeStatus(
              partition.errorCode() == Errors.NONE.code(),
              epochs.get(partition.partitionIndex()),
              -1));
    }
    return groups;
  }

  private AbstractResponse send(AbstractRequest request) throws IOException {
    if (!socket.isConnected()) {
      socket.connect(new InetSocketAddress(node.host(), node.port()), timeoutMillis);
      socket.setSoTimeout(timeoutMillis);
    }
    RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "labrys", 0);
    ByteBuffer body = request.serializeWithHeader(header);
    socket
        .getOutputStream()
        .write(
            ByteBuffer.allocate(Integer.BYTES + body.remaining())
                .putInt(body.remaining())
                .put(body)
                .array());
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int size = in.readInt();
    if (size < 0 || size > MAX_RESPONSE_BYTES) {
      throw new IOException("the response has %d bytes".formatted(size));
    }
    byte[] response = new byte[size];
    in.readFully(response);
    return AbstractResponse.parseResponse(ByteBuffer.wrap(response), header);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
