package dev.labrys.raft.node;

import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.keyvalue.wire.WireReader;
import dev.labrys.keyvalue.wire.WireWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// A server that speaks the protocol of clients and does to each request what a script says, in
/// order; after the end of the script, it answers nothing any more.
final class ScriptedServer implements AutoCloseable {

  /// Closes the connection instead of a reply.
  static final Optional<NodeReply> HANG_UP = Optional.empty();

  private final NodeLog log =
      new NodeLog(new PrintStream(new ByteArrayOutputStream(), false, StandardCharsets.UTF_8), "s");
  private final Listener port;
  private final Deque<Optional<NodeReply>> script;
  private final List<NodeRequest> asked = new ArrayList<>();

  @SafeVarargs
  // Nothing is done to the array but to read it.
  @SuppressWarnings("varargs")
  ScriptedServer(Optional<NodeReply>... script) throws UnavailableException {
    this.script = new ArrayDeque<>(List.of(script));
    this.port = Listener.bind("client", HostPort.LOOPBACK, log);
    port.start(this::serve);
  }

  String address() {
    return port.address().toString();
  }

  /// What it has been asked so far.
  synchronized List<NodeRequest> asked() {
    return List.copyOf(asked);
  }

  private void serve(Connection connection) throws IOException, WireFormatException {
    connection.read(Connection.HELLO);
    connection.write(Connection.WELCOME, Bytes.EMPTY);
    connection.flush();
    while (true) {
      WireReader request = connection.read(Connection.MESSAGE);
      WireWriter reply = new WireWriter(64).number(request.number());
      request.number();
      if (!answer(NodeRequest.read(request), reply)) {
        return;
      }
      connection.write(Connection.MESSAGE, reply.toBytes());
      connection.flush();
    }
  }

  private synchronized boolean answer(NodeRequest request, WireWriter reply) {
    asked.add(request);
    Optional<NodeReply> next = script.isEmpty() ? HANG_UP : script.remove();
    next.ifPresent(each -> each.write(reply));
    return next.isPresent();
  }

  @Override
  public void close() {
    port.close();
    log.close();
  }
}
