package dev.labrys.simulator.server;

import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.os.Kernel;
import dev.labrys.simulator.os.net.Connection;
import dev.labrys.simulator.os.net.Network;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Sends one request of any protocol on a connection of its own.
public final class SingleRequest implements PortSessions {
  private static final int MAX_BYTES = 16 << 20;

  private final Kernel kernel;
  private final Network network;
  private final int port;
  private final Predicate<byte[]> isComplete;
  private final Consumer<Output> replies;
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private Optional<Connection> connection = Optional.empty();

  public SingleRequest(
      Kernel kernel,
      Network network,
      int port,
      Predicate<byte[]> isComplete,
      Consumer<Output> replies) {
    this.kernel = kernel;
    this.network = network;
    this.port = port;
    this.isComplete = isComplete;
    this.replies = replies;
  }

  /// Replies `OK` with what has arrived by the time that it is complete, or the connection has
  /// ended.
  @Override
  public void send(long id, byte[] request) {
    if (!network.isListening(port)) {
      replies.accept(Output.Reply.fail(id, "connection refused"));
      return;
    }
    Connection opened = network.connect(port);
    connection = Optional.of(opened);
    opened.onChange(() -> receive(id, opened));
    try {
      opened.write(request);
    } catch (IOException _) {
      finish(id, opened);
    }
  }

  private void receive(long id, Connection open) {
    try {
      byte[] data = open.read(Integer.MAX_VALUE);
      if (data != null) {
        received.writeBytes(data);
      }
      if (data == null || received.size() > MAX_BYTES || isComplete.test(received.toByteArray())) {
        finish(id, open);
      }
    } catch (IOException _) {
      finish(id, open);
    }
  }

  private void finish(long id, Connection open) {
    open.onChange(() -> {});
    kernel.flush();
    replies.accept(new Output.Reply(id, Output.Reply.Result.OK, 0, received.toByteArray()));
  }

  @Override
  public void close() {
    connection.ifPresent(open -> {
      open.onChange(() -> {});
      open.close();
    });
  }
}
