package dev.labrys.history;

/// One client operation: its request, its outcome as the client observed it, and its timing.
///
/// Times are in nanoseconds since the start of the run, and are used only for display. Ordering is
/// based on *positions*: the indexes of the invocation and the completion in the journal. Positions
/// are unique, so a coarse clock can neither add nor hide an ordering.
///
/// @param index the index of this operation in its history, in invocation order
/// @param process the invoking process, which has at most one pending operation at a time
/// @param function the function, such as `read`, `write` or `cas`
/// @param key the object operated on, or [Value#nil()] if there is only one
/// @param input the argument, or [Value#nil()] if there is none
/// @param outcome the outcome as observed by the process
/// @param callTime the time of the invocation
/// @param returnTime the time of the completion, or [#NEVER_TIME] if none was recorded
/// @param callPosition the position of the invocation in the journal
/// @param returnPosition the position of the completion in the journal, or [#NEVER]
@PublicApi
public record Operation(
    int index,
    int process,
    String function,
    Value key,
    Value input,
    Outcome outcome,
    long callTime,
    long returnTime,
    int callPosition,
    int returnPosition) {

  /// The [#returnPosition] of an operation that never completed.
  public static final int NEVER = Integer.MAX_VALUE;

  /// The [#returnTime] of an operation that never completed.
  public static final long NEVER_TIME = Long.MAX_VALUE;

  public Operation {
    if (returnPosition <= callPosition) {
      throw new IllegalArgumentException(
          "operation %d returns at %d, before its call at %d"
              .formatted(index, returnPosition, callPosition));
    }
    if (returnTime < callTime) {
      throw new IllegalArgumentException(
          "operation %d returns at %d ns, before its call at %d ns"
              .formatted(index, returnTime, callTime));
    }
    if (outcome instanceof Outcome.Ok && returnPosition == NEVER) {
      throw new IllegalArgumentException("operation %d is ok but never returned".formatted(index));
    }
  }

  /// Returns whether the times were recorded. A history without times has positions in their place.
  public boolean isTimed() {
    return callTime != callPosition || (returnPosition != NEVER && returnTime != returnPosition);
  }

  public boolean isOk() {
    return outcome instanceof Outcome.Ok;
  }

  /// Returns whether this operation had ended before `later` was called. One with an unknown
  /// outcome precedes nothing.
  public boolean precedes(Operation later) {
    return !(outcome instanceof Outcome.Unknown) && returnPosition < later.callPosition;
  }

  /// Returns whether the operation may have taken effect, which is true unless it failed.
  public boolean mayHaveHappened() {
    return !(outcome instanceof Outcome.Failed);
  }

  /// Returns the result, or [Value#nil()] if it is unknown.
  public Value output() {
    return outcome instanceof Outcome.Ok(Value output) ? output : Value.nil();
  }
}
