package dev.labrys.checker.model;

import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A map of registers, initially nil, with transactions that atomically read and write several of
/// them. Transactions are given as steps (`txn [[:w x 1] [:r y nil]]`) or as maps (`write {x 1}`,
/// `read` → `{y 2}`).
record MultiRegister() implements Model<ValueMap<Value>> {
  @Override
  public String name() {
    return "multi-register";
  }

  @Override
  public Set<String> functions() {
    return Set.of("txn", "read", "write");
  }

  @Override
  public boolean isKeyed() {
    return false;
  }

  @Override
  public ValueMap<Value> initial() {
    return ValueMap.empty();
  }

  @Override
  public List<ValueMap<Value>> step(ValueMap<Value> state, Call call) {
    ValueMap<Value> next = state;
    for (MicroOperation step : steps(call)) {
      if (!step.isRead()) {
        next = write(next, step.key(), step.value());
      } else if (step.hasResult() && !next.find(step.key(), Value.nil()).equals(step.value())) {
        return List.of();
      }
    }
    return List.of(next);
  }

  /// A register that holds nil is omitted, as it is equivalent to one never written.
  private static ValueMap<Value> write(ValueMap<Value> state, Value key, Value value) {
    return value.isNil() ? state.without(key) : state.with(key, value);
  }

  private List<MicroOperation> steps(Call call) {
    return switch (call.function()) {
      case "txn" -> MicroOperation.of(call, "w");
      case "write" -> steps(call, call.input(), false);
      case "read" -> call.hasResult() ? steps(call, call.output(), true) : List.of();
      default -> throw Arguments.unknownFunction(this, call);
    };
  }

  private static List<MicroOperation> steps(Call call, Value registers, boolean isRead) {
    if (!(registers instanceof Value.MapOf(Map<Value, Value> entries))) {
      String expected = "a map from registers to values";
      throw isRead
          ? Arguments.badOutput(call, expected, registers)
          : Arguments.badInput(call, expected, registers);
    }
    List<MicroOperation> steps = new ArrayList<>(entries.size());
    entries.forEach((key, value) -> steps.add(new MicroOperation(isRead, key, value, isRead)));
    return steps;
  }

  @Override
  public boolean isReadOnly(Call call) {
    return steps(call).stream().allMatch(MicroOperation::isRead);
  }

  @Override
  public Shape shape() {
    return new Shape.Registers(this::access);
  }

  private Shape.Registers.Access access(Call call) {
    Map<Value, Value> observed = new LinkedHashMap<>();
    Map<Value, Value> written = new LinkedHashMap<>();
    for (MicroOperation step : steps(call)) {
      if (!step.isRead()) {
        written.put(step.key(), step.value());
      } else if (step.hasResult()) {
        Value ownWrite = written.get(step.key());
        Value required =
            ownWrite != null ? ownWrite : observed.putIfAbsent(step.key(), step.value());
        if (required != null && !required.equals(step.value())) {
          return new Shape.Registers.Impossible();
        }
      }
    }
    return new Shape.Registers.Transaction(observed, written, false);
  }
}
