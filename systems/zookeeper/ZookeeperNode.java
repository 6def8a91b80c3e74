import dev.labrys.sdk.server.LineServer;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.LeaderZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/// Runs a ZooKeeper server with a client that connects only to it. Each key is a znode.
final class ZookeeperNode {
  private static final int SESSION_MILLIS = 3_600_000;
  private static final int ANY_VERSION = -1;
  private static final boolean CHANGES_ACLS = Boolean.getBoolean("change-acls");
  private static final boolean SYNCS_SNAPSHOTS = Boolean.getBoolean("sync-snapshots");
  private static final int PADDING_BYTES = Integer.getInteger("padding");

  private final String host;
  private final int port;
  private final String reads;

  private ZookeeperNode(String host, int port, String reads) {
    this.host = host;
    this.port = port;
    this.reads = reads;
  }

  /// @param args the server ID, the line protocol host and port, the data directory, the read mode,
  ///   the size of the commit log, and one configuration line per server
  public static void main(String[] args) throws Exception {
    Path data = Path.of(args[3]);
    Files.writeString(data.resolve("myid"), args[0]);
    List<String> lines =
        new ArrayList<>(
            List.of(
                "dataDir=" + data,
                "clientPortAddress=127.0.0.1",
                "clientPort=0",
                "tickTime=300",
                "initLimit=10",
                "syncLimit=4",
                "maxSessionTimeout=" + SESSION_MILLIS,
                "admin.enableServer=false"));
    lines.addAll(Arrays.asList(args).subList(6, args.length));
    if (args.length == 7) {
      // A sole server would otherwise run without the replication protocol.
      lines.add("standaloneEnabled=false");
    }
    Path file = Files.write(data.resolve("zoo.cfg"), lines);
    QuorumPeerConfig config = new QuorumPeerConfig();
    config.parse(file.toString());
    ZookeeperNode node = new ZookeeperNode(args[1], Integer.parseInt(args[2]), args[4]);
    QuorumPeer server =
        new QuorumPeer() {
          @Override
          public void setZKDatabase(ZKDatabase database) {
            // The system property has a minimum of 500, which short runs don't reach.
            database.commitLogCount = Integer.parseInt(args[5]);
            super.setZKDatabase(database);
          }

          @Override
          public synchronized void start() {
            super.start();
            Thread.ofPlatform().start(() -> node.serve(this));
          }
        };
    new QuorumPeerMain() {
      @Override
      protected QuorumPeer getQuorumPeer() {
        return server;
      }
    }.runFromConfig(config);
  }

  private void serve(QuorumPeer server) {
    try {
      LineServer.serve(host, port, new Store(server), Thread.ofVirtual().factory());
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1);
    }
  }

  private final class Store implements LineServer.Store {
    private final QuorumPeer server;
    private final ZooKeeper writer;

    /// A separate session, because a server delays a session's reads until its writes complete.
    private final ZooKeeper reader;

    Store(QuorumPeer server) throws IOException {
      this.server = server;
      this.writer = client();
      this.reader = client();
    }

    private ZooKeeper client() throws IOException {
      return new ZooKeeper("127.0.0.1:" + server.getClientPort(), SESSION_MILLIS, event -> {});
    }

    @Override
    public String get(String key) throws Exception {
      return read(key, new Stat());
    }

    /// ZooKeeper serves reads from local state, which may be stale. After a write in the same
    /// session, that state includes everything acknowledged before the write.
    private String read(String key, Stat stat) throws Exception {
      requireConnection(reader);
      switch (reads) {
        case "linearizable" -> reader.setData("/", new byte[0], ANY_VERSION);
        case "sync" -> reader.sync("/", (code, path, context) -> {}, null);
        case "local" -> {}
        default -> throw new LineServer.Refused("unknown read mode: " + reads);
      }
      try {
        return new String(reader.getData(path(key), false, stat), StandardCharsets.US_ASCII)
            .stripTrailing();
      } catch (KeeperException.NoNodeException _) {
        return null;
      }
    }

    @Override
    public void put(String key, String value) throws Exception {
      requireConnection(writer);
      if (!set(key, value, ANY_VERSION) && !create(key, value)) {
        set(key, value, ANY_VERSION);
      }
    }

    @Override
    public boolean cas(String key, String old, String value) throws Exception {
      requireConnection(writer);
      if (old == null) {
        return create(key, value);
      }
      Stat stat = new Stat();
      while (old.equals(read(key, stat))) {
        if (set(key, value, stat.getVersion())) {
          return true;
        }
      }
      return false;
    }

    private boolean create(String key, String value) throws Exception {
      try {
        writer.create(path(key), bytes(value), acl(value), CreateMode.PERSISTENT);
        return true;
      } catch (KeeperException.NodeExistsException _) {
        return false;
      }
    }

    /// Returns whether the znode existed with the given version and was updated.
    private boolean set(String key, String value, int version) throws Exception {
      try {
        writer.setData(path(key), bytes(value), version);
        if (CHANGES_ACLS) {
          writer.setACL(path(key), acl(value), ANY_VERSION, (_, _, _, _) -> {}, null);
        }
        return true;
      } catch (KeeperException.NoNodeException | KeeperException.BadVersionException _) {
        return false;
      }
    }

    /// Returns an ACL that allows everything, and may also name a user after the value.
    private List<ACL> acl(String value) {
      List<ACL> acl = new ArrayList<>(ZooDefs.Ids.OPEN_ACL_UNSAFE);
      if (CHANGES_ACLS) {
        acl.add(new ACL(ZooDefs.Perms.READ, new Id("digest", value.hashCode() + ":none")));
      }
      return acl;
    }

    private String path(String key) {
      return "/" + URLEncoder.encode(key, StandardCharsets.US_ASCII);
    }

    private byte[] bytes(String value) {
      return value.concat(" ".repeat(PADDING_BYTES)).getBytes(StandardCharsets.US_ASCII);
    }

    /// Rejects a request before it is sent, because any later failure leaves the outcome unknown.
    private void requireConnection(ZooKeeper client) throws LineServer.Refused {
      if (client.getState() != ZooKeeper.States.CONNECTED) {
        throw new LineServer.Refused("not-leader: not connected");
      }
    }

    /// A new leader's epoch is valid only once it is serving.
    @Override
    public String status() throws Exception {
      long epoch = server.getCurrentEpoch();
      ZooKeeperServer active = runningServer();
      boolean isLeader = active instanceof LeaderZooKeeperServer;
      // ZooKeeper records no digest while its tree is ahead because of a fuzzy snapshot.
      DataTree.ZxidDigest last = active.getZKDatabase().getDataTree().getLastProcessedZxidDigest();
      if (epoch != server.getCurrentEpoch()) {
        throw new LineServer.Refused("in an election");
      }
      return (isLeader ? "leader " : "follower ")
          + epoch
          + (last == null ? "" : " applied=%d hash=%x".formatted(last.getZxid(), last.getDigest()));
    }

    @Override
    public void snapshot() throws Exception {
      runningServer().takeSnapshot(SYNCS_SNAPSHOTS);
    }

    /// Each election creates a new server, whose class tells its role.
    private ZooKeeperServer runningServer() throws LineServer.Refused {
      ZooKeeperServer active = server.getActiveServer();
      if (active == null || !active.isRunning()) {
        throw new LineServer.Refused("in an election");
      }
      return active;
    }
  }
}
