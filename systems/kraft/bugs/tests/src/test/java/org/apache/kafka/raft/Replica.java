package org.apache.kafka.raft;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.internals.BlockingMessageQueue;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.raft.internals.StringSerde;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.SnapshotReader;
import org.apache.kafka.snapshot.SnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;

/// A `KafkaRaftClient` with Kafka's own log, state store and default timeouts, in a dynamic quorum.
/// It has no thread, and its clock advances only in [#tick].
final class Replica implements Time, ExpirationService, RaftClient.Listener<String> {
  static final String CLUSTER_ID = "cluster";
  static final ListenerName LISTENER = ListenerName.normalised("CONTROLLER");
  static final int TICK_MS = 10;
  private static final SupportedVersionRange VERSIONS =
      new SupportedVersionRange((short) 0, (short) 1);

  final List<String> committed = new ArrayList<>();
  final List<String> committedBeforeFlush = new ArrayList<>();
  final KafkaRaftClient<String> client;
  final RaftLog log;
  boolean isPaused;

  private final KafkaScheduler scheduler = new KafkaScheduler(1);
  private final RaftMessageQueue queue =
      new BlockingMessageQueue() {
        @Override
        public Optional<QueueEntry> poll(long timeoutMs) {
          return super.poll(0);
        }
      };
  private long nowMs;
  private long flushedOffset;

  Replica(int id, List<Integer> voters, Path root, NetworkChannel channel) throws IOException {
    Path directory = root.resolve("n" + id).resolve("__cluster_metadata-0");
    if (Files.notExists(directory)) {
      format(Files.createDirectories(directory), voters);
    }
    scheduler.startup();
    log =
        KafkaRaftLog.createLog(
            Topic.CLUSTER_METADATA_TOPIC_PARTITION,
            Uuid.METADATA_TOPIC_ID,
            directory.toFile(),
            this,
            scheduler,
            new MetadataLogConfig(new AbstractConfig(MetadataLogConfig.CONFIG_DEF, Map.of())),
            id);
    client =
        new KafkaRaftClient<>(
            OptionalInt.of(id),
            key(id).directoryId().orElseThrow(),
            new StringSerde(),
            channel,
            queue,
            observeFlushes(),
            MemoryPool.NONE,
            this,
            this,
            /* fetchMaxWaitMs= */ 0,
            /* canBecomeVoter= */ true,
            CLUSTER_ID,
            voters.stream().map(Replica::address).toList(),
            endpoints(id),
            VERSIONS,
            new LogContext(),
            new Random(id),
            new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, Map.of())));
    client.initialize(
        Map.of(),
        new FileQuorumStateStore(directory.resolve("quorum-state").toFile()),
        new Metrics(),
        ignored -> {});
    client.register(this);
  }

  private static void format(Path directory, List<Integer> ids) {
    Map<Integer, VoterSet.VoterNode> voters = new HashMap<>();
    ids.forEach(id -> voters.put(id, VoterSet.VoterNode.of(key(id), endpoints(id), VERSIONS)));
    try (SnapshotWriter<String> writer =
        new RecordsSnapshotWriter.Builder()
            .setVoterSet(Optional.of(VoterSet.fromMap(voters)))
            .setRawSnapshotWriter(
                FileRawSnapshotWriter.create(directory, Snapshots.BOOTSTRAP_SNAPSHOT_ID))
            .build(new StringSerde())) {
      writer.freeze();
    }
  }

  private RaftLog observeFlushes() {
    return (RaftLog)
        Proxy.newProxyInstance(
            RaftLog.class.getClassLoader(),
            new Class<?>[] {RaftLog.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("flush")) {
                flushedOffset = log.endOffset().offset();
              }
              return method.invoke(log, arguments);
            });
  }

  static ReplicaKey key(int id) {
    return ReplicaKey.of(id, new Uuid(1, id));
  }

  private static InetSocketAddress address(int id) {
    return InetSocketAddress.createUnresolved("n" + id, id);
  }

  private static Endpoints endpoints(int id) {
    return Endpoints.fromInetSocketAddresses(Map.of(LISTENER, address(id)));
  }

  void tick() {
    nowMs += TICK_MS;
    if (!isPaused) {
      client.poll();
    }
  }

  /// Returns whether this is a leader that has committed a record of its epoch.
  boolean leads() {
    return client.quorum().isLeader() && client.highWatermark().isPresent();
  }

  void append(List<String> records) {
    client.prepareAppend(client.quorum().epoch(), records);
    client.schedulePreparedAppend();
  }

  CompletableFuture<ApiMessage> removeVoter(int id) {
    return handle(RaftUtil.removeVoterRequest(CLUSTER_ID, key(id)));
  }

  /// Takes a snapshot at the high watermark, which must be in the current epoch.
  OffsetAndEpoch snapshot() {
    var id = new OffsetAndEpoch(client.highWatermark().orElseThrow(), client.quorum().epoch());
    try (SnapshotWriter<String> writer = client.createSnapshot(id, 0).orElseThrow()) {
      writer.freeze();
    }
    return id;
  }

  CompletableFuture<ApiMessage> handle(ApiMessage request) {
    return client
        .handle(
            new RaftRequest.Inbound(LISTENER, 0, request.highestSupportedVersion(), request, nowMs))
        .thenApply(RaftMessage::data)
        .toCompletableFuture();
  }

  void close() throws InterruptedException {
    client.close();
    scheduler.shutdown();
    log.close();
  }

  @Override
  public void handleCommit(BatchReader<String> reader) {
    try (reader) {
      reader.forEachRemaining(batch -> {
        committed.addAll(batch.records());
        if (batch.lastOffset() >= flushedOffset) {
          committedBeforeFlush.addAll(batch.records());
        }
      });
    }
  }

  @Override
  public void handleLoadSnapshot(SnapshotReader<String> reader) {
    reader.close();
  }

  @Override
  public void handleLoadBootstrap(SnapshotReader<String> reader) {
    reader.close();
  }

  /// Only a Fetch that waits for records would expire, and none waits here.
  @Override
  public <T> CompletableFuture<T> failAfter(long timeoutMs) {
    return new CompletableFuture<>();
  }

  @Override
  public long milliseconds() {
    return nowMs;
  }

  @Override
  public long nanoseconds() {
    return TimeUnit.MILLISECONDS.toNanos(nowMs);
  }

  @Override
  public void sleep(long ms) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void waitObject(Object object, Supplier<Boolean> condition, long deadlineMs) {
    throw new UnsupportedOperationException();
  }
}
