package dev.labrys.checker.model;

/// Interprets dequeue and pop calls, which return the removed element, or nil if there was none.
final class RemovalCall {
  private RemovalCall() {}

  /// Returns whether the call found the queue empty.
  static boolean foundEmpty(Call call) {
    return call.hasResult() && call.output().isNil();
  }

  static Shape.Sequence.Access access(Call call) {
    if (!call.hasResult()) {
      return new Shape.Sequence.RemoveUnknown();
    }
    return foundEmpty(call) ? new Shape.Sequence.Empty() : new Shape.Sequence.Remove(call.output());
  }
}
