package dev.labrys.cluster.keyvalue;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.keyvalue.store.Datum;
import dev.labrys.cluster.keyvalue.store.StoreOperationResult;
import dev.labrys.history.Value;
import java.util.List;
import java.util.Optional;

/// Translates names and values between histories and the store.
record StoreValueTranslator(Action action) {

  /// Returns the store's name for the object of the action.
  String name() {
    return name(action.model(), action.key());
  }

  /// Returns the store's name for the object `key` of a model.
  static String name(String model, Value key) {
    return key.isNil() ? model : model + "/" + key;
  }

  Datum datum() {
    return datum(action.input());
  }

  /// Returns one element of the action's input.
  Datum datum(int index) {
    if (action.input() instanceof Value.Sequence sequence && sequence.size() > index) {
      return datum(sequence.item(index));
    }
    throw invalidInput("a sequence");
  }

  static Datum datum(Value value) {
    if (value.isNil()) {
      return Datum.nothing();
    }
    return switch (value) {
      case Value.Int(long number) -> Datum.of(number);
      case Value.Text(String text) -> Datum.of(text);
      default ->
          throw new IllegalArgumentException(
              "the store supports only integers and strings, got " + value);
    };
  }

  Datum.Text text() {
    if (action.input() instanceof Value.Text(String text)) {
      return Datum.of(text);
    }
    throw invalidInput("a string");
  }

  long integer() {
    if (action.input() instanceof Value.Int(long number)) {
      return number;
    }
    throw invalidInput("an integer");
  }

  private IllegalArgumentException invalidInput(String expected) {
    return new IllegalArgumentException(
        "operation %s of model %s requires %s, got %s"
            .formatted(action.function(), action.model(), expected, action.input()));
  }

  UnsupportedOperationException unknown() {
    return new UnsupportedOperationException(
        "model %s has no function %s".formatted(action.model(), action.function()));
  }

  static Value value(Datum datum) {
    return switch (datum) {
      case Datum.Nothing _ -> Value.nil();
      case Datum.Int(long number) -> Value.of(number);
      case Datum.Text text -> Value.of(text.text());
    };
  }

  /// Returns the value in a response, or empty if the store rejected the operation.
  static Optional<Value> toValue(StoreOperationResult answer) {
    return switch (answer) {
      case StoreOperationResult.Done _ -> Optional.of(Value.nil());
      case StoreOperationResult.Found(Datum datum) -> Optional.of(value(datum));
      case StoreOperationResult.Bool(boolean result) -> Optional.of(Value.of(result));
      case StoreOperationResult.Items(List<Datum> items) ->
          Optional.of(new Value.Sequence(items.stream().map(StoreValueTranslator::value).toList()));
      case StoreOperationResult.Batch _ ->
          throw new IllegalArgumentException("expected a single result, got " + answer);
      case StoreOperationResult.Refused _ -> Optional.empty();
    };
  }
}
