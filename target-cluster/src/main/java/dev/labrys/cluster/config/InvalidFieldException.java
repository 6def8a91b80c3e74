package dev.labrys.cluster.config;

import java.io.Serial;

/// Thrown by the constructor of a record to reject one of its fields. [RecordBinder] adds the line
/// number of that field.
public final class InvalidFieldException extends IllegalArgumentException {
  @Serial private static final long serialVersionUID = 1;

  private final String key;

  private InvalidFieldException(String key, String message) {
    super(message);
    this.key = key;
  }

  /// Rejects the field `key` unless the condition holds.
  public static void require(boolean condition, String key, String message) {
    if (!condition) {
      throw new InvalidFieldException(key, message);
    }
  }

  String key() {
    return key;
  }
}
