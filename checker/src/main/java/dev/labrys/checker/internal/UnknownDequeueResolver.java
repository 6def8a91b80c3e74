package dev.labrys.checker.internal;

import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Shape;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/// Chooses the elements that dequeues of unknown outcome took from an unordered queue.
///
/// Each may have taken any element, so a replay with all possible states takes exponential time. A
/// wrong choice could only make a replay fail, never succeed.
final class UnknownDequeueResolver {
  private UnknownDequeueResolver() {}

  /// Returns the dequeues of unknown outcome by index, each with an element as its result that no
  /// later dequeue in `order` needs. Returns an empty map for other shapes.
  static Map<Integer, Call> answer(Shape shape, Partition partition, int[] order) {
    Map<Integer, Call> resolvedCalls = new HashMap<>();
    if (!(shape instanceof Shape.Sequence queue) || queue.order() != Shape.Sequence.Order.ANY) {
      return resolvedCalls;
    }
    BitSet needed = new BitSet();
    Map<Value, Integer> demand = new HashMap<>();
    for (int position = order.length - 1; position >= 0; position--) {
      switch (queue.interpret().apply(partition.call(order[position]))) {
        case Shape.Sequence.Remove(Value value) -> demand.merge(value, 1, Integer::sum);
        case Shape.Sequence.Insert(Value value) -> {
          needed.set(position, demand.containsKey(value));
          demand.computeIfPresent(value, (same, count) -> count == 1 ? null : count - 1);
        }
        case Shape.Sequence.Empty empty -> {}
        case Shape.Sequence.RemoveUnknown unknown -> {}
        case Shape.Sequence.Other other -> {
          return resolvedCalls;
        }
      }
    }
    Queue<Value> spare = new ArrayDeque<>();
    for (int position = 0; position < order.length; position++) {
      Call call = partition.call(order[position]);
      Shape.Sequence.Access access = queue.interpret().apply(call);
      if (access instanceof Shape.Sequence.Insert(Value value) && !needed.get(position)) {
        spare.add(value);
      } else if (access instanceof Shape.Sequence.RemoveUnknown && !spare.isEmpty()) {
        Value value = spare.remove();
        Call guess = new Call(call.function(), call.input(), Outcome.ok(value));
        if (queue.interpret().apply(guess).equals(new Shape.Sequence.Remove(value))) {
          resolvedCalls.put(order[position], guess);
        }
      }
    }
    return resolvedCalls;
  }
}
