package dev.labrys.simulator;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.AsyncClient;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.SimulatedSystem;
import dev.labrys.simulator.api.SimulatedSystem.RequestKind;
import dev.labrys.simulator.api.SimulatedSystem.Response;
import dev.labrys.simulator.time.SimClock;
import dev.labrys.simulator.time.SimTimer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// A client that performs one operation at a time over the simulated network. It follows redirects,
/// and tries the nodes in turn if it gets no reply.
public final class SimClient implements AsyncClient {
  private static final long ATTEMPT_TIMEOUT_NANOS = 1_000_000_000;
  private static final long BACKOFF_NANOS = 50_000_000;

  private final Simulation simulation;
  private final long timeoutNanos;
  private final OptionalInt readNode;
  private final AsyncClient protocol;
  private final SimTimer timer;
  private @Nullable Call call;
  private long deadlineNanos;
  private boolean areReadsPinned;
  private IntConsumer onLateSuccess = _ -> {};

  /// The node that is believed to be the leader.
  private int leader;

  /// The node that was last tried in turn. Removed nodes may redirect to each other forever.
  private int turn;

  private record Attempt(int node, long id) {}

  /// A request and its attempts.
  private static final class Call {
    private final RequestKind kind;
    private final byte[] request;
    private final Consumer<Response> done;
    private int target;
    private int attempts;
    private final List<Attempt> arrived = new ArrayList<>(1);
    private boolean mayHaveTakenEffect;
    private boolean isBackingOff;

    private Call(RequestKind kind, byte[] request, Consumer<Response> done, int target) {
      this.kind = kind;
      this.request = request;
      this.done = done;
      this.target = target;
    }
  }

  /// Creates a client.
  ///
  /// @param firstNode the node that it tries first
  /// @param readsFromFirstNode whether every read starts at that node instead of the leader
  /// @param timeoutNanos the timeout of an operation, including retries
  public SimClient(
      Simulation simulation,
      SimulatedSystem system,
      SupportedOperations operations,
      int firstNode,
      boolean readsFromFirstNode,
      long timeoutNanos) {
    this.simulation = simulation;
    this.timeoutNanos = timeoutNanos;
    this.readNode = readsFromFirstNode ? OptionalInt.of(firstNode) : OptionalInt.empty();
    this.leader = firstNode;
    this.turn = firstNode;
    SimClock clock = new SimClock(simulation.queue(), simulation.nowNanos(), () -> {});
    this.timer = new SimTimer(simulation.queue(), clock, this::timerExpired);
    this.protocol =
        system.client(this::send).orElseGet(() -> new KeyValueProtocol(this::send, operations));
  }

  /// Repeats an unanswered read at the node where all reads start, if there is one. The answer of
  /// another node would hide that it is silent.
  public void pinReads() {
    areReadsPinned = readNode.isPresent();
  }

  /// Sets the listener for late successful replies. It receives the number of the sender.
  public void onLateSuccess(IntConsumer listener) {
    onLateSuccess = listener;
  }

  @Override
  public void invoke(Action action, Consumer<Reply> then) {
    deadlineNanos = simulation.nowNanos() + timeoutNanos;
    protocol.invoke(action, then);
  }

  private void send(RequestKind kind, byte[] request, Consumer<Response> done) {
    if (call != null) {
      throw new IllegalStateException("a request is already in progress");
    }
    if (simulation.nowNanos() >= deadlineNanos) {
      done.accept(new Response(Output.Reply.fail(0, "timed out"), false));
      return;
    }
    call =
        new Call(kind, request, done, kind == RequestKind.READ ? readNode.orElse(leader) : leader);
    attempt(call);
  }

  private void attempt(Call current) {
    int attempt = ++current.attempts;
    int node = current.target;
    current.isBackingOff = false;
    timer.set(Math.min(deadlineNanos, simulation.nowNanos() + ATTEMPT_TIMEOUT_NANOS));
    SimNetwork network = simulation.network();
    Consumer<Output.Reply> caller =
        reply ->
            network.transmit(
                node, SimNetwork.CLIENTS, () -> replied(current, attempt, node, reply));
    network.transmit(
        SimNetwork.CLIENTS,
        node,
        () ->
            simulation
                .node(node)
                .call(
                    id -> {
                      current.arrived.add(new Attempt(node, id));
                      if (current.kind == RequestKind.READ) {
                        simulation.readArrives(node, id);
                      }
                      return new Input.Request(id, current.request);
                    },
                    caller));
  }

  private void timerExpired() {
    timer.clear();
    Call current = call;
    if (current != null && current.isBackingOff) {
      attempt(current);
    } else if (current != null) {
      int target =
          areReadsPinned && current.kind == RequestKind.READ
              ? readNode.orElseThrow()
              : nextInTurn();
      retry(current, Output.Reply.unknown(0, "timed out"), target, 0);
    }
  }

  private void replied(Call current, int attempt, int node, Output.Reply reply) {
    if (!current.equals(call)) {
      if (reply.result() == Output.Result.OK) {
        onLateSuccess.accept(node);
      }
      return;
    }
    if (reply.result() == Output.Result.OK) {
      current.target = node;

      finish(current, reply);
    } else if (attempt == current.attempts && !current.isBackingOff) {
      int hint = reply.leader();
      if (reply.result() == Output.Result.REDIRECT
          && hint >= 1
          && hint <= simulation.size()
          && hint != node
          && current.attempts % (simulation.size() + 1) != 0) {
        retry(current, reply, hint, 0);
      } else {
        retry(current, reply, nextInTurn(), backoffNanos());
      }
    }
  }

  private void retry(Call current, Output.Reply reply, int target, long backoffNanos) {
    current.target = target;
    current.mayHaveTakenEffect |=
        current.kind != RequestKind.READ && reply.result() == Output.Result.UNKNOWN;
    long next = simulation.nowNanos() + backoffNanos;
    if (next >= deadlineNanos
        || (current.mayHaveTakenEffect && current.kind == RequestKind.WRITE)) {
      String reason = reply.result() == Output.Result.REDIRECT ? "not the leader" : reply.text();
      finish(
          current,
          current.mayHaveTakenEffect
              ? Output.Reply.unknown(0, reason)
              : Output.Reply.fail(0, reason));
    } else if (backoffNanos == 0) {
      attempt(current);
    } else {
      current.isBackingOff = true;
      timer.set(next);
    }
  }

  private void finish(Call current, Output.Reply reply) {
    timer.clear();
    call = null;
    if (readNode.isEmpty() || current.kind != RequestKind.READ) {
      leader = current.target;
    }
    for (Attempt attempt : current.arrived) {
      simulation
          .observers()
          .forEach(
              observer -> observer.completed(simulation.nowNanos(), attempt.node(), attempt.id()));
    }
    current.done.accept(new Response(reply, current.mayHaveTakenEffect));
  }

  /// Returns the delay before a retry. It may be longer for whole servers, whose requests cost much
  /// more to simulate than those of a library.
  private long backoffNanos() {
    return simulation.processes().isPresent()
        ? Math.max(BACKOFF_NANOS, Math.min(timeoutNanos / 10, 4 * BACKOFF_NANOS))
        : BACKOFF_NANOS;
  }

  private int nextInTurn() {
    turn = turn % simulation.size() + 1;
    return turn;
  }
}
