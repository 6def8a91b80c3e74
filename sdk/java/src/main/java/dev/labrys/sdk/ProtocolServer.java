package dev.labrys.sdk;

import dev.labrys.sdk.internal.Breakpoint;
import dev.labrys.sdk.internal.InputCodec;
import dev.labrys.sdk.internal.LineReader;
import dev.labrys.sdk.internal.LineWriter;
import dev.labrys.sdk.internal.NodeHost;
import dev.labrys.sdk.internal.OutputCodec;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Node;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
  /// A `start` contains all files of a node.
  private static final int MAX_LINE_BYTES = 1 << 29;

  private ProtocolServer() {}

  /// Connects to the simulator, and handles its inputs until it disconnects.
  ///
  /// @param factory called whenever a node starts
  /// @param features the optional parts of the protocol that the nodes implement
  public static void serve(Supplier<? extends Node> factory, Set<Feature> features)
      throws IOException {
    NodeHost nodes = new NodeHost(factory);
    if (NodeHost.IN_PROCESS.get() != null) {
      NodeHost.IN_PROCESS.get().accept(nodes, features);
      return;
    }
    try (FileChannel inputPipe = open(NodeHost.INPUT_VARIABLE, StandardOpenOption.READ);
        FileChannel outputPipe = open(NodeHost.OUTPUT_VARIABLE, StandardOpenOption.WRITE)) {
      LineReader in = new LineReader(inputPipe, MAX_LINE_BYTES);
      LineWriter out = new LineWriter(outputPipe);
      Consumer<Output> outputs = output -> OutputCodec.write(output, out).endLine();
      OutputCodec.writeHello(features, out).endLine();
      out.flush();
      while (in.nextLine()) {
        String first = in.word();
        if (first.equals(Breakpoint.KEYWORD)) {
          out.word("jdwp").number(ProcessHandle.current().pid()).endLine();
          out.flush();
          Breakpoint.hit();
          continue;
        }
        int node = Integer.parseInt(first);
        nodes.step(node, in.number(), InputCodec.read(node, in), outputs);
        out.word(OutputCodec.DONE).endLine();
        out.flush();
      }
    }
  }

  private static FileChannel open(String variable, StandardOpenOption mode) throws IOException {
    String path = System.getenv(variable);
    if (path == null) {
      throw new IOException(
          variable + " is not set: name this program under 'simulate' in a system file");
    }
    return FileChannel.open(Path.of(path), mode);
  }
}
