import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import dev.labrys.sdk.server.EventFile;
import dev.labrys.sdk.server.KeyValues;
import dev.labrys.sdk.server.LineServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/// A key/value node built on SOFAJRaft.
final class JraftNode extends StateMachineAdapter implements KeyValues.Replica {
  private static final String SNAPSHOT_FILE = "values";
  private static final String GROUP = "labrys";
  private static final boolean HAS_BARRIERS = Boolean.getBoolean("barriers");
  private static final boolean IS_OBSERVED = Boolean.getBoolean("report-votes");

  private final KeyValues values = new KeyValues();
  private final Reads reads;
  private final EventFile events;
  private final Configuration all;
  private final RpcServer server;
  private final Node node;

  /// Requests wait for this, because the library must not be called before `init` returns.
  private volatile CompletableFuture<Void> initialized = CompletableFuture.completedFuture(null);

  private volatile String status = "";
  private volatile long snapshotIndex;

  /// The last applied configuration; empty before the first.
  private String configuration = "";

  private enum Reads {
    LINEARIZABLE,
    LOCAL
  }

  private JraftNode(
      PeerId self, Configuration all, NodeOptions options, Path data, Reads reads, EventFile events)
      throws IOException {
    this.reads = reads;
    this.events = events;
    this.all = all;
    options.setInitialConf(all.copy());
    options.setFsm(this);
    options.setLogUri(data.resolve("log").toString());
    options.setRaftMetaUri(createDirectory(data.resolve("meta")));
    options.setSnapshotUri(createDirectory(data.resolve("snapshots")));
    // The default server would listen on all interfaces.
    server =
        new BoltRpcServer(
            new com.alipay.remoting.rpc.RpcServer(self.getIp(), self.getPort(), true));
    RaftRpcServerFactory.addRaftRequestProcessors(server);
    NodeManager.getInstance().addAddress(self.getEndpoint());
    // The callbacks need the node, and may run before its initialization has finished.
    node =
        IS_OBSERVED
            ? new ObservedNode(GROUP, self, all.getPeers(), events)
            : RaftServiceFactory.createRaftNode(GROUP, self);
  }

  /// With a delay, peers and clients connect first, as to a server that several groups share.
  private void start(NodeOptions options, int delayMillis) {
    if (delayMillis == 0) {
      requireStarted(node.init(options) && server.init(null));
      return;
    }
    requireStarted(server.init(null));
    initialized = new CompletableFuture<>();
    Runnable init =
        () -> {
          requireStarted(node.init(options));
          initialized.complete(null);
        };
    Thread.Builder thread =
        Thread.ofPlatform().name("init").uncaughtExceptionHandler((_, e) -> exit(e));
    CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS, thread::start)
        .execute(init);
  }

  private static void requireStarted(boolean hasStarted) {
    if (!hasStarted) {
      throw new IllegalStateException("the node failed to start");
    }
  }

  private static void exit(Throwable cause) {
    cause.printStackTrace();
    System.exit(1);
  }

  /// The library would create the directory without syncing its parent.
  private static String createDirectory(Path directory) throws IOException {
    Files.createDirectories(directory);
    KeyValues.sync(directory.getParent());
    return directory.toString();
  }

  /// @param args the peer host and port, the client host and port, the data directory, the read
  ///   mode, the maximum election timeout in milliseconds, the snapshot interval in seconds, the
  ///   event file, and `HOST:PORT` for each node
  static void main(String... args) throws IOException {
    // The library's threads would keep the process alive after a failed start.
    Thread.currentThread().setUncaughtExceptionHandler((_, e) -> exit(e));
    Configuration all = new Configuration();
    Arrays.stream(args).skip(9).map(PeerId::parsePeer).forEach(all::addPeer);
    PeerId self = new PeerId(args[0], Integer.parseInt(args[1]));
    Reads reads = Reads.valueOf(args[5].toUpperCase());
    NodeOptions options = new NodeOptions();
    // The library adds a random delay to its election timeout.
    options.setElectionTimeoutMs(Integer.parseInt(args[6]) / 2);
    options.getRaftOptions().setMaxElectionDelayMs(options.getElectionTimeoutMs());
    options.setSnapshotIntervalSecs(Integer.parseInt(args[7]));
    options.getRaftOptions().setMaxBodySize(Integer.getInteger("batch-bytes"));
    options.getRaftOptions().setMaxByteCountPerRpc(Integer.getInteger("snapshot-chunk-bytes"));
    options.getRaftOptions().setReplicatorPipeline(Boolean.getBoolean("pipeline"));
    if (System.getProperty("labrys.simulated") != null) {
      options.setServiceFactory(new FileLog.Factory());
    }
    JraftNode node =
        new JraftNode(
            self, all, options, Path.of(args[4]), reads, new EventFile(args[8], IS_OBSERVED));
    node.start(options, Integer.getInteger("init-delay"));
    LineServer.serve(args[2], Integer.parseInt(args[3]), node, Thread.ofVirtual().factory());
  }

  /// A command that this node has proposed.
  private record Proposal(String command, CompletableFuture<String> result) implements Closure {
    @Override
    public void run(Status status) {
      result.completeExceptionally(new IOException(status.toString()));
    }
  }

  @Override
  public void onApply(Iterator entries) {
    for (; entries.hasNext(); entries.next()) {
      String command = decode(entries.getData());
      reportSkipped(entries.getIndex() - 1);
      events.apply(entries.getIndex(), new EventFile.Entry(entries.getTerm(), command));
      String value = values.apply(entries.getIndex(), command);
      if (entries.done() instanceof Proposal(String proposed, CompletableFuture<String> result)) {
        events.require(
            proposed.equals(command),
            "Write Result",
            "entry %d holds '%s', but came with the closure of '%s'",
            entries.getIndex(),
            command,
            proposed);
        result.complete(value);
      }
    }
  }

  /// Reports the entries without a command, which the library does not pass to [#onApply].
  private void reportSkipped(long lastIndex) {
    for (long index = events.appliedIndex() + 1; index <= lastIndex; index++) {
      LogEntry entry = log().getEntry(index);
      events.require(
          entry.getType() != EntryType.ENTRY_TYPE_DATA,
          "Apply Order",
          "the command in entry %d was not passed to the state machine",
          index);
      EventFile.Entry decoded = decode(entry);
      if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
        configuration = decoded.command();
      }
      events.apply(index, decoded);
    }
  }

  private static EventFile.Entry decode(LogEntry entry) {
    return new EventFile.Entry(
        entry.getId().getTerm(),
        entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION
            ? describe(entry.getPeers(), Objects.requireNonNullElse(entry.getOldPeers(), List.of()))
            : decode(entry.getData()));
  }

  private static String describe(List<?> peers, List<?> oldPeers) {
    return "the peers %s and old peers %s".formatted(sorted(peers), sorted(oldPeers));
  }

  private static List<String> sorted(List<?> peers) {
    return peers.stream().map(Object::toString).sorted().toList();
  }

  @Override
  public void onSnapshotSave(SnapshotWriter writer, Closure done) {
    try {
      values.save(Path.of(writer.getPath(), SNAPSHOT_FILE));
    } catch (IOException e) {
      done.run(new Status(RaftError.EIO, "%s", e));
      return;
    }
    writer.addFile(SNAPSHOT_FILE);
    snapshotIndex = values.applied();
    // The public getter would wait for the node's lock, and throws if the node is in error.
    reportSkipped(fsmCaller().getLastAppliedIndex());
    SnapshotMeta meta = writer.getCurrentMeta();
    String saved = describe(meta.getPeersList(), meta.getOldPeersList());
    events.require(
        meta.getLastIncludedIndex() == events.appliedIndex() && saved.equals(configuration),
        "Snapshot Metadata",
        "a snapshot after entry %d with %s is saved as one after entry %d with %s",
        events.appliedIndex(),
        configuration,
        meta.getLastIncludedIndex(),
        saved);
    events.snapshot();
    done.run(Status.OK());
  }

  @Override
  public boolean onSnapshotLoad(SnapshotReader reader) {
    try {
      values.load(Path.of(reader.getPath(), SNAPSHOT_FILE));
    } catch (IOException e) {
      e.printStackTrace();
      return false;
    }
    snapshotIndex = values.applied();
    SnapshotMeta snapshot = reader.load();
    configuration = describe(snapshot.getPeersList(), snapshot.getOldPeersList());
    events.restore(snapshot.getLastIncludedIndex(), snapshot.getLastIncludedTerm());
    return true;
  }

  @Override
  public String read(String request) throws Exception {
    initialized.join();
    if (reads == Reads.LINEARIZABLE) {
      long appliedBefore = values.applied();
      CompletableFuture<Long> caughtUp = new CompletableFuture<>();
      node.readIndex(
          new byte[0],
          new ReadIndexClosure() {
            @Override
            public void run(Status status, long index, byte[] context) {
              if (status.isOk()) {
                caughtUp.complete(index);
              } else {
                caughtUp.completeExceptionally(new IOException(status.toString()));
              }
            }
          });
      long index = caughtUp.get();
      long applied = fsmCaller().getLastAppliedIndex();
      events.require(
          appliedBefore <= index && index <= applied,
          "Read Index",
          "a read got the index %d, although entry %d was applied when it arrived, and entry %d"
              + " when it was released",
          index,
          appliedBefore,
          applied);
    }
    return values.apply(request);
  }

  /// Checks leadership before proposing. JRaft returns the same error whether the node was never
  /// the leader or lost leadership after appending, so a later error means an unknown outcome.
  @Override
  public String write(String command) throws Exception {
    initialized.join();
    if (!node.isLeader()) {
      throw LineServer.Refused.notLeader();
    }
    CompletableFuture<String> result = new CompletableFuture<>();
    ByteBuffer data = ByteBuffer.wrap(command.getBytes(StandardCharsets.US_ASCII));
    node.apply(new Task(data, new Proposal(command, result)));
    return result.get();
  }

  @Override
  public void onLeaderStart(long term) {
    status = "leader " + term;
  }

  @Override
  public void onLeaderStop(Status reason) {
    status = status.replace("leader", "follower");
  }

  @Override
  public void onStartFollowing(LeaderChangeContext leader) {
    status = "follower " + leader.getTerm();
  }

  @Override
  public String status() throws IOException, LineServer.Refused {
    if (!initialized.isDone()) {
      throw new LineServer.Refused("starting");
    }
    sample(log());
    if (status.isEmpty()) {
      throw new LineServer.Refused("no status yet");
    }
    return "%s %s snapshot=%d".formatted(status, values.status(), snapshotIndex);
  }

  private void sample(LogManager log) throws IOException {
    Lock lock = (Lock) ObservedNode.get(log, "readLock");
    lock.lock();
    try {
      events.sample(index -> {
        LogEntry entry = log.getEntry(index);
        return entry == null ? null : decode(entry);
      });
    } finally {
      lock.unlock();
    }
  }

  /// The library has no public access to uncommitted entries.
  private LogManager log() {
    return (LogManager) ObservedNode.get(node, "logManager");
  }

  private FSMCaller fsmCaller() {
    return (FSMCaller) ObservedNode.get(node, "fsmCaller");
  }

  /// The leader may still send this buffer to a follower, so its position must not change.
  private static String decode(ByteBuffer data) {
    return data == null ? "" : StandardCharsets.US_ASCII.decode(data.duplicate()).toString();
  }

  /// Without a barrier, a deposed leader would confirm that there is nothing to change.
  @Override
  public void setMember(String name, boolean isMember) throws Exception {
    initialized.join();
    if (HAS_BARRIERS || node.listPeers().contains(peer(name)) == isMember) {
      write("get members");
    }
    Configuration members = new Configuration(node.listPeers());
    members.removePeer(peer(name));
    if (isMember) {
      members.addPeer(peer(name));
    }
    CompletableFuture<Status> result = new CompletableFuture<>();
    events.propose(
        members.getPeers().stream().map(peer -> all.getPeers().indexOf(peer) + 1).toList());
    node.changePeers(members, result::complete);
    requireOk(result.get());
  }

  @Override
  public void transfer(String name) throws IOException {
    initialized.join();
    requireOk(node.transferLeadershipTo(peer(name)));
  }

  @Override
  public void snapshot() {
    initialized.join();
    node.snapshot(_ -> {});
  }

  /// The nodes are named `n1`, `n2` and so on, in the order of `all`.
  private PeerId peer(String name) {
    return all.getPeers().get(Integer.parseInt(name.substring(1)) - 1);
  }

  private static void requireOk(Status status) throws IOException {
    if (!status.isOk()) {
      throw new IOException(status.toString());
    }
  }
}
