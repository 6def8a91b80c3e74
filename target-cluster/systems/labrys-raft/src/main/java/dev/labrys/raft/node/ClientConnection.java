package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.keyvalue.wire.WireReader;
import dev.labrys.keyvalue.wire.WireWriter;
import java.io.IOException;

/// A client's connection to one node, which carries one request at a time.
final class ClientConnection implements AutoCloseable {
  static final String PROTOCOL = "labrys-client 3";

  private final Connection connection;
  private long lastRequestId;

  private ClientConnection(Connection connection) {
    this.connection = connection;
  }

  /// Connects and completes the handshake. The handshake guards against another cluster having
  /// taken over the port of a node that is down.
  ///
  /// @throws IOException on failure or timeout; no request has been sent
  static ClientConnection open(HostPort node, String cluster, long deadlineNanos)
      throws IOException {
    Connection connection = Connection.open(node, Connection.millisUntil(deadlineNanos));
    try {
      connection.send(Connection.HELLO, new WireWriter(100).text(PROTOCOL).text(cluster).toBytes());
      connection.readUntil(deadlineNanos);
      connection.read(Connection.WELCOME);
      return new ClientConnection(connection);
    } catch (IOException e) {
      connection.close();
      throw e;
    }
  }

  /// Sends a request and waits for the reply.
  ///
  /// @throws IOException if there is no reply in time; the outcome of the request is unknown
  NodeReply call(NodeRequest request, long deadlineNanos) throws IOException {
    lastRequestId++;
    WireWriter body =
        new WireWriter(64).number(lastRequestId).number(Connection.millisUntil(deadlineNanos));
    request.write(body);
    connection.send(Connection.MESSAGE, body.toBytes());
    connection.readUntil(deadlineNanos);
    WireReader reply = connection.read(Connection.MESSAGE);
    try {
      if (reply.number() != lastRequestId) {
        throw new IOException("the response does not match the request");
      }
      return NodeReply.read(reply);
    } catch (WireFormatException e) {
      throw new IOException("malformed response: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
