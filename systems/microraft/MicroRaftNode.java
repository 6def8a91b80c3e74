import dev.labrys.sdk.ProtocolServer;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Output.Reply;
import io.microraft.MembershipChangeMode;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.NotLeaderException;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.message.RaftMessage;
import io.microraft.transport.Transport;
import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Runs a MicroRaft node in the simulator, as its executor, clock and transport.
final class MicroRaftNode implements Node, RaftNodeExecutor, Transport {
  /// MicroRaft's timeouts are whole seconds. Its clock runs this much faster than the simulator's.
  private static final int SPEEDUP = 20;

  private static final Instant BOOT_TIME = Instant.parse("2025-01-01T00:00:00Z");

  private final Reporter out = new Reporter();
  private final Contract contract = new Contract(out);
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Map<Integer, Runnable> timers = new HashMap<>();
  private int lastTimer;
  private long nowNanos;
  private String reads;
  private RaftNode raft;

  private record Endpoint(Integer getId) implements RaftEndpoint, Serializable {}

  public static void main(String[] args) throws IOException {
    ProtocolServer.serve(
        MicroRaftNode::new,
        EnumSet.of(
            Feature.STATE,
            Feature.LOG,
            Feature.APPLY,
            Feature.DURABLE,
            Feature.MESSAGES,
            Feature.MEMBERS,
            Feature.CONFIG_AT_APPEND,
            Feature.TRANSFER,
            Feature.SNAPSHOT,
            Feature.READ_INDEX,
            Feature.FLEXIBLE));
  }

  @Override
  public void step(long nowNanos, Input input, Consumer<Output> outputs) {

    this.nowNanos = nowNanos;
    out.outputs = outputs;
    switch (input) {
      case Input.Start start -> start(start);
      case Input.Message message -> raft.handle((RaftMessage) Codec.decode(message.data()));
      case Input.Timer(int id) -> execute(timers.remove(id));
      case Input.Request(long id, byte[] data) ->
          reply(id, request(id, new String(data, StandardCharsets.UTF_8)));
      case Input.SetMembers(long id, List<Integer> voters, _) -> setMembers(id, voters);
      case Input.Campaign _, Input.Closed _ ->
          throw new IllegalStateException("unexpected " + input);
      case Input.Transfer(long id, int target) ->
          reply(id, raft.transferLeadership(new Endpoint(target)));
      case Input.TakeSnapshot(long id) -> reply(id, raft.takeSnapshot());
      case Input.Synced _, Input.Stop _ -> {}
    }
    while (!tasks.isEmpty()) {
      tasks.remove().run();
      out.poll();
      contract.afterTask();
    }
  }

  private void start(Input.Start start) {
    reads = start.settings().get("reads");
    InstantSource clock = () -> BOOT_TIME.plusNanos(nowNanos * SPEEDUP);
    Journal journal = new Journal(out, contract);
    RaftNode.RaftNodeBuilder builder =
        RaftNode.newBuilder()
            .setGroupId("group")
            .setConfig(config(start.settings()))
            .setExecutor(this)
            .setTransport(this)
            .setClock(clock.withZone(ZoneOffset.UTC))
            .setRandom(new Random(start.seed()))
            .setStore(journal)
            .setRaftNodeReportListener(contract::reported)
            .setStateMachine(new KeyValueMachine(out, contract));
    List<RaftEndpoint> members = start.members().stream().<RaftEndpoint>map(Endpoint::new).toList();
    journal
        .recover(start.files().getOrDefault(Journal.FILE, new byte[0]))
        .ifPresentOrElse(
            builder::setRestoredState,
            () ->
                builder
                    .setLocalEndpoint(new Endpoint(start.node()))
                    .setInitialGroupMembers(members));
    raft = builder.build();
    contract.watch((RaftNodeImpl) raft);
    out.watch(((RaftNodeImpl) raft).state());
    raft.start()
        .exceptionally(failure -> {
          out.accept(new Output.Crash("could not start: " + Output.Crash.of(failure).reason()));
          return null;
        });
  }

  private static RaftConfig config(Map<String, String> settings) {
    return RaftConfig.newBuilder()
        .setLeaderElectionTimeoutMillis(2000)
        .setLeaderHeartbeatPeriodSecs(1)
        .setLeaderHeartbeatTimeoutSecs(3)
        .setCommitCountToTakeSnapshot(Integer.parseInt(settings.get("snapshot-threshold")))
        .setAppendEntriesRequestBatchSize(Integer.parseInt(settings.get("batch-size")))
        .setMaxPendingLogEntryCount(Integer.parseInt(settings.get("max-pending-entries")))
        .setTransferSnapshotsFromFollowersEnabled(
            Boolean.parseBoolean(settings.get("snapshots-from-followers")))
        .build();
  }

  private CompletableFuture<Ordered<Object>> request(long id, String command) {
    if (!command.startsWith("get ") || reads.equals("log")) {
      return replicate(command);
    }
    QueryPolicy policy = QueryPolicy.valueOf(reads.toUpperCase(Locale.ROOT));
    Object query = new KeyValueMachine.Query(id, command, policy == QueryPolicy.LEADER_LEASE);
    return contract.checked(
        "Read Result",
        raft.query(query, policy, Optional.empty(), Optional.empty()),
        query::equals);
  }

  private CompletableFuture<Ordered<Object>> replicate(String command) {
    // Different requests may have equal commands.
    return contract.checked(
        "Write Result", raft.replicate(command), operation -> operation == command);
  }

  /// Adds or removes one node. The simulator repeats the request until it succeeds.
  private void setMembers(long id, List<Integer> wanted) {
    RaftEndpoint leader = raft.getTerm().getLeaderEndpoint();
    if (!raft.getLocalEndpoint().equals(leader)) {
      out.accept(Reply.redirect(id, Reporter.number(leader)));
      return;
    }
    List<Integer> voters = Reporter.numbers(raft.getCommittedMembers().getVotingMembers());
    List<Integer> added = wanted.stream().filter(node -> !voters.contains(node)).toList();
    List<Integer> removed = voters.stream().filter(node -> !wanted.contains(node)).toList();
    if (added.isEmpty() && removed.isEmpty() && raft.getStatus() == RaftNodeStatus.ACTIVE) {
      // The entry confirms that this node still leads.
      reply(id, replicate(KeyValueMachine.NO_OP));
      return;
    }
    if (!added.isEmpty()) {
      changeMembership(
          new Endpoint(added.getFirst()), MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER);
    } else if (!removed.isEmpty()) {
      changeMembership(new Endpoint(removed.getFirst()), MembershipChangeMode.REMOVE_MEMBER);
    }
    out.accept(Reply.fail(id, "a membership change is in progress"));
  }

  private void changeMembership(Endpoint member, MembershipChangeMode mode) {
    contract.checked(
        "Membership Result",
        raft.changeMembership(member, mode, raft.getCommittedMembers().getLogIndex()),
        operation ->
            operation instanceof UpdateRaftGroupMembersOp change
                && change.getEndpoint().equals(member)
                && change.getMode() == mode
                && change.getVotingMembers().contains(member)
                    == (mode != MembershipChangeMode.REMOVE_MEMBER));
  }

  private void reply(long id, CompletableFuture<? extends Ordered<?>> future) {
    future.whenComplete((done, failure) ->
        out.accept(
            switch (failure) {
              case null -> Reply.ok(id, done.getResult() instanceof String text ? text : "");
              case NotLeaderException e -> Reply.redirect(id, Reporter.number(e.getLeader()));
              case CannotReplicateException _ -> Reply.fail(id, "cannot replicate");
              default -> Reply.unknown(id, failure.getClass().getSimpleName());
            }));
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
  }

  @Override
  public void submit(Runnable task) {
    tasks.add(task);
  }

  @Override
  public void schedule(Runnable task, long delay, TimeUnit unit) {
    timers.put(++lastTimer, task);
    out.accept(new Output.SetTimer(lastTimer, unit.toNanos(delay) / SPEEDUP));
  }

  @Override
  public void send(RaftEndpoint target, RaftMessage message) {
    // A follower that completes a snapshot replies to its leader even if it knows none. A real
    // transport would throw, and MicroRaft logs that.
    Objects.requireNonNull(target, "target");
    out.accept(
        new Output.Send(Reporter.number(target), Codec.encode(message), Reporter.summary(message)));
    contract.checkHardState();
  }

  @Override
  public boolean isReachable(RaftEndpoint endpoint) {
    return true;
  }
}
