package dev.labrys.checker.model;

import dev.labrys.history.Value;
import java.util.List;
import java.util.Set;

/// A read/write register whose initial value is nil.
///
/// @param hasCas whether it also supports compare-and-set
record Register(String name, boolean hasCas) implements Model<Value> {

  @Override
  public Set<String> functions() {
    return hasCas ? Set.of("read", "write", "cas") : Set.of("read", "write");
  }

  @Override
  public Value initial() {
    return Value.nil();
  }

  @Override
  public List<Value> step(Value state, Call call) {
    return switch (call.function()) {
      case "read" -> call.mayReturn(state) ? List.of(state) : List.of();
      case "write" -> List.of(call.input());
      default -> {
        if (!isCas(call)) {
          throw Arguments.unknownFunction(this, call);
        }
        yield CompareAndSet.step(state, call);
      }
    };
  }

  @Override
  public boolean isReadOnly(Call call) {
    return call.function().equals("read") || (isCas(call) && CompareAndSet.isReadOnly(call));
  }

  private boolean isCas(Call call) {
    return hasCas && call.function().equals("cas");
  }

  @Override
  public Shape shape() {
    return new Shape.Cell(initial(), this::access);
  }

  private Shape.Cell.Access access(Call call) {
    return switch (call.function()) {
      case "read" -> read(call);
      case "write" -> new Shape.Cell.Write(call.input());
      default -> isCas(call) ? CompareAndSet.access(call) : new Shape.Cell.Other();
    };
  }

  /// Returns the effect of a read on a cell: none if its result is unknown.
  static Shape.Cell.Access read(Call call) {
    return call.hasResult() ? new Shape.Cell.Read(call.output()) : new Shape.Cell.Nothing();
  }
}
