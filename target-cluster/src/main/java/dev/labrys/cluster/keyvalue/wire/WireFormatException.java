package dev.labrys.cluster.keyvalue.wire;

/// Thrown if bytes cannot be decoded. The message gives the position and what was expected there.
public final class WireFormatException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int position;

  /// Creates an exception.
  ///
  /// @param position the zero-based index of the invalid byte
  /// @param length the total number of bytes
  /// @param problem what was expected and what was found
  public WireFormatException(int position, int length, String problem) {
    super("at byte %d of %d: %s".formatted(position, length, problem));
    this.position = position;
  }

  public int position() {
    return position;
  }
}
