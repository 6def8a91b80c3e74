package dev.labrys.raft.system;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Address;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.host.Await;
import dev.labrys.cluster.keyvalue.KeyValueClient;
import dev.labrys.cluster.keyvalue.NotDoneException;
import dev.labrys.cluster.keyvalue.line.LineConnection;
import dev.labrys.cluster.keyvalue.line.LineStore;
import dev.labrys.cluster.time.Ticker;
import dev.labrys.history.Outcome;
import dev.labrys.history.record.FailureReason;
import dev.labrys.raft.sim.SessionClient;
import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.api.SimulatedSystem.RequestKind;
import dev.labrys.simulator.api.SimulatedSystem.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;

/// A client of labrys-raft's server. Commands are sent within a session, so they are retried until
/// the operation times out, and applied at most once.
final class RaftClient implements Client {
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration BACKOFF = Duration.ofMillis(20);

  private final String cluster;
  private final Routing routing;
  private final LineStore commands;
  private final LineStore queries;
  private final SessionClient session =
      new SessionClient((kind, request, done) -> done.accept(send(kind, request)));
  private long deadline;
  private String answeringNode = "";
  private FailureReason failure = FailureReason.UNSPECIFIED;

  /// @param nodes the names and addresses of the nodes, starting with the client's own
  RaftClient(SequencedMap<String, Address> nodes, String cluster, Routing routing) {
    this.cluster = cluster;
    this.routing = routing;
    this.commands = new LineStore(nodes, Routing.LEADER);
    // With own-node routing, queries go to that node only.
    this.queries =
        switch (routing) {
          case LEADER -> commands;
          case OWN_NODE -> new LineStore(new TreeMap<>(Map.ofEntries(nodes.firstEntry())), routing);
        };
  }

  @Override
  public Reply invoke(Action action, Duration timeout) {
    deadline = System.nanoTime() + timeout.toNanos();
    failure = FailureReason.UNSPECIFIED;
    answeringNode = "";
    List<Reply> replies = new ArrayList<>();
    session.invoke(action, replies::add);
    Reply reply = replies.getFirst();
    return reply.outcome() instanceof Outcome.Ok
        ? reply.from(answeringNode)
        : reply.because(failure);
  }

  private Response send(RequestKind kind, byte[] request) {
    boolean isRead = kind == RequestKind.READ;
    String line = "@" + cluster + " session " + Base64.getEncoder().encodeToString(request);
    boolean mayHaveTakenEffect = false;
    while (true) {
      try {
        Duration timeout =
            Collections.min(
                List.of(ATTEMPT_TIMEOUT, KeyValueClient.remaining(Ticker.REAL, deadline)));
        LineStore store = isRead ? queries : commands;
        byte[] answer = Base64.getDecoder().decode(store.send(line, timeout));
        answeringNode = store.currentNode();
        return new Response(new Output.Reply(0, Output.Result.OK, 0, answer), mayHaveTakenEffect);
      } catch (IOException e) {
        mayHaveTakenEffect |= !isRead && !(e instanceof NotDoneException);
        boolean isFinal =
            isRead && routing == Routing.OWN_NODE && e instanceof LineConnection.NotLeaderException;
        if (isFinal || !Await.sleep(BACKOFF) || System.nanoTime() - deadline >= 0) {
          failure = e instanceof NotDoneException known ? known.reason() : failure;
          String reason = Objects.toString(e.getMessage(), e.toString());
          return new Response(
              mayHaveTakenEffect ? Output.Reply.unknown(0, reason) : Output.Reply.fail(0, reason),
              mayHaveTakenEffect);
        }
      }
    }
  }

  /// Closes the connections. The session is left to expire.
  @Override
  public void close() {
    queries.close();
    commands.close();
  }
}
