package org.apache.kafka.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;

/// Replicas on a network in memory. A step that does not reach its goal throws an
/// `IllegalStateException`, so that a failed setup is not mistaken for a bug.
final class Cluster {
  private static final int TIMEOUT_MS = 60_000;
  private static final int ANY_NODE = 0;

  private final Map<Integer, Replica> replicas = new TreeMap<>();
  private final Path root;
  private final List<Integer> voters;
  private Set<Integer> isolated = Set.of();
  private int candidate = ANY_NODE;

  Cluster(Path root, int size) throws IOException {
    this.root = root;
    voters = IntStream.rangeClosed(1, size).boxed().toList();
    for (int id : voters) {
      start(id);
    }
  }

  private void start(int id) throws IOException {
    replicas.put(id, new Replica(id, voters, root, new Channel(id)));
  }

  void restart(int id) throws IOException, InterruptedException {
    node(id).close();
    start(id);
  }

  void close() throws InterruptedException {
    for (Replica replica : replicas.values()) {
      replica.close();
    }
  }

  Replica node(int id) {
    return replicas.get(id);
  }

  /// Cuts these nodes off from the others, and heals the previous partition.
  void partition(Integer... ids) {
    isolated = Set.of(ids);
  }

  void elect(int id) {
    campaignUntil(id, node(id)::leads);
  }

  /// Drops the vote requests of all other nodes until the condition holds.
  void campaignUntil(int id, BooleanSupplier condition) {
    candidate = id;
    await(condition);
    candidate = ANY_NODE;
  }

  void commit(int leader, String record) {
    node(leader).append(List.of(record));
    await(() -> node(leader).committed.contains(record));
  }

  void removeVoter(int leader, int id) {
    CompletableFuture<ApiMessage> response = node(leader).removeVoter(id);
    await(() -> response.isDone() && node(leader).client.voterNode(id, Replica.LISTENER).isEmpty());
  }

  void await(BooleanSupplier condition) {
    if (!eventually(condition)) {
      throw new IllegalStateException("the setup timed out");
    }
  }

  boolean eventually(BooleanSupplier condition) {
    for (int ms = 0; ms < TIMEOUT_MS && !condition.getAsBoolean(); ms += Replica.TICK_MS) {
      run(Replica.TICK_MS);
    }
    return condition.getAsBoolean();
  }

  void run(int durationMs) {
    for (int ms = 0; ms < durationMs; ms += Replica.TICK_MS) {
      replicas.values().forEach(Replica::tick);
    }
  }

  private boolean areConnected(int from, int to) {
    return isolated.contains(from) == isolated.contains(to);
  }

  /// Reads the records of a response from the sender's files. A snapshot fits into one response.
  private static ApiMessage transfer(Replica sender, ApiMessage response) {
    if (response instanceof FetchResponseData fetch) {
      FetchResponseData.PartitionData partition = fetch.responses().get(0).partitions().get(0);
      partition.setRecords(read((Records) partition.records()));
    } else if (response instanceof FetchSnapshotResponseData fetch) {
      Records snapshot = sender.log.latestSnapshot().orElseThrow().records();
      fetch.topics().get(0).partitions().get(0).setUnalignedRecords(read(snapshot));
    }
    return response;
  }

  private static MemoryRecords read(Records records) {
    ByteBuffer buffer = ByteBuffer.allocate(records.sizeInBytes());
    records.batches().forEach(batch -> batch.writeTo(buffer));
    return MemoryRecords.readableRecords(buffer.flip());
  }

  private final class Channel implements NetworkChannel {
    private final int from;
    private int nextCorrelationId;

    Channel(int from) {
      this.from = from;
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
      int to = request.destination().port();
      boolean isRival =
          request.data() instanceof VoteRequestData && candidate != ANY_NODE && candidate != from;
      CompletableFuture<RaftResponse.Inbound> result = new CompletableFuture<>();
      if (areConnected(from, to) && !isRival) {
        node(to)
            .handle(request.data())
            .thenAccept(response -> {
              if (areConnected(from, to)) {
                result.complete(
                    new RaftResponse.Inbound(
                        request.correlationId(),
                        transfer(node(to), response),
                        request.destination()));
              }
            });
      }
      return result;
    }

    @Override
    public int newCorrelationId() {
      return nextCorrelationId++;
    }

    @Override
    public ListenerName listenerName() {
      return Replica.LISTENER;
    }

    @Override
    public void close() {}
  }
}
