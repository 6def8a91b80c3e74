import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;

/// Serves the line protocol of Labrys, with a thread and a handler for each connection.
final class Lines {
  private static final int BACKLOG = 128;

  private Lines() {}

  /// Serves one client.
  interface Handler {
    /// Returns the text after `ok`. An exception other than [Failure] means an unknown outcome.
    String handle(String request, String[] arguments) throws Exception;

    default void close() {}
  }

  /// The request has not taken effect, and never will.
  static final class Failure extends Exception {
    private static final long serialVersionUID = 1L;

    Failure(String reason) {
      super(reason);
    }

    /// Returns a failure after which the client tries another node.
    static Failure notLeader() {
      return new Failure("not-leader");
    }
  }

  static void serve(int port, Callable<Handler> handlers) throws Exception {
    try (ServerSocket server = new ServerSocket(port, BACKLOG, InetAddress.getLoopbackAddress())) {
      while (true) {
        Socket socket = server.accept();
        Handler handler = handlers.call();
        new Thread(() -> serve(socket, handler), "client").start();
      }
    }
  }

  private static void serve(Socket socket, Handler handler) {
    try (socket) {
      socket.setTcpNoDelay(true);
      BufferedReader lines =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String reply = answer(handler, line).replace('\n', ' ').strip() + "\n";
        socket.getOutputStream().write(reply.getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      // The client has timed out.
    } finally {
      handler.close();
    }
  }

  private static String answer(Handler handler, String line) {
    String[] words = line.split(" ", 2);
    // The second argument of a request such as bank.read is JSON, which may have spaces.
    String[] arguments =
        words.length == 1 ? new String[0] : words[1].split(" ", words[0].contains(".") ? 2 : -1);
    try {
      return "ok " + handler.handle(words[0], arguments);
    } catch (Failure e) {
      return "fail " + e.getMessage();
    } catch (Exception e) {
      return "unknown " + e;
    }
  }
}
