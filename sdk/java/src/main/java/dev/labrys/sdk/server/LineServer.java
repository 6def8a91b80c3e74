package dev.labrys.sdk.server;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/// Serves the requests of Labrys' clients, with one thread per connection.
///
/// ```java
/// LineServer.serve(clientHost, clientPort, new MyStore(raft));
/// ```
public final class LineServer {
  private static final String NO_VALUE = "-";

  private LineServer() {}

  /// A key/value store. Any exception other than [Refused] means that the outcome is unknown.
  ///
  /// Methods are called concurrently, and block until they have a result. Keys and values are
  /// printable ASCII without spaces. Nodes are named `n1`, `n2` and so on.
  public interface Store {

    /// Returns the value of a key, or null if it does not exist. The read must be linearizable.
    @Nullable String get(String key) throws Exception;

    /// Sets the value of a key.
    void put(String key, String value) throws Exception;

    /// Sets the value of a key if its current value is `old`. Null means that the key must not
    /// exist.
    ///
    /// @return whether the value was set
    boolean cas(String key, @Nullable String old, String value) throws Exception;

    /// Returns `leader TERM` or `follower TERM`, optionally followed by the commit index and by
    /// fields such as [KeyValues#status]. Read the role and the term atomically: a new term with
    /// the old role looks like a second leader.
    default String status() throws Exception {
      throw new Refused("no status");
    }

    /// Adds or removes a member, and waits until the change is committed. Needs `admin: [members]`
    /// in the system file.
    default void setMember(String node, boolean isMember) throws Exception {
      throw new Refused("unsupported");
    }

    /// Starts a leadership transfer. Needs `admin: [transfer]` in the system file.
    default void transfer(String node) throws Exception {
      throw new Refused("unsupported");
    }

    /// Starts a snapshot. Needs `admin: [snapshot]` in the system file.
    default void snapshot() throws Exception {
      throw new Refused("unsupported");
    }
  }

  /// Thrown when a request definitely did not and will not take effect. Never throw it for a
  /// command that has reached a log, because the next leader may commit that.
  public static final class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    public Refused(String reason) {
      super(reason);
    }

    /// Returns a refusal after which the client tries another node.
    public static Refused notLeader() {
      return new Refused("not-leader");
    }
  }

  /// Serves until the process exits.
  public static void serve(String host, int port, Store store) throws IOException {
    serve(host, port, store, task -> new Thread(task, "labrys-client"));
  }

  /// Serves until the process exits, on threads from a factory, such as virtual ones.
  public static void serve(String host, int port, Store store, ThreadFactory threads)
      throws IOException {
    try (ServerSocket server = new ServerSocket(port, 0, InetAddress.getByName(host))) {
      while (true) {
        Socket client = server.accept();
        threads.newThread(() -> answer(client, store)).start();
      }
    }
  }

  private static void answer(Socket client, Store store) {
    try (client) {
      client.setTcpNoDelay(true);
      BufferedReader requests =
          new BufferedReader(
              new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
      OutputStream replies = client.getOutputStream();
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        replies.write(
            (reply(line.split(" ", -1), store) + "\n").getBytes(StandardCharsets.US_ASCII));
      }
    } catch (IOException e) {
      // The client closed the connection, typically after a timeout.
    }
  }

  private static String reply(String[] request, Store store) {
    try {
      return switch (request[0]) {
        case "get" -> "ok " + encode(store.get(request[1]));
        case "put" -> {
          store.put(request[1], request[2]);
          yield "ok";
        }
        case "cas" -> "ok " + store.cas(request[1], decode(request[2]), request[3]);
        case "status" -> "ok " + store.status();
        case "add", "remove" -> {
          store.setMember(request[1], request[0].equals("add"));
          yield "ok";
        }
        case "transfer" -> {
          store.transfer(request[1]);
          yield "ok";
        }
        case "snapshot" -> {
          store.snapshot();
          yield "ok";
        }
        default -> "fail unknown-request";
      };
    } catch (Refused e) {
      return "fail " + singleLine(String.valueOf(e.getMessage()));
    } catch (Exception e) {
      return "unknown " + singleLine(e.toString());
    }
  }

  private static String encode(@Nullable String value) {
    return value == null ? NO_VALUE : value;
  }

  private static @Nullable String decode(String value) {
    return value.equals(NO_VALUE) ? null : value;
  }

  private static String singleLine(String text) {
    return text.replaceAll("[^!-~]+", " ").strip();
  }
}
