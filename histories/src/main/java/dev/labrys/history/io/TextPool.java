package dev.labrys.history.io;

import dev.labrys.history.Value;
import java.util.HashMap;
import java.util.Map;

/// Interns strings, so that the function names and keys of a large history are stored only once.
/// The pool is bounded: once it is full, new strings are no longer interned.
final class TextPool {
  private static final int MAX_ENTRIES = 1 << 13;
  private static final int MAX_LENGTH = 64;

  private final Map<String, Value.Text> texts = new HashMap<>();

  Value.Text of(String text) {
    Value.Text pooled = texts.get(text);
    if (pooled == null) {
      pooled = Value.of(text);
      if (text.length() <= MAX_LENGTH && texts.size() < MAX_ENTRIES) {
        texts.put(text, pooled);
      }
    }
    return pooled;
  }
}
