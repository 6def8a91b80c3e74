import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// Serves the Labrys line protocol, with one thread per connection.
final class LineServer {
  private static final String NO_VALUE = "-";

  private LineServer() {}

  /// A key/value store. Any exception other than [Refused] means that the outcome is unknown.
  interface Store {

    /// Returns the value of a key, or null if it does not exist.
    String get(String key) throws Exception;

    void put(String key, String value) throws Exception;

    /// Sets the value of a key if its current value is `old`. Null means that the key must not
    /// exist.
    ///
    /// @return whether the value was set
    boolean cas(String key, String old, String value) throws Exception;

    /// Returns `leader TERM` or `follower TERM`, followed by any optional fields.
    default String status() throws Exception {
      throw new Refused("no status");
    }

    /// Adds or removes a member, and waits until the change is committed.
    default void setMember(String node, boolean isMember) throws Exception {
      throw new Refused("unsupported");
    }

    /// Starts a leadership transfer.
    default void transfer(String node) throws Exception {
      throw new Refused("unsupported");
    }

    /// Starts a snapshot.
    default void snapshot() throws Exception {
      throw new Refused("unsupported");
    }
  }

  /// Thrown when a request definitely did not and will not take effect.
  static final class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    Refused(String reason) {
      super(reason);
    }
  }

  /// Serves until the process exits.
  static void serve(String host, int port, Store store) throws IOException {
    try (ServerSocket server = new ServerSocket(port, 0, InetAddress.getByName(host))) {
      while (true) {
        Socket client = server.accept();
        Thread.ofVirtual().start(() -> serve(client, store));
      }
    }
  }

  private static void serve(Socket client, Store store) {
    try (client) {
      client.setTcpNoDelay(true);
      BufferedReader requests =
          new BufferedReader(
              new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
      OutputStream replies = client.getOutputStream();
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        replies.write((reply(line.split(" "), store) + "\n").getBytes(StandardCharsets.US_ASCII));
      }
    } catch (IOException _) {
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
      return "fail " + singleLine(e.getMessage());
    } catch (Exception e) {
      return "unknown " + singleLine(e.toString());
    }
  }

  private static String encode(String value) {
    return value == null ? NO_VALUE : value;
  }

  private static String decode(String value) {
    return value.equals(NO_VALUE) ? null : value;
  }

  private static String singleLine(String text) {
    return text.replaceAll("[^!-~]+", " ").strip();
  }
}
