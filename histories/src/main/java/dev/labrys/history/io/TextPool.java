package dev.labrys.history.io;

import dev.labrys.history.Value;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Interns strings, so that the function names and keys of a large history are stored only once.
/// The pool is bounded: once it is full, new strings are no longer interned.
final class TextPool {
  private static final int MAX_ENTRIES = 1 << 13;
  private static final int MAX_LENGTH = 64;
  private static final int RECENT_ENTRIES = 256;

  private final Map<String, Value.Text> texts = new HashMap<>();

  /// The latest string for each combination of its length and its first and last character.
  private final Value.@Nullable Text[] recent = new Value.Text[RECENT_ENTRIES];

  /// Like [#of(String)], but creates no string if the same one was seen recently.
  Value.Text of(char[] chars, int offset, int length) {
    if (length == 0 || length > MAX_LENGTH) {
      return Value.of(new String(chars, offset, length));
    }
    int slot = (31 * (31 * length + chars[offset]) + chars[offset + length - 1]) % RECENT_ENTRIES;
    Value.Text text = recent[slot];
    if (text == null || !matches(text.text(), chars, offset, length)) {
      text = of(new String(chars, offset, length));
      recent[slot] = text;
    }
    return text;
  }

  private static boolean matches(String text, char[] chars, int offset, int length) {
    boolean matches = text.length() == length;
    for (int i = 0; matches && i < length; i++) {
      matches = text.charAt(i) == chars[offset + i];
    }
    return matches;
  }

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
