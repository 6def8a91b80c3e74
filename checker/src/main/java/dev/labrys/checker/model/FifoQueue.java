package dev.labrys.checker.model;

import dev.labrys.history.Value;
import java.util.List;
import java.util.Set;

/// A FIFO queue, initially empty.
record FifoQueue() implements Model<PersistentQueue> {
  @Override
  public String name() {
    return "queue";
  }

  @Override
  public Set<String> functions() {
    return Set.of("enqueue", "dequeue");
  }

  @Override
  public PersistentQueue initial() {
    return PersistentQueue.EMPTY;
  }

  @Override
  public List<PersistentQueue> step(PersistentQueue state, Call call) {
    return switch (call.function()) {
      case "enqueue" -> List.of(state.enqueued(Arguments.requireInput(call, "an element")));
      case "dequeue" -> dequeue(state, call);
      default -> throw Arguments.unknownFunction(this, call);
    };
  }

  private static List<PersistentQueue> dequeue(PersistentQueue state, Call call) {
    if (state.isEmpty()) {
      return call.mayReturn(Value.nil()) ? List.of(state) : List.of();
    }
    return call.mayReturn(state.head()) ? List.of(state.dequeued()) : List.of();
  }

  @Override
  public boolean isReadOnly(Call call) {
    return call.function().equals("dequeue") && RemovalCall.foundEmpty(call);
  }

  @Override
  public Shape shape() {
    return new Shape.Sequence(Shape.Sequence.Order.FIRST_IN_FIRST_OUT, FifoQueue::access);
  }

  static Shape.Sequence.Access access(Call call) {
    return switch (call.function()) {
      case "enqueue" -> new Shape.Sequence.Insert(call.input());
      case "dequeue" -> RemovalCall.access(call);
      default -> new Shape.Sequence.Other();
    };
  }
}
