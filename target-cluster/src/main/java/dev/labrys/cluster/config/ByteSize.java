package dev.labrys.cluster.config;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses and formats sizes such as `16MiB` or `0B`.
public final class ByteSize {
  private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB");
  private static final int STEP_BITS = 10;
  private static final Pattern SYNTAX = Pattern.compile("(\\d{1,15})(B|KiB|MiB|GiB)");

  private ByteSize() {}

  /// Returns the bytes in `text`.
  ///
  /// @throws InvalidInputException if `text` is not a valid size
  public static long parse(String text) {
    Matcher matcher = SYNTAX.matcher(text);
    if (!matcher.matches()) {
      throw new InvalidInputException(
          "expected a size such as 16MiB or 0B, not \"%s\"".formatted(text));
    }
    long count = Long.parseLong(matcher.group(1));
    int bits = STEP_BITS * UNITS.indexOf(matcher.group(2));
    if (count > Long.MAX_VALUE >> bits) {
      throw new InvalidInputException("\"%s\" is too large".formatted(text));
    }
    return count << bits;
  }

  /// Returns the text that [#parse] reads, with the largest unit that is exact.
  public static String format(long bytes) {
    int unit =
        bytes == 0 ? 0 : Math.min(Long.numberOfTrailingZeros(bytes) / STEP_BITS, UNITS.size() - 1);
    return (bytes >> (unit * STEP_BITS)) + UNITS.get(unit);
  }
}
