import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import com.mongodb.MongoWriteConcernException;
import com.mongodb.ReadConcern;
import com.mongodb.ReadConcernLevel;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import com.mongodb.client.result.UpdateResult;
import dev.labrys.sdk.server.LineServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.bson.Document;

/// Starts a `mongod` process and adapts it to the line protocol.
final class MongoNode implements LineServer.Store {
  private static final String VALUE = "value";
  private static final long TIMEOUT_SECONDS = 10;
  private static final long RETRY_MILLIS = 200;
  private static final int PRIMARY = 1;
  private static final int DUPLICATE_KEY = 11_000;
  private static final int NOT_PRIMARY = 10_107;
  private static final int NOT_PRIMARY_FOR_READS = 13_435;
  private static final int NOT_INITIATED = 94;

  private final MongoClient client;
  private final MongoCollection<Document> keys;
  private boolean isNew;

  private MongoNode(String server, ReadConcern reads) {
    this.client =
        MongoClients.create(
            MongoClientSettings.builder()
                .applyConnectionString(
                    new ConnectionString("mongodb://" + server + "/?directConnection=true"))
                .applyToClusterSettings(
                    settings -> settings.serverSelectionTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .retryReads(false)
                .retryWrites(false)
                .readConcern(reads)
                .writeConcern(
                    WriteConcern.MAJORITY
                        .withJournal(true)
                        .withWTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .build());
    this.keys = client.getDatabase("labrys").getCollection("keys");
  }

  /// @param args the listen host and port, the data directory, the read concern, the address of
  ///   this server, and the addresses of all servers
  public static void main(String[] args) throws IOException, InterruptedException {
    Path data = Files.createDirectories(Path.of(args[2], "data"));
    String server = args[4];
    String port = server.substring(server.lastIndexOf(':') + 1);
    MongoNode node = new MongoNode(server, new ReadConcern(ReadConcernLevel.fromString(args[3])));
    new ProcessBuilder(
            "mongod",
            "--replSet=labrys",
            "--dbpath=" + data,
            "--port=" + port,
            "--bind_ip=" + server.substring(0, server.lastIndexOf(':')),
            "--wiredTigerCacheSizeGB=0.25",
            "--setParameter=diagnosticDataCollectionEnabled=false")
        .inheritIO()
        .start()
        .onExit()
        .thenAccept(process -> Runtime.getRuntime().halt(process.exitValue()));
    List<String> all = List.of(args).subList(5, args.length);
    while (!node.isReady(all, all.getFirst().equals(server))) {
      // The server is still starting. The harness enforces the startup timeout.
      Thread.sleep(RETRY_MILLIS);
    }
    LineServer.serve(args[0], Integer.parseInt(args[1]), node, Thread.ofVirtual().factory());
  }

  private MongoDatabase admin() {
    return client.getDatabase("admin");
  }

  /// Returns whether the server is ready. In a new replica set, the first server initiates the set,
  /// and all servers wait until a primary has committed an entry.
  private boolean isReady(List<String> all, boolean isFirst) {
    try {
      Document status = admin().runCommand(new Document("replSetGetStatus", 1));
      return !isNew
          || status.getEmbedded(List.of("optimes", "lastCommittedOpTime", "t"), Long.class) > 0;
    } catch (MongoCommandException e) {
      isNew |= e.getErrorCode() == NOT_INITIATED;
      if (isNew && isFirst) {
        initiate(all);
      }
      return false;
    } catch (MongoException _) {
      return false;
    }
  }

  private void initiate(List<String> all) {
    List<Document> members = new ArrayList<>();
    for (String server : all) {
      members.add(new Document("_id", members.size()).append("host", server));
    }
    Document settings =
        new Document("electionTimeoutMillis", 1000).append("heartbeatIntervalMillis", 300);
    try {
      admin()
          .runCommand(
              new Document(
                  "replSetInitiate",
                  new Document("_id", "labrys")
                      .append("members", members)
                      .append("settings", settings)));
    } catch (MongoCommandException e) {
      System.err.println(e.getMessage());
    }
  }

  @Override
  public String get(String key) throws Exception {
    Document found =
        execute(
            () -> keys.find(Filters.eq(key)).maxTime(TIMEOUT_SECONDS, TimeUnit.SECONDS).first());
    return found == null ? null : found.getString(VALUE);
  }

  @Override
  public void put(String key, String value) throws Exception {
    execute(() ->
        keys.updateOne(
            Filters.eq(key), Updates.set(VALUE, value), new UpdateOptions().upsert(true)));
  }

  @Override
  public boolean cas(String key, String old, String value) throws Exception {
    // An update that matches nothing may have seen a stale value, so compare with a read.
    if (!Objects.equals(get(key), old)) {
      return false;
    }
    boolean isUpdated =
        execute(() -> {
          if (old == null) {
            keys.insertOne(new Document("_id", key).append(VALUE, value));
            return true;
          }
          UpdateResult result =
              keys.updateOne(
                  Filters.and(Filters.eq(key), Filters.eq(VALUE, old)), Updates.set(VALUE, value));
          return result.getMatchedCount() == 1;
        });
    if (!isUpdated) {
      throw new LineServer.Refused("the value has changed");
    }
    return true;
  }

  /// Reports only primaries, because a secondary may forget a term that it has merely observed.
  @Override
  public String status() throws LineServer.Refused {
    Document status = admin().runCommand(new Document("replSetGetStatus", 1));
    if (status.getInteger("myState") != PRIMARY) {
      throw new LineServer.Refused("not primary");
    }
    return "leader " + status.get("term");
  }

  private interface Request<T> {
    T perform() throws Exception;
  }

  /// Executes a request, and throws [LineServer.Refused] if it definitely had no effect.
  private static <T> T execute(Request<T> request) throws Exception {
    try {
      return request.perform();
    } catch (MongoWriteConcernException e) {
      // The write was applied locally, but not acknowledged by a majority.
      throw e;
    } catch (MongoException e) {
      throw switch (e.getCode()) {
        case NOT_PRIMARY, NOT_PRIMARY_FOR_READS -> LineServer.Refused.notLeader();
        case DUPLICATE_KEY -> new LineServer.Refused("the key already exists");
        default -> e;
      };
    }
  }
}
