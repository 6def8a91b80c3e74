package dev.labrys.cluster.keyvalue.line;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Ticker;
import dev.labrys.cluster.keyvalue.NotDoneException;
import java.io.IOException;

/// Opens connections for the line protocol, in the real world or in a simulation. Deadlines are
/// times of its [#ticker].
@FunctionalInterface
public interface Dialer {
  Dialer SOCKETS = SocketWire::open;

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

  default Ticker ticker() {
    return Ticker.REAL;
  }
}
