package dev.labrys.history.io;

import dev.labrys.history.Value;

/// Encodes values as JSON in the native history format, for use in other documents such as verdicts
/// and logs.
public final class ValueJson {
  private ValueJson() {}

  /// Returns the value as compact JSON, as specified in `docs/reference/history-format.md`.
  public static String of(Value value) {
    Utf8Buffer buffer = new Utf8Buffer();
    JsonlEncoder.value(buffer, value, 0);
    return buffer.toString();
  }
}
