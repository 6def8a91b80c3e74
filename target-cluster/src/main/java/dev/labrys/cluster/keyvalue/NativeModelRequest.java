package dev.labrys.cluster.keyvalue;

import dev.labrys.cluster.Action;
import dev.labrys.history.Value;
import dev.labrys.history.io.ValueJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// An action of one of a server's own models, as the request `MODEL.FUNCTION KEY JSON`. JSON has no
/// keywords, so they are sent as strings, and restored where the reply repeats them.
public final class NativeModelRequest {
  private final Map<Value, Value> keywords = new HashMap<>();
  private final String name;
  private final String text;

  /// @param keyPrefix the prefix of all keys
  public NativeModelRequest(Action action, String keyPrefix) {
    Value input = mapItems(action.input(), this::withoutKeyword);
    name = action.model() + "." + action.function();
    text = String.join(" ", name, KeyValueMapping.key(action, keyPrefix), ValueJson.of(input));
  }

  private Value withoutKeyword(Value item) {
    if (item instanceof Value.Keyword(String word)) {
      keywords.put(Value.of(word), item);
      return Value.of(word);
    }
    return item;
  }

  /// Returns the first word of the request.
  public String name() {
    return name;
  }

  public String text() {
    return text;
  }

  /// Returns the result in the text after `ok`; empty if that is not JSON.
  public Optional<Value> result(String reply) {
    return ValueJson.parse(reply.isEmpty() ? "null" : reply)
        .map(output -> mapItems(output, item -> keywords.getOrDefault(item, item)));
  }

  private static Value mapItems(Value value, UnaryOperator<Value> mapper) {
    return value instanceof Value.Sequence(List<Value> items)
        ? new Value.Sequence(items.stream().map(item -> mapItems(item, mapper)).toList())
        : mapper.apply(value);
  }
}
