package dev.labrys.sdk.internal;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// The protocol's names for the constants of an enum, such as `vote-request`.
final class Keywords<E extends Enum<E>> {
  private final Map<String, E> constants = new LinkedHashMap<>();
  private final Map<E, String> words = new HashMap<>();

  Keywords(E[] values) {
    for (E value : values) {
      String word = value.name().toLowerCase(Locale.ROOT).replace('_', '-');
      constants.put(word, value);
      words.put(value, word);
    }
  }

  String word(E value) {
    return Objects.requireNonNull(words.get(value));
  }

  E parse(String word) {
    E value = constants.get(word);
    if (value == null) {
      throw new IllegalArgumentException(
          "expected one of %s instead of '%.40s'"
              .formatted(String.join(", ", constants.keySet()), word));
    }
    return value;
  }
}
