import dev.labrys.sdk.server.EventFile;
import dev.labrys.sdk.server.KeyValues;
import dev.labrys.sdk.server.LineServer;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.AutoCloseableLock;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.SizeInBytes;

/// A key/value node built on Apache Ratis. Requests go directly to the in-process server, so they
/// are never retried.
final class RatisNode extends BaseStateMachine implements KeyValues.Replica {
  static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));

  private static final long ADMIN_TIMEOUT_MILLIS = 3000;
  private static final long TYPICAL_ENTRY_BYTES = 80;
  private static final boolean HAS_BARRIERS = Boolean.getBoolean("barriers");
  private static final boolean IS_OBSERVED = Boolean.getBoolean("report-votes");

  private final KeyValues values = new KeyValues();
  private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();
  private final AtomicBoolean isRestarting = new AtomicBoolean();
  private final RaftGroup initialGroup;
  private final RaftServer server;
  private final Reads reads;
  private final EventFile events;
  private volatile long snapshotIndex;

  private enum Reads {
    /// Reads go through the log.
    LOG,
    /// Ratis's option `LINEARIZABLE`, which in 3.3.0 lets a deposed leader answer some reads.
    LINEARIZABLE,
    /// Ratis's default: the leader answers from its own state.
    DEFAULT
  }

  private RatisNode(
      String id, List<RaftPeer> peers, RaftProperties properties, Reads reads, EventFile events)
      throws IOException {
    this.reads = reads;
    this.events = events;
    if (reads == Reads.LINEARIZABLE) {
      properties.set("raft.server.read.option", "LINEARIZABLE");
    }
    RaftPeerId self = RaftPeerId.valueOf(id);
    initialGroup = RaftGroup.valueOf(GROUP, peers);
    Parameters parameters = new Parameters();
    if (IS_OBSERVED) {
      properties.set("raft.rpc.type", ObservedRpc.class.getName());
      parameters.put(ObservedRpc.EVENTS, events, EventFile.class);
    }
    server =
        RaftServer.newBuilder()
            .setParameters(parameters)
            .setServerId(self)
            .setGroup(initialGroup)
            .setProperties(properties)
            .setStateMachine(this)
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    server.start();
    if (IS_OBSERVED) {
      ObservedRpc.reportRecovery(server.getDivision(GROUP), events);
    }
  }

  /// Starts a node. System properties that begin with `raft.` are passed to Ratis.
  ///
  /// @param args the node name, the peer host and port, the client host and port, the data
  ///   directory, the read mode, the maximum election timeout in milliseconds, the snapshot
  ///   threshold, the sizes of preallocation and of the write buffer, the event file, and
  ///   `NAME=HOST:PORT` for each node
  static void main(String... args) throws IOException {
    // The library's threads would keep the process alive after a failed start.
    Thread.currentThread().setUncaughtExceptionHandler((_, e) -> halt(e));
    RaftProperties properties = new RaftProperties();
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("raft."))
        .forEach(name -> properties.set(name, System.getProperty(name)));
    String transport = System.getProperty("raft.rpc.type");
    properties.set("raft." + transport + ".server.host", args[1]);
    properties.set("raft." + transport + ".server.port", args[2]);
    properties.set("raft.server.rpc.timeout.min", Integer.parseInt(args[7]) / 2 + "ms");
    properties.set("raft.server.rpc.timeout.max", args[7] + "ms");
    configureSnapshots(properties, Integer.parseInt(args[8]));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(args[9]));
    SizeInBytes buffer = SizeInBytes.valueOf(args[10]);
    RaftServerConfigKeys.Log.setWriteBufferSize(properties, buffer);
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(
        properties, SizeInBytes.valueOf(buffer.getSize() / 2));
    RaftServerConfigKeys.setStorageDir(properties, List.of(new File(args[5])));
    List<RaftPeer> peers =
        Arrays.stream(args)
            .skip(12)
            .map(peer -> peer.split("="))
            .map(peer -> RaftPeer.newBuilder().setId(peer[0]).setAddress(peer[1]).build())
            .toList();
    Reads reads = Reads.valueOf(args[6].toUpperCase());
    RatisNode node =
        new RatisNode(args[0], peers, properties, reads, new EventFile(args[11], IS_OBSERVED));
    LineServer.serve(args[3], Integer.parseInt(args[4]), node, Thread.ofVirtual().factory());
  }

  private static void halt(Throwable cause) {
    cause.printStackTrace();
    Runtime.getRuntime().halt(1);
  }

  /// @param threshold the number of entries between snapshots, or 0 to take them only on request
  private static void configureSnapshots(RaftProperties properties, int threshold) {
    RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
    if (threshold > 0) {
      RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
      RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, threshold);
      // Purge the log early, so that a lagging follower needs a snapshot. Ratis purges whole
      // segments.
      RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
      RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
      RaftServerConfigKeys.Log.setSegmentSizeMax(
          properties, SizeInBytes.valueOf(threshold * TYPICAL_ENTRY_BYTES));
    }
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    snapshots.init(storage);
    reinitialize();
  }

  /// Ratis pauses the state machine before it installs a snapshot, and then reinitializes it.
  @Override
  public synchronized void pause() {
    if (getLifeCycleState() == LifeCycle.State.RUNNING) {
      getLifeCycle().transition(LifeCycle.State.PAUSING);
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    }
  }

  @Override
  public synchronized void reinitialize() throws IOException {
    getLifeCycle().transition(LifeCycle.State.STARTING);
    SingleFileSnapshotInfo snapshot = snapshots.loadLatestSnapshot();
    if (snapshot != null) {
      values.load(snapshot.getFile().getPath());
      setLastAppliedTermIndex(snapshot.getTermIndex());
      snapshotIndex = snapshot.getIndex();
      events.restore(snapshot.getIndex(), snapshot.getTerm());
    }
    getLifeCycle().transition(LifeCycle.State.RUNNING);
  }

  /// Runs on the thread that applies entries. The lock keeps Ratis from replacing the snapshot
  /// directory at the same time.
  @Override
  public synchronized long takeSnapshot() throws IOException {
    TermIndex last = getLastAppliedTermIndex();
    if (last.getIndex() <= 0 || getLifeCycleState() != LifeCycle.State.RUNNING) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    File file = snapshots.getSnapshotFile(last.getTerm(), last.getIndex());
    values.save(file.toPath());
    FileInfo saved = new FileInfo(file.toPath(), MD5FileUtil.computeAndSaveMd5ForFile(file));
    // Without its checksum file, a restart would prefer an older snapshot, whose log is purged.
    KeyValues.sync(file.toPath().getParent());
    snapshots.updateLatestSnapshot(new SingleFileSnapshotInfo(saved, last));
    snapshotIndex = last.getIndex();
    events.snapshot();
    return snapshotIndex;
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return snapshots;
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    values.skip(index);
    // Events start at index 1. Entry 0 is the first leader's configuration.
    if (index > 0) {
      events.apply(index, new EventFile.Entry(term, ""));
    }
    super.notifyTermIndexUpdated(term, index);
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    EventFile.Entry decoded = decode(entry);
    events.apply(entry.getIndex(), decoded);
    String result = values.apply(entry.getIndex(), decoded.command());
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    return CompletableFuture.completedFuture(
        Message.valueOf(describe(entry.getIndex(), decoded.command()) + result));
  }

  /// Returns the start of the result of an entry, which shows that a reply belongs to its request.
  private static String describe(long index, String command) {
    return "entry " + index + " with '" + command + "' gave ";
  }

  @Override
  public CompletableFuture<Message> query(Message request) {
    String result = values.apply(request.getContent().toStringUtf8());
    return CompletableFuture.completedFuture(Message.valueOf(result));
  }

  @Override
  public String read(String request) throws Exception {
    if (reads == Reads.LOG) {
      return write(request);
    }
    try {
      return text(submit(RaftClientRequest.readRequestType(), request));
    } catch (NotLeaderException _) {
      throw LineServer.Refused.notLeader();
    }
  }

  /// Checks leadership before proposing. Ratis throws the same exception whether the node was never
  /// the leader or lost leadership after appending, so a later error means an unknown outcome.
  @Override
  public String write(String command) throws Exception {
    if (!(HAS_BARRIERS ? info().isLeaderReady() : info().isLeader())) {
      throw LineServer.Refused.notLeader();
    }
    RaftClientReply reply = submit(RaftClientRequest.writeRequestType(), command);
    String prefix = describe(reply.getLogIndex(), command);
    events.require(
        text(reply).startsWith(prefix),
        "Write Result",
        "the reply to '%s' names entry %d, but says that %s",
        command,
        reply.getLogIndex(),
        text(reply));
    return text(reply).substring(prefix.length());
  }

  private static String text(RaftClientReply reply) {
    return reply.getMessage().getContent().toStringUtf8();
  }

  private RaftClientReply submit(RaftClientRequest.Type type, String text) throws IOException {
    RaftClientReply reply =
        server.submitClientRequest(
            RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(GROUP)
                .setCallId(calls.incrementAndGet())
                .setType(type)
                .setMessage(Message.valueOf(text))
                .build());
    requireSuccess(reply);
    return reply;
  }

  /// Reads the role and term under the lock that Ratis holds to change them. Otherwise a new term
  /// with the old role would look like a second leader.
  @Override
  public String status() throws IOException, LineServer.Refused {
    RaftServer.Division division = server.getDivision(GROUP);
    if (isRestarting.get()) {
      throw new LineServer.Refused("restarting");
    }
    sample((RaftLogBase) division.getRaftLog());
    synchronized (division) {
      DivisionInfo info = division.getInfo();
      String role = info.isLeader() ? "leader" : "follower";
      return "%s %d %s snapshot=%d"
          .formatted(role, info.getCurrentTerm(), values.status(), snapshotIndex);
    }
  }

  private void sample(RaftLogBase log) throws IOException {
    try (AutoCloseableLock _ = log.readLock()) {
      // Ratis purges whole segments, so obsolete entries may remain before an installed snapshot.
      events.sample(index -> {
        LogEntryProto entry = index < log.getSnapshotIndex() ? null : log.get(index);
        return entry == null ? null : decode(entry);
      });
    }
  }

  private static EventFile.Entry decode(LogEntryProto entry) {
    return new EventFile.Entry(
        entry.getTerm(), entry.getStateMachineLogEntry().getLogData().toStringUtf8());
  }

  @Override
  public void setMember(String name, boolean isMember) throws Exception {
    if (!info().isLeader()) {
      throw LineServer.Refused.notLeader();
    }
    RaftPeer peer = initialGroup.getPeer(RaftPeerId.valueOf(name));
    List<RaftPeer> current = members();
    List<RaftPeer> next = new ArrayList<>(current);
    next.remove(peer);
    if (isMember) {
      next.add(peer);
    }
    if (next.size() == current.size()) {
      // Ratis would confirm this without a quorum, even on a deposed leader.
      write("get members");
    }
    events.propose(next.stream().map(RaftPeer::getId).map(ObservedRpc::number).toList());
    SetConfigurationRequest.Arguments change =
        SetConfigurationRequest.Arguments.newBuilder()
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(current)
            .setServersInNewConf(next)
            .build();
    requireSuccess(
        server.setConfiguration(
            new SetConfigurationRequest(
                client, server.getId(), GROUP, calls.incrementAndGet(), change)));
  }

  private List<RaftPeer> members() throws IOException {
    return List.copyOf(server.getDivision(GROUP).getRaftConf().getCurrentPeers());
  }

  /// Ratis shuts down a candidate when it learns of its removal.
  @Override
  public void notifyServerShutdown(RoleInfoProto role, boolean isWholeServer) {
    if (!isWholeServer) {
      restartLater();
    }
  }

  /// Ratis shuts down a leader that has removed itself. A member that stops after an error stays
  /// down.
  @Override
  public void close() throws IOException {
    if (!isRestarting.get() && !members().contains(initialGroup.getPeer(getId()))) {
      restartLater();
    }
  }

  private void restartLater() {
    if (isRestarting.compareAndSet(false, true)) {
      Thread.ofPlatform().name("restart").start(this::restart);
    }
  }

  /// Reopens the group with its data, so that this node can be added again.
  private void restart() {
    try {
      requireSuccess(
          server.groupManagement(
              GroupManagementRequest.newRemove(
                  client,
                  getId(),
                  calls.incrementAndGet(),
                  GROUP,
                  /* deleteDirectory= */ false,
                  /* renameDirectory= */ false)));
      // A process must not apply an entry twice.
      takeSnapshot();
      pause();
      requireSuccess(
          server.groupManagement(
              GroupManagementRequest.newAdd(
                  client, getId(), calls.incrementAndGet(), initialGroup, /* format= */ false)));
      isRestarting.set(false);
    } catch (IOException | RuntimeException e) {
      halt(e);
    }
  }

  @Override
  public void transfer(String node) throws IOException {
    RaftPeerId target = RaftPeerId.valueOf(node);
    long call = calls.incrementAndGet();
    requireSuccess(
        server.transferLeadership(
            new TransferLeadershipRequest(
                client, server.getId(), GROUP, call, target, ADMIN_TIMEOUT_MILLIS)));
  }

  @Override
  public void snapshot() throws IOException {
    requireSuccess(
        server.snapshotManagement(
            SnapshotManagementRequest.newCreate(
                client, server.getId(), GROUP, calls.incrementAndGet(), ADMIN_TIMEOUT_MILLIS)));
  }

  private static void requireSuccess(RaftClientReply reply) throws IOException {
    if (!reply.isSuccess()) {
      throw reply.getException();
    }
  }

  private DivisionInfo info() throws IOException {
    return server.getDivision(GROUP).getInfo();
  }
}
