package org.apache.kafka.raft;

import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.OptionalInt;
import java.util.Random;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.internals.BatchMemoryPool;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;
import org.apache.kafka.raft.internals.StringSerde;

/// Creates and inspects clients. It is in Kafka's package because the public constructor has a
/// blocking queue and an unseeded `Random`.
public final class Clients {
  public static final String CLUSTER_ID = "labrys";
  public static final SupportedVersionRange VERSIONS =
      new SupportedVersionRange((short) 0, (short) 1);
  private static final int FETCH_MAX_WAIT_MS = 50;

  private Clients() {}

  /// The source of a client's time and messages.
  public interface Scheduler extends Time, ExpirationService, RaftMessageQueue {}

  public static KafkaRaftClient<String> create(
      ReplicaKey key,
      Endpoints endpoints,
      Collection<InetSocketAddress> bootstrapServers,
      QuorumConfig config,
      NetworkChannel channel,
      RaftLog log,
      Scheduler scheduler,
      long seed) {
    return new KafkaRaftClient<>(
        OptionalInt.of(key.id()),
        key.directoryId().orElseThrow(),
        new StringSerde(),
        channel,
        scheduler,
        log,
        smallBuffers(),
        scheduler,
        scheduler,
        FETCH_MAX_WAIT_MS,
        /* canBecomeVoter= */ true,
        CLUSTER_ID,
        bootstrapServers,
        endpoints,
        VERSIONS,
        new LogContext(),
        new Random(seed),
        config);
  }

  /// KRaft asks for 8 MiB for each batch, which is slow to allocate, but it grows smaller buffers.
  public static MemoryPool smallBuffers() {
    return new BatchMemoryPool(0, 0) {
      @Override
      public ByteBuffer tryAllocate(int size) {
        return ByteBuffer.allocate(1024);
      }

      @Override
      public void release(ByteBuffer buffer) {}
    };
  }

  public static QuorumState quorum(KafkaRaftClient<?> client) {
    return client.quorum();
  }

  public static KRaftControlRecordStateMachine partitionState(KafkaRaftClient<?> client) {
    try {
      Field field = KafkaRaftClient.class.getDeclaredField("partitionState");
      field.setAccessible(true);
      return (KRaftControlRecordStateMachine) field.get(client);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the adapter does not support this version of KRaft", e);
    }
  }
}
