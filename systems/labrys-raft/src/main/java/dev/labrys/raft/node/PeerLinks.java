package dev.labrys.raft.node;

import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.raft.node.Connection.Frame;
import dev.labrys.raft.sim.RaftAdapter;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.io.IOException;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/// The connections to and from the other nodes of the cluster.
final class PeerLinks {
  private final NodeOptions options;
  private final Map<Integer, PeerLink> links = new HashMap<>();

  PeerLinks(NodeOptions options, NodeLog log) {
    this.options = options;
    options
        .peers()
        .forEach((peer, address) -> {
          Frame hello =
              new Frame(Connection.HELLO, "n" + options.node() + " " + options.identity(peer));
          links.put(peer, new PeerLink("n" + peer, address, hello, log));
        });
  }

  void connect() {
    links.values().forEach(PeerLink::start);
  }

  /// Sends a message, which may be lost.
  void send(Output.Send message) {
    PeerLink link = links.get(message.to());
    if (link != null) {
      link.send(new Frame(Connection.MESSAGE, message.data()));
    }
  }

  /// Passes the messages of a node that has connected to `receiver`.
  void serve(Socket socket, BiConsumer<Input.Message, Summary> receiver) throws IOException {
    Connection connection = new Connection(socket);
    try {
      int from = sender(connection.read());
      connection.write(new Frame(Connection.WELCOME, "")).flush();
      while (true) {
        Frame frame = connection.read();
        if (frame.kind() == Connection.MESSAGE) {
          receiver.accept(new Input.Message(from, frame.body()), RaftAdapter.summary(frame.body()));
        } else {
          connection.write(new Frame(Connection.PONG, "")).flush();
        }
      }
    } catch (IllegalArgumentException | WireFormatException e) {
      connection.write(new Frame(Connection.REFUSED, String.valueOf(e.getMessage()))).flush();
    }
  }

  private int sender(Frame hello) {
    String identity = options.identity(options.node());
    String[] words = hello.text().split(" ", 2);
    if (hello.kind() != Connection.HELLO || words.length != 2 || !words[1].equals(identity)) {
      throw new IllegalArgumentException("this is " + identity);
    }
    return NodeOptions.number(words[0]);
  }
}
