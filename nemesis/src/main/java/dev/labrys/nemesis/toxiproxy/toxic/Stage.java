package dev.labrys.nemesis.toxiproxy.toxic;

/// A toxic applied to one link. It decides which bytes in its input pipe are forwarded, and when.
///
/// A stage buffers nothing itself: delayed bytes stay in its input pipe. Removing or replacing a
/// stage therefore can't lose, duplicate or reorder data, and never waits for the receiver. The
/// only exception is [Messages], which flushes its buffer in [#onRemove].
public interface Stage {
  /// The time of an event that never happens.
  long NEVER = Long.MAX_VALUE;

  /// The input capacity of a stage that handles one chunk at a time.
  long ONE_CHUNK = 1;

  /// Forwards the bytes that are due from `in` to `out`. Called whenever either pipe changes.
  ///
  /// @return when to call this method again if nothing changes, or [#NEVER]
  long flow(Pipe in, Outlet out, long nowNanos);

  /// Returns the capacity of the input pipe in bytes. When it is full, the sender is blocked.
  default long capacity() {
    return ONE_CHUNK;
  }

  /// Called before an update replaces this stage. Forwards the chunk currently being delayed.
  default void beforeUpdate(Pipe in, Outlet out) {}

  /// Prepares this stage to start in the middle of a stream.
  default void startMidStream() {}

  /// Called when this stage is removed. Flushes any bytes that it has buffered.
  default void onRemove(Outlet out) {}

  /// Copies the state that survives an update from the previous stage of the same type.
  default void inheritState(Stage predecessor) {}

  /// Returns whether this stage has dropped bytes, in which case removing it resets the connection.
  default boolean hasDroppedData() {
    return false;
  }

  /// Returns whether new connections may reach the server.
  default boolean allowsConnect() {
    return true;
  }

  /// Returns whether new connections are reset.
  default boolean refuses() {
    return false;
  }

  /// Returns the time `millis` after `nanos`, or [#NEVER] if it would overflow.
  static long after(long nanos, long millis) {
    long max = (NEVER - nanos) / 1_000_000;
    return millis <= 0 ? nanos : millis >= max ? NEVER : nanos + millis * 1_000_000;
  }
}
