package dev.labrys.checker;

import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.model.Shape;
import dev.labrys.history.Value;
import java.util.List;
import java.util.Set;

/// A minimal cell model with a given initial value.
record CellFrom(Model<?> model, Shape.Cell cell, Value initial) implements Model<Value> {
  @Override
  public String name() {
    return model.name() + " starting from " + initial;
  }

  @Override
  public Set<String> functions() {
    return model.functions();
  }

  @Override
  public List<Value> step(Value state, Call call) {
    return switch (cell.interpret().apply(call)) {
      case Shape.Cell.Read(Value value) -> state.equals(value) ? List.of(state) : List.of();
      case Shape.Cell.Write(Value value) -> List.of(value);
      case Shape.Cell.Swap(Value from, Value to) -> state.equals(from) ? List.of(to) : List.of();
      case Shape.Cell.Nothing nothing -> List.of(state);
      case Shape.Cell.Other other ->
          throw new IllegalArgumentException("not a cell operation: " + call);
    };
  }

  @Override
  public boolean isKeyed() {
    return model.isKeyed();
  }
}
