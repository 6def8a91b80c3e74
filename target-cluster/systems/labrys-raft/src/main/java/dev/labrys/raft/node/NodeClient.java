package dev.labrys.raft.node;

import dev.labrys.keyvalue.store.Command;
import dev.labrys.keyvalue.store.Query;
import dev.labrys.keyvalue.store.StepResult;
import dev.labrys.keyvalue.wire.Bytes;
import dev.labrys.keyvalue.wire.WireFormatException;
import dev.labrys.raft.store.Session;
import dev.labrys.raft.store.SessionCommand;
import dev.labrys.raft.store.SessionResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A cluster client that tries each node in turn until it gets a response or times out.
///
/// A request is reported as failed only if it definitely had no effect. Commands belong to a
/// session, so retries do not execute them twice.
///
/// Not thread-safe.
public final class NodeClient implements AutoCloseable {
  private static final long ATTEMPT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
  private static final long MAX_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int REDIRECTS_WITHOUT_BACKOFF = 3;

  private final List<HostPort> nodes;
  private final String cluster;
  private final Redirects redirects;
  private int next;
  private @Nullable HostPort leader;
  private @Nullable ClientConnection connection;
  private @Nullable Session session;

  /// What to do when a node is not the leader.
  public enum Redirects {
    /// Follow its redirect, or try the next node, until the deadline.
    FOLLOW,
    /// Report the request as refused.
    REFUSE
  }

  /// The last reply to a request.
  ///
  /// @param isIndeterminate whether an earlier attempt may have taken effect
  private record Result(NodeReply reply, boolean isIndeterminate) {}

  /// Creates a client.
  ///
  /// @param nodes the client addresses of the nodes, as `host:port`, in the order in which to try
  ///   them
  /// @param cluster the name of the cluster
  public NodeClient(List<String> nodes, String cluster, Redirects redirects) {
    this.nodes = nodes.stream().map(HostPort::parse).toList();
    this.cluster = cluster;
    this.redirects = redirects;
  }

  /// Executes `command` at most once.
  public ClientOutcome command(Command command, Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      Session open = session;
      if (open == null) {
        Result openResult = perform(toRequest(new SessionCommand.Open()), deadline);
        if (!(answer(openResult.reply()) instanceof SessionResponse.Opened opened)) {
          return new ClientOutcome.Refused("no-session");
        }
        open = new Session(opened);
        session = open;
      }
      SessionCommand.Request request = open.request(command.toBytes());
      Result result = perform(toRequest(request), deadline);
      open.finished(request);
      boolean isExpired =
          answer(result.reply()) instanceof SessionResponse.Refused(SessionResponse.Reason reason)
              && reason == SessionResponse.Reason.EXPIRED;
      if (!isExpired || result.isIndeterminate()) {
        session = isExpired ? null : open;
        return outcome(result);
      }
      session = null;
    }
  }

  private static NodeRequest toRequest(SessionCommand command) {
    return new NodeRequest.Command(command.toBytes());
  }

  /// Executes `query`.
  public ClientOutcome query(Query query, Duration timeout) {
    Bytes unprotected = new SessionCommand.Unprotected(query.toBytes()).toBytes();
    return outcome(
        perform(new NodeRequest.Query(unprotected), System.nanoTime() + timeout.toNanos()));
  }

  private Result perform(NodeRequest request, long deadlineNanos) {
    boolean isIndeterminate = false;
    NodeReply reply = new NodeReply.Refused("deadline", "");
    long backoff = MIN_BACKOFF_NANOS;
    for (int attempts = 1; deadlineNanos - System.nanoTime() > 0; attempts++) {
      reply = attempt(request, deadlineNanos);
      if (reply instanceof NodeReply.Answered || isFinalRedirect(reply)) {
        break;
      }
      isIndeterminate |= reply instanceof NodeReply.Unknown;
      switchNode(reply);
      if (leader == null || attempts > REDIRECTS_WITHOUT_BACKOFF) {
        try {
          // Back off while there is no known leader.
          Thread.sleep(Duration.ofNanos(Math.min(backoff, deadlineNanos - System.nanoTime())));
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
        backoff = Math.min(2 * backoff, MAX_BACKOFF_NANOS);
      }
      if (Thread.currentThread().isInterrupted()) {
        break;
      }
    }
    return new Result(reply, isIndeterminate);
  }

  private boolean isFinalRedirect(NodeReply reply) {
    return redirects == Redirects.REFUSE
        && reply instanceof NodeReply.Refused(String reason, String _)
        && reason.equals(Node.NOT_LEADER);
  }

  private NodeReply attempt(NodeRequest request, long deadlineNanos) {
    long attemptDeadline = Math.min(deadlineNanos, System.nanoTime() + ATTEMPT_TIMEOUT_NANOS);
    ClientConnection open = connection;
    if (open == null) {
      HostPort target = leader == null ? nodes.get(next % nodes.size()) : leader;
      try {
        open = ClientConnection.open(target, cluster, attemptDeadline);
        connection = open;
      } catch (IOException _) {
        return new NodeReply.Refused("unreachable", "");
      }
    }
    try {
      return open.call(request, attemptDeadline);
    } catch (IOException _) {
      return request instanceof NodeRequest.Query
          ? new NodeReply.Refused("lost", "")
          : new NodeReply.Unknown("lost");
    }
  }

  /// Switches to the leader named in `reply`, or to the next node if there is none.
  private void switchNode(NodeReply reply) {
    close();
    next += leader == null ? 1 : 0;
    leader =
        reply instanceof NodeReply.Refused(String _, String redirect) && !redirect.isEmpty()
            ? HostPort.parse(redirect)
            : null;
  }

  private static ClientOutcome outcome(Result result) {
    return switch (result.reply()) {
      case NodeReply.Answered _ ->
          switch (answer(result.reply())) {
            case SessionResponse.Executed(Bytes answer) -> executed(answer);
            case SessionResponse.Refused _ when !result.isIndeterminate() ->
                new ClientOutcome.Refused("session");
            default -> new ClientOutcome.Unknown("session");
          };
      case NodeReply.Refused(String reason, String _) ->
          result.isIndeterminate()
              ? new ClientOutcome.Unknown(reason)
              : new ClientOutcome.Refused(reason);
      case NodeReply.Unknown(String reason) -> new ClientOutcome.Unknown(reason);
    };
  }

  private static ClientOutcome executed(Bytes answer) {
    try {
      return new ClientOutcome.Answered(StepResult.of(answer));
    } catch (WireFormatException _) {
      return new ClientOutcome.Unknown("version");
    }
  }

  /// Decodes a response of the session layer. Malformed bytes become [SessionResponse.Closed],
  /// which no request expects.
  private static SessionResponse answer(NodeReply reply) {
    try {
      return reply instanceof NodeReply.Answered(Bytes bytes)
          ? SessionResponse.of(bytes)
          : new SessionResponse.Closed();
    } catch (WireFormatException _) {
      return new SessionResponse.Closed();
    }
  }

  /// Closes the connection. The session is left to expire.
  @Override
  public void close() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
