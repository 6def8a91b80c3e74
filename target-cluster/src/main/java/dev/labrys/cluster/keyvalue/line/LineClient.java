package dev.labrys.cluster.keyvalue.line;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.cluster.keyvalue.KeyValueClient;
import dev.labrys.cluster.keyvalue.MalformedReplyException;
import dev.labrys.cluster.keyvalue.NativeModelRequest;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.io.IOException;
import java.time.Duration;

/// A client of the line protocol. It sends an action of one of the server's own models as
/// `MODEL.FUNCTION KEY JSON`, and builds any other from get, put and compare-and-set.
public final class LineClient implements Client {
  private final LineStore store;
  private final KeyValueClient keyValue;
  private final String prefix;
  private final SupportedOperations operations;

  /// @param store closed with the client
  /// @param prefix the prefix of all keys
  public LineClient(LineStore store, String prefix, SupportedOperations operations) {
    this.store = store;
    this.keyValue = new KeyValueClient(store, prefix);
    this.prefix = prefix;
    this.operations = operations;
  }

  @Override
  public Reply invoke(Action action, Duration timeout) {
    if (!operations.models().contains(action.model())) {
      return keyValue.invoke(action, timeout);
    }
    try {
      return Reply.of(Outcome.ok(send(new NativeModelRequest(action, prefix), timeout)))
          .from(store.currentNode());
    } catch (IOException e) {
      return KeyValueClient.replyTo(e).from(store.currentNode());
    }
  }

  private Value send(NativeModelRequest request, Duration timeout) throws IOException {
    String reply = store.send(request.text(), timeout);
    return request
        .result(reply)
        .orElseThrow(() ->
            new MalformedReplyException(
                "%s answered 'ok %s' to %s, which is not JSON"
                    .formatted(
                        store.currentServer(), LineConnection.truncate(reply), request.name())));
  }

  @Override
  public void close() {
    keyValue.close();
  }
}
