package dev.labrys.checker.model;

import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.List;
import java.util.Set;

/// Porcupine's key-value model with string values. A missing key reads as the empty string.
record StringKeyValueModel() implements Model<Value> {
  @Override
  public String name() {
    return "kv-string";
  }

  @Override
  public Set<String> functions() {
    return Set.of("get", "put", "append");
  }

  @Override
  public Value initial() {
    return Value.of("");
  }

  @Override
  public List<Value> step(Value state, Call call) {
    return switch (call.function()) {
      case "get" -> call.mayReturn(state) ? List.of(state) : List.of();
      case "put" -> List.of(Value.of(Arguments.textInput(call, "a string")));
      case "append" -> List.of(appended(state, Arguments.textInput(call, "a string")));
      default -> throw Arguments.unknownFunction(this, call);
    };
  }

  private static Value appended(Value state, String suffix) {
    return state instanceof Value.Text(String text) ? Value.of(text + suffix) : state;
  }

  @Override
  public boolean isReadOnly(Call call) {
    return switch (call.function()) {
      case "get" -> true;
      case "append" -> Arguments.textInput(call, "a string").isEmpty();
      default -> false;
    };
  }

  /// A value only grows until the next put.
  @Override
  public boolean mayLeadTo(Value state, Call call) {
    return !call.function().equals("get")
        || !(call.outcome() instanceof Outcome.Ok(Value.Text(String observed)))
        || !(state instanceof Value.Text(String text))
        || observed.startsWith(text);
  }

  @Override
  public boolean isReset(Call call) {
    return call.function().equals("put");
  }

  @Override
  public Shape shape() {
    return new Shape.Cell(initial(), StringKeyValueModel::access);
  }

  private static Shape.Cell.Access access(Call call) {
    return switch (call.function()) {
      case "get" -> Register.read(call);
      case "put" -> new Shape.Cell.Write(call.input());
      default -> new Shape.Cell.Other();
    };
  }
}
