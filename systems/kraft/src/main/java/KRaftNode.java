import dev.labrys.sdk.ProtocolServer;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Output.Reply;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.Clients;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;
import org.apache.kafka.raft.internals.StringSerde;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;
import sun.misc.Unsafe;

/// Runs a `KafkaRaftClient` in the simulator. KRaft has no linearizable reads, so reads go through
/// the log.
final class KRaftNode implements Node {
  private final Reporter out = new Reporter();
  private final EventLoop loop = new EventLoop();
  private final KeyValueMachine machine = new KeyValueMachine(out);
  private KafkaRaftClient<String> raft;
  private QuorumState quorum;
  private Journal log;
  private Channel channel;
  private int snapshotEntries;
  private long timerDueMs;

  public static void main(String[] args) throws IOException, ReflectiveOperationException {
    fixIterationOrder();
    ProtocolServer.serve(
        KRaftNode::new,
        EnumSet.of(
            Feature.STATE,
            Feature.LOG,
            Feature.APPLY,
            Feature.DURABLE,
            Feature.MESSAGES,
            Feature.MEMBERS,
            Feature.TRANSFER,
            Feature.RESIGNS,
            Feature.SNAPSHOT));
  }

  /// KRaft iterates over the results of `Set.copyOf`, whose order each JVM draws at random.
  // The JDK has no supported way to choose that order.
  @SuppressWarnings("removal")
  private static void fixIterationOrder() throws ReflectiveOperationException {
    Field instance = Unsafe.class.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    Unsafe unsafe = (Unsafe) instance.get(null);
    Class<?> collections = Class.forName("java.util.ImmutableCollections");
    Field salt = collections.getDeclaredField("SALT32L");
    Field reverse = collections.getDeclaredField("REVERSE");
    unsafe.putLong(unsafe.staticFieldBase(salt), unsafe.staticFieldOffset(salt), 0);
    unsafe.putBoolean(unsafe.staticFieldBase(reverse), unsafe.staticFieldOffset(reverse), false);
  }

  @Override
  public void step(long nowNanos, Input input, Consumer<Output> outputs) {
    out.outputs = outputs;
    loop.advanceTo(nowNanos);
    switch (input) {
      case Input.Start start -> start(start);
      case Input.Message(int from, byte[] data) -> channel.receive(from, data);
      case Input.Timer _ -> timerDueMs = 0;
      case Input.Request(long id, byte[] data) -> asLeader(id, () -> propose(id, Utils.utf8(data)));
      case Input.SetMembers(long id, List<Integer> voters, _) ->
          asLeader(id, () -> setMembers(id, voters));
      case Input.Transfer(long id, int _) -> asLeader(id, () -> resign(id));
      case Input.TakeSnapshot(long id) -> {
        snapshotAfter(1);
        out.accept(Reply.ok(id, ""));
      }
      case Input.Campaign _, Input.Closed _ ->
          throw new IllegalStateException("unexpected " + input);
      case Input.Synced _, Input.Stop _ -> {
        return;
      }
    }
    long dueMs = loop.runUntilIdle(this::poll);
    if (dueMs != timerDueMs) {
      timerDueMs = dueMs;
      out.accept(
          new Output.SetTimer(0, TimeUnit.MILLISECONDS.toNanos(dueMs - loop.milliseconds())));
    }
  }

  private void poll() {
    raft.poll();
    out.poll();
    out.checkVoters();
    snapshotAfter(snapshotEntries);
  }

  private void start(Input.Start start) {
    int id = start.node();
    Map<String, String> settings = start.settings();
    snapshotEntries = Integer.parseInt(settings.get("snapshot-entries"));
    log = new Journal(out, Boolean.parseBoolean(settings.get("skip-flush")));
    log.recover(start.files());
    channel = new Channel(id, start.seed(), loop, out, this::handle);
    boolean isDynamic = Boolean.parseBoolean(settings.get("dynamic-quorum"));
    if (isDynamic && log.latestSnapshot().isEmpty() && start.members().contains(id)) {
      format(start.members());
    }
    Map<Integer, InetSocketAddress> addresses = new TreeMap<>();
    start.members().forEach(member -> addresses.put(member, Channel.address(member)));
    raft =
        Clients.create(
            key(id),
            Channel.endpoints(id),
            isDynamic ? addresses.values() : List.of(),
            config(settings),
            channel,
            log,
            loop,
            start.seed());
    VoteFile votes = new VoteFile(start.files(), out);
    raft.initialize(isDynamic ? Map.of() : addresses, votes, new Metrics(loop), _ -> {});
    raft.register(machine);
    quorum = Clients.quorum(raft);
    out.watch(raft, log, votes);
  }

  /// The timeouts are a tenth of Kafka's defaults.
  private static QuorumConfig config(Map<String, String> settings) {
    Map<String, Object> values =
        Map.of(
            "controller.quorum.election.timeout.ms",
            100,
            "controller.quorum.election.backoff.max.ms",
            100,
            "controller.quorum.fetch.timeout.ms",
            200,
            "controller.quorum.request.timeout.ms",
            Channel.TIMEOUT_MS,
            "controller.quorum.retry.backoff.ms",
            2,
            "controller.quorum.append.linger.ms",
            settings.get("linger-ms"),
            "controller.quorum.fetch.max.bytes",
            settings.get("fetch-bytes"),
            "controller.quorum.fetch.snapshot.max.bytes",
            settings.get("fetch-bytes"));
    return new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, values, false));
  }

  /// Writes the initial voters to a snapshot, like `kafka-storage format --initial-controllers`.
  private void format(List<Integer> members) {
    Map<Integer, VoterSet.VoterNode> voters = new TreeMap<>();
    for (int id : members) {
      voters.put(id, VoterSet.VoterNode.of(key(id), Channel.endpoints(id), Clients.VERSIONS));
    }
    new RecordsSnapshotWriter.Builder()
        .setTime(loop)
        .setMemoryPool(Clients.smallBuffers())
        .setVoterSet(Optional.of(VoterSet.fromMap(voters)))
        .setRawSnapshotWriter(log.createNewSnapshot(Snapshots.BOOTSTRAP_SNAPSHOT_ID).orElseThrow())
        .build(new StringSerde())
        .freeze();
  }

  private static ReplicaKey key(int node) {
    return ReplicaKey.of(node, new Uuid(1, node));
  }

  private void handle(ApiMessage request, Consumer<ApiMessage> reply) {
    short version = request.highestSupportedVersion();
    raft.handle(new RaftRequest.Inbound(Channel.LISTENER, 0, version, request, loop.milliseconds()))
        .thenAccept(response -> reply.accept(response.data()))
        .exceptionally(failure -> {
          // The future would swallow the exception.
          loop.schedule(
              0,
              () -> {
                throw new IllegalStateException("could not reply", failure);
              });
          return null;
        });
  }

  private void asLeader(long id, Runnable action) {
    if (quorum.isLeader()) {
      action.run();
    } else {
      out.accept(Reply.redirect(id, quorum.hasRemoteLeader() ? quorum.leaderIdOrSentinel() : 0));
    }
  }

  private void propose(long id, String command) {
    long offset = raft.prepareAppend(quorum.epoch(), List.of(command));
    machine.replyOnCommit(new OffsetAndEpoch(offset, quorum.epoch()), id, command);
    raft.schedulePreparedAppend();
  }

  /// The caller can't choose the successor of a KRaft leader.
  private void resign(long id) {
    raft.resign(quorum.epoch());
    out.accept(Reply.ok(id, ""));
  }

  /// Adds or removes one node. The simulator repeats the request until it succeeds.
  private void setMembers(long id, List<Integer> wanted) {
    KRaftControlRecordStateMachine state = Clients.partitionState(raft);
    List<Integer> voters = Reporter.numbers(state.lastVoterSet());
    List<Integer> added = wanted.stream().filter(node -> !voters.contains(node)).toList();
    List<Integer> removed = voters.stream().filter(node -> !wanted.contains(node)).toList();
    Consumer<ApiMessage> retry = response -> out.accept(Reply.fail(id, response.toString()));
    if (!added.isEmpty()) {
      int node = added.getFirst();
      handle(
          RaftUtil.addVoterRequest(
              Clients.CLUSTER_ID, Channel.TIMEOUT_MS, key(node), Channel.endpoints(node), true),
          retry);
    } else if (!removed.isEmpty()) {
      handle(RaftUtil.removeVoterRequest(Clients.CLUSTER_ID, key(removed.getFirst())), retry);
    } else if (quorum
        .leaderStateOrThrow()
        .changeVoterState()
        .isOperationPending(loop.milliseconds())) {
      out.accept(Reply.fail(id, "a membership change is in progress"));
    } else {
      // The entry confirms that the voters are committed, and that this node still leads.
      propose(id, KeyValueMachine.NO_OP);
    }
  }

  /// Takes a snapshot if at least this many entries have been applied since the last one.
  private void snapshotAfter(int entries) {
    OffsetAndEpoch applied = machine.applied();
    if (applied.offset() - log.startOffset() >= entries) {
      machine.save(raft.createSnapshot(applied, 0).orElseThrow());
      log.deleteBeforeSnapshot(applied);
    }
  }
}
