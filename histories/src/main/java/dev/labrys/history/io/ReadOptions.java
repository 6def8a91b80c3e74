package dev.labrys.history.io;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Options for reading a history: its format, where its keys are stored, and how a torn last line
/// is handled.
public final class ReadOptions {
  private static final ReadOptions STANDARD =
      new ReadOptions(null, KeyLocation.FIELD, TornTailPolicy.STRICT);

  // The format, or null to detect it from the content.
  private final @Nullable HistoryFormat format;
  private final KeyLocation keys;
  private final TornTailPolicy tail;

  private ReadOptions(@Nullable HistoryFormat format, KeyLocation keys, TornTailPolicy tail) {
    this.format = format;
    this.keys = keys;
    this.tail = tail;
  }

  /// Returns the default options: the format is detected from the content, keys are in a separate
  /// field, and a torn last line is an error.
  public static ReadOptions standard() {
    return STANDARD;
  }

  public ReadOptions withFormat(HistoryFormat newFormat) {
    return new ReadOptions(newFormat, keys, tail);
  }

  public ReadOptions withKeys(KeyLocation newKeys) {
    return new ReadOptions(format, newKeys, tail);
  }

  public ReadOptions withTail(TornTailPolicy newTail) {
    return new ReadOptions(format, keys, newTail);
  }

  Optional<HistoryFormat> format() {
    return Optional.ofNullable(format);
  }

  KeyLocation keys() {
    return keys;
  }

  TornTailPolicy tail() {
    return tail;
  }
}
