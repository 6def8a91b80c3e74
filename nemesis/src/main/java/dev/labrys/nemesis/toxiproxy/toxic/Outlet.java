package dev.labrys.nemesis.toxiproxy.toxic;

/// The output of a stage: a pipe with a bounded capacity.
///
/// @param capacity the number of bytes that the pipe may buffer
public record Outlet(Pipe pipe, long capacity) {

  boolean isFull() {
    return pipe.isFull(capacity);
  }

  void put(Chunk chunk) {
    pipe.put(chunk);
  }

  void end(long atNanos) {
    pipe.end(atNanos);
  }

  public void reset() {
    pipe.reset();
  }

  /// Moves data from `in`, including the end of the stream, until the pipe is full.
  public void takeAll(Pipe in) {
    in.passTo(pipe, capacity);
  }

  /// Forwards the end of the stream if `in` has no data left.
  void takeEnd(Pipe in) {
    if (in.isAtEnd()) {
      pipe.end(in.endedAtNanos());
    }
  }
}
