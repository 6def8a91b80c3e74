package dev.labrys.sim.protocol;

import dev.labrys.record.node.Feature;
import dev.labrys.record.node.InputCodec;
import dev.labrys.record.node.LineReader;
import dev.labrys.record.node.LineWriter;
import dev.labrys.record.node.Output;
import dev.labrys.record.node.OutputCodec;
import dev.labrys.sim.api.Node;
import dev.labrys.sim.api.Nodes;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Hosts Java nodes in a child process of the simulator.
///
/// ```java
/// public static void main(String[] args) throws IOException {
///   ProtocolServer.serve(MyNode::new, Set.of(Feature.STATE));
/// }
/// ```
public final class ProtocolServer {
  /// The environment variable that holds the path of the simulator's socket.
  static final String SOCKET_VARIABLE = "LABRYS_SOCKET";

  /// A `start` contains all files of a node.
  private static final int MAX_LINE_BYTES = 1 << 29;

  private ProtocolServer() {}

  /// Connects to the simulator, and handles its inputs until it disconnects.
  ///
  /// @param factory called whenever a node starts
  /// @param features the optional parts of the protocol that the nodes implement
  public static void serve(Supplier<? extends Node> factory, Set<Feature> features)
      throws IOException {
    String socket = System.getenv(SOCKET_VARIABLE);
    if (socket == null) {
      throw new IOException(
          SOCKET_VARIABLE + " is not set: name this program under 'simulate' in a system file");
    }
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        Nodes nodes = Nodes.of(factory)) {
      LineReader in = new LineReader(channel, MAX_LINE_BYTES);
      LineWriter out = new LineWriter(channel);
      Consumer<Output> outputs = output -> OutputCodec.write(output, out).endLine();
      OutputCodec.writeHello(features, out).endLine();
      out.flush();
      while (in.nextLine()) {
        int node = in.integer();
        nodes.step(node, in.number(), InputCodec.read(node, in), outputs);
        out.word(OutputCodec.DONE).endLine();
        out.flush();
      }
    }
  }
}
