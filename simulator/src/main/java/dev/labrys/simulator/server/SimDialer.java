package dev.labrys.simulator.server;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Program;
import dev.labrys.cluster.keyvalue.NotDoneException;
import dev.labrys.cluster.keyvalue.line.Dialer;
import dev.labrys.history.record.FailureReason;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.SimNode;
import dev.labrys.simulator.Simulation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// Connects clients to simulated nodes. The port of an address is the number of the node.
record SimDialer(Simulation simulation, ServerNodes nodes, Fibers ticker) implements Dialer {
  private static final String CLIENTS = "clients";
  private static final String READ = "get ";
  private static final Duration REFUSAL_TIME = Duration.ofMillis(1);

  /// Returns the address of a node behind the link of the clients.
  static Address address(int node) {
    return new Address(CLIENTS, node);
  }

  /// Returns the address of a port that bypasses the link of the clients, and so its faults.
  static Address direct(int node, String port) {
    return new Address(port, node);
  }

  @Override
  public Wire open(String name, Address address, long deadline) throws IOException {
    return new Session(address, Server::session);
  }

  @Override
  public byte[] fetch(Address address, byte[] request, Predicate<byte[]> isComplete, long deadline)
      throws IOException {
    int port =
        address.host().equals(Program.ADMIN_PORT) ? Placement.ADMIN_PORT : Placement.CLIENT_PORT;
    Session session = new Session(address, server -> server.session(port, isComplete));
    try {
      return session.call(request, false, deadline).data();
    } finally {
      session.close();
    }
  }

  private void requireUp(SimNode node) throws NotDoneException {
    if (!node.isUp()) {
      ticker.sleep(REFUSAL_TIME);
      throw new NotDoneException("not-connected", FailureReason.UNREACHABLE);
    }
  }

  /// A real gateway outlives its node, so a session that was idle during a restart connects again.
  private final class Session implements Wire {
    private final SimNode node;
    private final boolean isDirect;
    private final Function<Server, PortSessions> connect;
    private Server server;
    private PortSessions lines;

    Session(Address address, Function<Server, PortSessions> connect) throws NotDoneException {
      this.node = simulation.node(address.port());
      requireUp(node);
      this.isDirect = !address.host().equals(CLIENTS);
      this.connect = connect;
      this.server = nodes.server(node.number());
      this.lines = connect.apply(server);
    }

    @Override
    public String exchange(String request, long deadline) throws IOException {
      return call(request.getBytes(StandardCharsets.UTF_8), request.startsWith(READ), deadline)
          .text();
    }

    Output.Reply call(byte[] request, boolean isRead, long deadline) throws IOException {
      requireUp(node);
      if (server.stopped.isDone()) {
        server = nodes.server(node.number());
        lines = connect.apply(server);
      }
      CompletableFuture<Output.Reply> reply = new CompletableFuture<>();
      AtomicBoolean isAnswered = new AtomicBoolean();
      Consumer<Output.Reply> answer =
          first -> {
            if (!isAnswered.getAndSet(true)) {
              pass(false, () -> reply.complete(first));
            }
          };
      CompletableFuture<Void> _ =
          server.stopped.thenRun(() -> answer.accept(Output.Reply.unknown(0, "connection-lost")));
      pass(
          true,
          () -> {
            if (!isAnswered.get()) {
              node.call(
                  id -> {
                    if (isRead) {
                      simulation.readArrives(node.number(), id);
                    }
                    return server.request(id, lines, request);
                  },
                  answer);
            }
          });
      if (!ticker.await(reply, deadline)) {
        throw new IOException("timed-out");
      }
      return switch (reply.join().result()) {
        case OK -> reply.join();
        case FAIL, REDIRECT ->
            throw new NotDoneException("not-connected", FailureReason.UNREACHABLE);
        case UNKNOWN -> throw new IOException("connection-lost");
      };
    }

    private void pass(boolean isRequest, Runnable arrive) {
      if (isDirect) {
        simulation.after(0, arrive);
      } else {
        simulation.transmit(node.number(), isRequest, arrive);
      }
    }

    @Override
    public void close() {
      simulation.after(
          0,
          () -> {
            if (!server.stopped.isDone()) {
              node.enqueue(server.task(lines::close));
            }
          });
    }
  }
}
