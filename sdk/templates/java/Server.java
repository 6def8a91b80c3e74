import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.labrys.sdk.server.KeyValues;
import dev.labrys.sdk.server.LineServer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/// A placeholder for a server around your library: n1 stores all data, and the other nodes refuse
/// every request.
///
/// It is an ordinary program, with threads, sockets and files. The system file passes its
/// configuration as system properties.
public final class Server implements KeyValues.Replica {
  private final KeyValues state = new KeyValues();
  private final boolean isLeader = System.getProperty("node.id").equals("n1");
  private final RandomAccessFile log;

  public static void main(String[] args) throws Exception {
    Server server = new Server(Path.of(System.getProperty("node.data")));
    LineServer.serve(
        System.getProperty("node.client-host"), Integer.getInteger("node.client-port"), server);
  }

  /// Start your library here, with `node.peer` and `node.members`, but don't wait for a leader. Its
  /// state machine calls `state.apply`, and for snapshots `state.writeTo` and `state.readFrom`.
  private Server(Path data) throws IOException {
    log = new RandomAccessFile(data.resolve("log").toFile(), "rwd");
    KeyValues.sync(data);
    boolean isKept = System.getProperty("node.data-after-a-crash").equals("kept");
    String text = isKept ? Files.readString(data.resolve("log")) : "";
    // A power loss may leave the last line incomplete, or with a hole of zeros.
    String intact = text.split("\0", 2)[0];
    int end = intact.lastIndexOf('\n') + 1;
    intact.substring(0, end).lines().forEach(this::apply);
    log.setLength(end);
    log.getFD().sync();
    log.seek(end);
  }

  /// Propose the command, and wait for its result, without holding a lock. Throw `Refused` only if
  /// it has reached no log. Any other exception, such as a timeout, leaves the outcome unknown.
  @Override
  public synchronized String write(String command) throws Exception {
    requireLeader();
    log.write((command + "\n").getBytes(US_ASCII));
    return apply(command);
  }

  /// Use the linearizable read of your library, or else call `write`.
  @Override
  public synchronized String read(String request) throws Exception {
    requireLeader();
    return state.apply(request);
  }

  /// Return the real role and term, read atomically, and then set `status: true` in the system
  /// file. Append `state.status()` to compare the nodes' state machines.
  @Override
  public String status() throws Exception {
    // For example: return (isLeader ? "leader " : "follower ") + term + " " + state.status();
    throw new LineServer.Refused("no status");
  }

  private String apply(String command) {
    return state.apply(state.applied() + 1, command);
  }

  private void requireLeader() throws LineServer.Refused {
    if (!isLeader) {
      throw LineServer.Refused.notLeader();
    }
  }
}
