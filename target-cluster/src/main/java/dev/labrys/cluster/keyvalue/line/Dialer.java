package dev.labrys.cluster.keyvalue.line;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.keyvalue.NotDoneException;
import dev.labrys.cluster.time.Ticker;
import java.io.IOException;
import java.util.function.Predicate;

/// Opens connections to servers, in the real world or in a simulation. Deadlines are times of its
/// [#ticker].
public interface Dialer {
  /// Carries one line at a time in each direction.
  interface Wire {
    /// Sends a line, and returns the line that the server answers.
    ///
    /// @throws IOException if the outcome is unknown, unless it is a [NotDoneException]
    String exchange(String request, long deadline) throws IOException;

    void close();
  }

  /// Connects to a server.
  ///
  /// @param server the name of the server in error messages
  /// @throws NotDoneException if the connection fails
  Wire open(String server, Address address, long deadline) throws IOException;

  /// Sends a request of another protocol to the server itself, on a connection of its own.
  ///
  /// @return what has arrived by the time that it is complete, or the connection has ended
  /// @throws IOException if the outcome is unknown, unless it is a [NotDoneException]
  byte[] fetch(Address address, byte[] request, Predicate<byte[]> isComplete, long deadline)
      throws IOException;

  /// Returns the name, in error messages, of the server that answers for a node.
  default String serverOf(String node) {
    return node;
  }

  default Ticker ticker() {
    return Ticker.REAL;
  }
}
