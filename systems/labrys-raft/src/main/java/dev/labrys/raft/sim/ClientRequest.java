package dev.labrys.raft.sim;

import dev.labrys.cluster.keyvalue.store.Command;
import dev.labrys.cluster.keyvalue.store.Datum;
import dev.labrys.cluster.keyvalue.store.Query;
import dev.labrys.cluster.keyvalue.store.StoreOperation;
import dev.labrys.cluster.keyvalue.store.StoreOperationResult;
import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.cluster.keyvalue.wire.WireFormatException;
import dev.labrys.raft.store.SessionCommand;
import dev.labrys.raft.store.SessionResponse;
import dev.labrys.sdk.node.Output;
import java.nio.charset.StandardCharsets;

/// A client request: either `get`, `put` or `cas`, or a [SessionCommand] of a [SessionClient].
///
/// @param bytes the command or query for the state machine
/// @param isText whether the client expects the reply format of `get`, `put` and `cas`
public record ClientRequest(boolean isRead, Bytes bytes, boolean isText) {
  private static final byte WRITE = 0;
  private static final byte READ = 1;
  private static final String ABSENT = "-";

  static byte[] encode(boolean isRead, SessionCommand command) {
    return Bytes.copyOf(new byte[] {isRead ? READ : WRITE}).and(command.toBytes()).toArray();
  }

  public static ClientRequest decode(byte[] data) {
    if (data[0] == READ || data[0] == WRITE) {
      return new ClientRequest(data[0] == READ, Bytes.wrap(data, 1, data.length), false);
    }
    String[] words = new String(data, StandardCharsets.US_ASCII).split(" ", -1);
    StoreOperation step =
        switch (words[0]) {
          case "get" -> new Query.Get(words[1]);
          case "put" -> new Command.Put(words[1], Datum.of(words[2]));
          default ->
              new Command.CompareAndSet(
                  words[1],
                  words[2].equals(ABSENT) ? Datum.nothing() : Datum.of(words[2]),
                  Datum.of(words[3]));
        };
    return new ClientRequest(
        step instanceof Query, new SessionCommand.Unprotected(step.toBytes()).toBytes(), true);
  }

  /// Returns the reply for an output of the state machine.
  Output.Reply reply(long id, Bytes output) {
    if (!isText) {
      return new Output.Reply(id, Output.Result.OK, 0, output.toArray());
    }
    if (!(sessionAnswer(output) instanceof SessionResponse.Executed(Bytes result))) {
      return Output.Reply.unknown(id, "not executed");
    }
    return Output.Reply.ok(
        id,
        switch (storeAnswer(result)) {
          case StoreOperationResult.Found(Datum value) ->
              value instanceof Datum.Text(Bytes text) ? text.text() : ABSENT;
          case StoreOperationResult.Bool(boolean isTrue) -> Boolean.toString(isTrue);
          default -> "";
        });
  }

  static SessionResponse sessionAnswer(Bytes bytes) {
    try {
      return SessionResponse.of(bytes);
    } catch (WireFormatException e) {
      throw new IllegalStateException("malformed answer from the session layer", e);
    }
  }

  static StoreOperationResult storeAnswer(Bytes bytes) {
    try {
      return StoreOperationResult.of(bytes);
    } catch (WireFormatException e) {
      throw new IllegalStateException("malformed answer from the store", e);
    }
  }
}
