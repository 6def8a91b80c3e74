package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.keyvalue.wire.WireReader;
import dev.labrys.keyvalue.wire.WireWriter;
import dev.labrys.raft.Message;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.wire.Wire;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/// The connections to and from the other servers of the cluster.
final class Peers implements AutoCloseable {
  private static final String PROTOCOL = "labrys-peer 4";

  private final NodeOptions options;
  private final BiConsumer<ServerId, Message> onMessage;
  private final NodeLog log;
  private final Map<ServerId, PeerLink> links = new ConcurrentHashMap<>();

  /// Creates the links of a server.
  ///
  /// @param onMessage receives incoming messages, on the thread of each connection
  Peers(NodeOptions options, BiConsumer<ServerId, Message> onMessage, NodeLog log) {
    this.options = options;
    this.onMessage = onMessage;
    this.log = log;
  }

  /// Opens a link to `peer`.
  void connect(ServerId peer, HostPort address) {
    Bytes hello =
        new WireWriter(100)
            .text(PROTOCOL)
            .text(options.cluster())
            .number(options.node().number())
            .number(peer.number())
            .toBytes();
    PeerLink old = links.put(peer, new PeerLink(peer, address, hello, log));
    if (old != null) {
      old.close();
    }
  }

  /// Sends a message, which may be lost.
  void send(ServerId to, Message message) {
    PeerLink link = links.get(to);
    if (link != null) {
      link.send(message);
    }
  }

  /// Receives messages from a server that has connected.
  void serve(Connection connection) throws IOException, WireFormatException {
    ServerId from = readHandshake(connection.read(Connection.HELLO));
    connection.send(Connection.WELCOME, Bytes.EMPTY);
    while (true) {
      Connection.Frame frame = connection.read();
      if (frame.kind() == Connection.MESSAGE) {
        onMessage.accept(from, Wire.message(frame.body().rest()));
      } else {
        connection.send(Connection.PONG, Bytes.EMPTY);
      }
    }
  }

  private ServerId readHandshake(WireReader hello) throws IOException, WireFormatException {
    String protocol = hello.text();
    if (!protocol.equals(PROTOCOL)) {
      throw new IOException(
          "the peer uses protocol '%s', but this server uses '%s'".formatted(protocol, PROTOCOL));
    }
    String cluster = hello.text();
    ServerId from = server(hello);
    ServerId to = server(hello);
    if (!cluster.equals(options.cluster()) || !to.equals(options.node())) {
      throw new IOException(
          "the peer expected %s of cluster %s, but this is %s"
              .formatted(to, cluster, options.identity()));
    }
    return from;
  }

  private static ServerId server(WireReader hello) throws WireFormatException {
    return new ServerId((int) hello.numberWithin(1, Integer.MAX_VALUE));
  }

  @Override
  public void close() {
    links.values().forEach(PeerLink::close);
  }
}
