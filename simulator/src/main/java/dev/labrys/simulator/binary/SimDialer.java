package dev.labrys.simulator.binary;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.keyvalue.NotDoneException;
import dev.labrys.cluster.keyvalue.line.Dialer;
import dev.labrys.history.record.FailureReason;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.SimNode;
import dev.labrys.simulator.Simulation;
import dev.labrys.simulator.server.LineSessions;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Connects the clients of the line protocol to simulated nodes. The port of an address is the
/// number of the node.
record SimDialer(Simulation simulation, BinaryNodes nodes, Fibers ticker) implements Dialer {
  private static final String CLIENTS = "clients";
  private static final String DIRECT = "direct";
  private static final Duration REFUSAL_TIME = Duration.ofMillis(1);

  /// @param isDirect whether it bypasses the link of the clients, and so its faults
  static Address address(int node, boolean isDirect) {
    return new Address(isDirect ? DIRECT : CLIENTS, node);
  }

  @Override
  public Wire open(String name, Address address, long deadline) throws IOException {
    SimNode node = simulation.node(address.port());
    requireUp(node);
    return new Session(node, address.host().equals(DIRECT));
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
    private Server server;
    private LineSessions lines;

    Session(SimNode node, boolean isDirect) {
      this.node = node;
      this.isDirect = isDirect;
      this.server = nodes.server(node.number());
      this.lines = server.session();
    }

    @Override
    public String exchange(String request, long deadline) throws IOException {
      requireUp(node);
      if (server.stopped.isDone()) {
        server = nodes.server(node.number());
        lines = server.session();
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
              node.call(id -> server.request(id, lines, request), answer);
            }
          });
      if (!ticker.await(reply, deadline)) {
        throw new IOException("timed-out");
      }
      return switch (reply.join().result()) {
        case OK -> reply.join().text();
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
              node.enqueue(server.task(_ -> lines.close()));
            }
          });
    }
  }
}
