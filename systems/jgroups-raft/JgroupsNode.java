import dev.labrys.sdk.server.KeyValues;
import dev.labrys.sdk.server.LineServer;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jgroups.JChannel;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UDP;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.NO_DUPES;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.StateMachine;
import org.jgroups.raft.util.CommitTable;

/// A key/value node built on JGroups-raft. The stack has no `REDIRECT`, so only the leader accepts
/// requests.
final class JgroupsNode implements StateMachine, KeyValues.Replica {
  private static final Logger LIBRARY_LOG = Logger.getLogger("org.jgroups");

  /// Marks a read that is not in the log. The library passes both kinds to `apply`.
  private static final String UNLOGGED = "unlogged ";

  private static final Duration RESEND_INTERVAL = Duration.ofMillis(200);

  private final KeyValues values = new KeyValues();
  private final RAFT raft;
  private final Reads reads;

  private enum Reads {
    /// Reads go through the log.
    LOG,
    /// Reads use `getAsync`, which in 1.1.4 lets an isolated leader commit its log.
    ASYNC
  }

  private enum Resend {
    /// The library's behavior: the leader resends entries after it has been idle for the resend
    /// interval, so a follower does not catch up while clients are busy.
    IDLE,
    /// The leader resends all missing entries once per interval.
    ALWAYS
  }

  private static final class ResendingRaft extends RAFT {
    private long lastResendNanos = System.nanoTime();

    ResendingRaft() {
      setId(RAFT_ID);
    }

    @Override
    protected void process(List<Request> requests) {
      super.process(requests);
      CommitTable followers = commitTable();
      if (followers != null && System.nanoTime() - lastResendNanos > RESEND_INTERVAL.toNanos()) {
        // Each new entry that a follower rejects would limit the next resend to one entry.
        followers.forEach((_, follower) -> follower.sendSingleMessage(false));
        flushCommitTable();
        lastResendNanos = System.nanoTime();
      }
    }
  }

  private JgroupsNode(Reads reads, Resend resend, long maxLogSize) {
    this.reads = reads;
    raft = resend == Resend.ALWAYS ? new ResendingRaft() : new RAFT();
    raft.resendInterval(RESEND_INTERVAL.toMillis()).maxLogSize(maxLogSize);
  }

  /// @param args the node name, the client host and port, the data directory, the read mode, the
  ///   expected time of a failover in milliseconds, the resend mode, the maximum log size in bytes,
  ///   and `NAME=HOST:PORT` for each node
  static void main(String... args) throws Exception {
    Logger.getLogger("").getHandlers()[0].setLevel(Level.ALL);
    LIBRARY_LOG.setLevel(
        switch (System.getProperty("log-level")) {
          case "trace" -> Level.FINER;
          case "debug" -> Level.FINE;
          default -> Level.INFO;
        });
    // The library's threads would keep the process alive after a failed start.
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, e) -> {
          e.printStackTrace();
          Runtime.getRuntime().halt(1);
        });
    Map<String, InetSocketAddress> members = new TreeMap<>();
    Arrays.stream(args)
        .skip(8)
        .map(member -> member.split("[=:]"))
        .forEach(parts ->
            members.put(parts[0], new InetSocketAddress(parts[1], Integer.parseInt(parts[2]))));
    Reads reads = Reads.valueOf(args[4].toUpperCase());
    JgroupsNode node;
    do {
      node = new JgroupsNode(reads, Resend.valueOf(args[6].toUpperCase()), Long.parseLong(args[7]));
    } while (!node.join(args[0], args[3], Long.parseLong(args[5]), members));
    LineServer.serve(args[1], Integer.parseInt(args[2]), node, Thread.ofVirtual().factory());
  }

  /// Joins the cluster.
  ///
  /// @return false if the cluster has not yet detected that this node's previous process is gone
  private boolean join(
      String id, String data, long failoverMillis, Map<String, InetSocketAddress> members)
      throws Exception {
    raft.raftId(id).members(members.keySet()).logDir(data).logUseFsync(true).stateMachine(this);
    InetSocketAddress self = members.get(id);
    UDP transport = new UDP().setMulticasting(false);
    transport.setBindAddress(InetAddress.getByName(self.getHostString()));
    transport.setBindPort(self.getPort()).setPortRange(0);
    JChannel channel =
        new JChannel(
            transport,
            new TCPPING().setInitialHosts(members.values()).setPortRange(0),
            new MERGE3().setMinInterval(200).setMaxInterval(600),
            new FD_ALL3().setTimeout(failoverMillis / 2).setInterval(failoverMillis / 10),
            new VERIFY_SUSPECT2().setTimeout(failoverMillis / 8),
            new NAKACK2().useMcastXmit(false).setXmitInterval(100),
            new UNICAST3().setXmitInterval(100),
            new STABLE(),
            new NO_DUPES(),
            new GMS().setJoinTimeout(500).setViewAckCollectionTimeout(500).setMergeTimeout(2000),
            new FRAG4(),
            new ELECTION(),
            raft);
    try {
      channel.name(id).connect("labrys");
      return true;
    } catch (SecurityException e) {
      System.err.println("Retrying: " + e.getMessage());
      channel.close();
      // There is no notification of the view change for a node that is not a member.
      Thread.sleep(200);
      return false;
    }
  }

  /// Counts commands, because the library does not pass their indexes.
  @Override
  public byte[] apply(byte[] data, int offset, int length, boolean needsResponse) {
    String command = new String(data, offset, length, StandardCharsets.US_ASCII);
    return encode(
        command.startsWith(UNLOGGED)
            ? values.apply(command.substring(UNLOGGED.length()))
            : values.apply(values.applied() + 1, command));
  }

  @Override
  public void readContentFrom(DataInput in) throws IOException {
    values.readFrom(in);
  }

  @Override
  public void writeContentTo(DataOutput out) throws IOException {
    values.writeTo(out);
  }

  @Override
  public String read(String request) throws Exception {
    if (reads == Reads.LOG) {
      return write(request);
    }
    requireLeader();
    byte[] data = encode(UNLOGGED + request);
    return decode(raft.getAsync(data, 0, data.length).get());
  }

  @Override
  public String write(String command) throws Exception {
    requireLeader();
    byte[] data = encode(command);
    return decode(raft.setAsync(data, 0, data.length).get());
  }

  /// The library throws the same exception whether the node was never the leader or lost leadership
  /// after appending, so an error after this check means an unknown outcome.
  private void requireLeader() throws LineServer.Refused {
    if (!raft.isLeader()) {
      throw LineServer.Refused.notLeader();
    }
  }

  /// Reads the term before and after the role. The library changes both atomically.
  @Override
  public String status() {
    while (true) {
      long term = raft.currentTerm();
      String role = raft.isLeader() ? "leader" : "follower";
      if (term == raft.currentTerm()) {
        return "%s %d %s".formatted(role, term, values.status());
      }
    }
  }

  /// A change always goes through the log, even if there is nothing to change.
  @Override
  public void setMember(String name, boolean isMember) throws Exception {
    requireLeader();
    (isMember ? raft.addServer(name) : raft.removeServer(name)).get();
  }

  @Override
  public void snapshot() throws Exception {
    raft.snapshot();
  }

  private static byte[] encode(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static String decode(byte[] data) {
    return new String(data, StandardCharsets.US_ASCII);
  }
}
