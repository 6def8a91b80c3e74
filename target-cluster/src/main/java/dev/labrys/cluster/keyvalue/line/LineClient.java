package dev.labrys.cluster.keyvalue.line;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Operations;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.keyvalue.KeyValueClient;
import dev.labrys.cluster.keyvalue.MalformedReplyException;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.history.io.ValueJson;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// A client of the line protocol. It sends an action of one of the server's own models as
/// `MODEL.FUNCTION KEY JSON`, and builds any other from get, put and compare-and-set.
public final class LineClient implements Client {
  private final LineStore store;
  private final KeyValueClient keyValue;
  private final Operations operations;

  /// @param store closed with the client
  /// @param prefix the prefix of all keys
  public LineClient(LineStore store, String prefix, Operations operations) {
    this.store = store;
    this.keyValue = new KeyValueClient(store, prefix);
    this.operations = operations;
  }

  @Override
  public Reply invoke(Action action, Duration timeout) {
    if (!operations.models().contains(action.model())) {
      return keyValue.invoke(action, timeout);
    }
    try {
      return Reply.of(Outcome.ok(send(action, timeout))).from(store.currentNode());
    } catch (IOException e) {
      return KeyValueClient.replyTo(e).from(store.currentNode());
    }
  }

  /// Sends an action of one of the server's own models. JSON has no keywords, so they are sent as
  /// strings, and restored where the reply repeats them.
  private Value send(Action action, Duration timeout) throws IOException {
    Map<Value, Value> keywords = new HashMap<>();
    Value input =
        mapItems(
            action.input(),
            item -> {
              if (item instanceof Value.Keyword(String name)) {
                keywords.put(Value.of(name), item);
                return Value.of(name);
              }
              return item;
            });
    String request = action.model() + "." + action.function();
    String reply =
        store.send(String.join(" ", request, keyValue.key(action), ValueJson.of(input)), timeout);
    return ValueJson.parse(reply.isEmpty() ? "null" : reply)
        .map(output -> mapItems(output, item -> keywords.getOrDefault(item, item)))
        .orElseThrow(() ->
            new MalformedReplyException(
                "%s answered 'ok %s' to %s, which is not JSON"
                    .formatted(store.currentNode(), LineConnection.truncate(reply), request)));
  }

  private static Value mapItems(Value value, UnaryOperator<Value> mapper) {
    return value instanceof Value.Sequence(List<Value> items)
        ? new Value.Sequence(items.stream().map(item -> mapItems(item, mapper)).toList())
        : mapper.apply(value);
  }

  @Override
  public void close() {
    keyValue.close();
  }
}
