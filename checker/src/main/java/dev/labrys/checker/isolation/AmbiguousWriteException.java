package dev.labrys.checker.isolation;

import dev.labrys.history.Value;

/// Thrown if a value was written to the same key twice, so that a read does not identify its write.
public final class AmbiguousWriteException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  AmbiguousWriteException(Value key, Value value) {
    super(
        "levels can be checked only if values are unique, but %s was written%s %s"
            .formatted(
                value.brief(),
                key.isNil() ? "" : " to key " + key.brief(),
                value.isNil() ? "although it is the initial value" : "twice"));
  }
}
