package dev.labrys.cluster.keyvalue.line;

import dev.labrys.cluster.Address;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.keyvalue.MalformedReplyException;
import dev.labrys.cluster.keyvalue.NotDoneException;
import dev.labrys.history.record.FailureReason;
import java.io.Closeable;
import java.io.IOException;

/// A line protocol connection, with one outstanding request at a time. A reply is `ok ...`, `fail
/// REASON` if the request definitely had no effect, or `unknown REASON`.
public record LineConnection(String server, Dialer.Wire wire) implements Closeable {

  private static final int MAX_QUOTED_LENGTH = 100;
  public static final String NOT_LEADER = "not-leader";
  private static final String NO_STATE_MACHINE = "no-state-machine";

  /// Connects to the server that answers for a node.
  ///
  /// @throws NotDoneException if the connection fails
  public static LineConnection open(Dialer dialer, String node, Address address, long deadline)
      throws IOException {
    String server = dialer.serverOf(node);
    return new LineConnection(server, dialer.open(server, address, deadline));
  }

  /// Sends a request and returns the text after `ok` in the reply.
  ///
  /// @throws NotDoneException if the reply is `fail`
  /// @throws IOException if the outcome is unknown, after which the connection must not be reused
  public String send(String request, long deadline) throws IOException {
    String reply = wire.exchange(request, deadline);
    String[] words = reply.split(" ", 2);
    String rest = words.length == 1 ? "" : words[1].strip();
    return switch (words[0]) {
      case "ok" -> rest;
      case "fail" ->
          throw rest.startsWith(NOT_LEADER) || rest.startsWith(NO_STATE_MACHINE)
              ? new NotLeaderException(
                  answered(reply),
                  rest.startsWith(NOT_LEADER)
                      ? FailureReason.REDIRECTED
                      : FailureReason.NO_STATE_MACHINE)
              : new NotDoneException(answered(reply));
      case "unknown" -> throw new IOException(answered(reply));
      default ->
          throw new MalformedReplyException(
              Reply.Form.UNREADABLE,
              "%s answered '%s' to '%s', not ok, fail or unknown"
                  .formatted(server, truncate(reply), truncate(request)));
    };
  }

  private String answered(String reply) {
    return "%s answered '%s'".formatted(server, truncate(reply));
  }

  public static String truncate(String text) {
    String line = text.replace('\n', ' ');
    return line.length() > MAX_QUOTED_LENGTH ? line.substring(0, MAX_QUOTED_LENGTH) + "..." : line;
  }

  @Override
  public void close() {
    wire.close();
  }

  /// Thrown for `fail not-leader` and `fail no-state-machine`: the request can be sent to another
  /// node.
  public static final class NotLeaderException extends NotDoneException {
    private static final long serialVersionUID = 1L;

    NotLeaderException(String message, FailureReason reason) {
      super(message, reason);
    }
  }
}
