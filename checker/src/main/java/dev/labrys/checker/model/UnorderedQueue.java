package dev.labrys.checker.model;

import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// A queue that returns elements in any order, once per enqueue. It is initially empty.
///
/// This object is nondeterministic: a dequeue whose result is unknown may have taken any element.
record UnorderedQueue() implements Model<ValueMap<Integer>> {
  @Override
  public String name() {
    return "unordered-queue";
  }

  @Override
  public Set<String> functions() {
    return Set.of("enqueue", "dequeue");
  }

  @Override
  public ValueMap<Integer> initial() {
    return ValueMap.empty();
  }

  @Override
  public List<ValueMap<Integer>> step(ValueMap<Integer> state, Call call) {
    return switch (call.function()) {
      case "enqueue" -> List.of(enqueued(state, Arguments.requireInput(call, "an element")));
      case "dequeue" -> dequeue(state, call);
      default -> throw Arguments.unknownFunction(this, call);
    };
  }

  private static ValueMap<Integer> enqueued(ValueMap<Integer> state, Value value) {
    return state.with(value, state.find(value, 0) + 1);
  }

  private static List<ValueMap<Integer>> dequeue(ValueMap<Integer> state, Call call) {
    if (state.isEmpty()) {
      return call.mayReturn(Value.nil()) ? List.of(state) : List.of();
    }
    if (call.hasResult()) {
      return state.contains(call.output()) ? List.of(dequeued(state, call.output())) : List.of();
    }
    List<ValueMap<Integer>> choices = new ArrayList<>(state.size());
    state.forEach((value, count) -> choices.add(dequeued(state, value)));
    return choices;
  }

  private static ValueMap<Integer> dequeued(ValueMap<Integer> state, Value value) {
    int count = state.find(value, 0);
    return count == 1 ? state.without(value) : state.with(value, count - 1);
  }

  @Override
  public boolean isReadOnly(Call call) {
    return call.function().equals("dequeue") && RemovalCall.foundEmpty(call);
  }

  @Override
  public Shape shape() {
    return new Shape.Sequence(Shape.Sequence.Order.ANY, FifoQueue::access);
  }

  @Override
  public String describe(ValueMap<Integer> state) {
    List<Value> elements = new ArrayList<>();
    state
        .sorted()
        .forEach((value, count) -> {
          for (int i = 0; i < count; i++) {
            elements.add(value);
          }
        });
    return elements.toString();
  }
}
