import dev.labrys.sdk.server.LineServer;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// An example node that serves get, put and cas requests.
///
/// This is not a Raft yet: the first node stores all data, and the others reject every request. To
/// test your implementation, make put and cas append a command to its log and respond once the
/// command is applied. If the leader is deposed before that, throw any exception other than
/// `Refused`, because the outcome is unknown. A get must be linearizable.
final class Node implements LineServer.Store {
  private final String id;
  private final FileOutputStream log;
  private final Map<String, String> values = new HashMap<>();

  private Node(String id, Path file, boolean isKept) throws IOException {
    this.id = id;
    if (isKept && Files.exists(file)) {
      String text = Files.readString(file);
      // A crash may have left a partial last line.
      String whole = text.substring(0, text.lastIndexOf('\n') + 1);
      whole.lines().map(line -> line.split(" ")).forEach(line -> values.put(line[0], line[1]));
      Files.writeString(file, whole);
    }
    log = new FileOutputStream(file.toFile(), true);
  }

  public static void main(String... arguments) throws IOException {
    Node node = new Node(arguments[0], Path.of(arguments[3]), arguments[4].equals("kept"));
    LineServer.serve(arguments[1], Integer.parseInt(arguments[2]), node);
  }

  @Override
  public synchronized String get(String key) throws LineServer.Refused {
    requireLeader();
    return values.get(key);
  }

  @Override
  public synchronized void put(String key, String value) throws IOException, LineServer.Refused {
    requireLeader();
    log.write((key + " " + value + "\n").getBytes(StandardCharsets.US_ASCII));
    log.getFD().sync();
    values.put(key, value);
  }

  @Override
  public synchronized boolean cas(String key, String old, String value)
      throws IOException, LineServer.Refused {
    requireLeader();
    boolean isExpected = Objects.equals(values.get(key), old);
    if (isExpected) {
      put(key, value);
    }
    return isExpected;
  }

  private void requireLeader() throws LineServer.Refused {
    if (!id.equals("n1")) {
      throw new LineServer.Refused("not-leader");
    }
  }
}
