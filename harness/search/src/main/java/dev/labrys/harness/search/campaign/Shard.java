package dev.labrys.harness.search.campaign;

import dev.labrys.cluster.config.InvalidInputException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The part of a hunt or suite that one of `count` machines runs.
///
/// @param number its number, from 1
public record Shard(int number, int count) {
  public static final Shard WHOLE = new Shard(1, 1);

  private static final int MAX_COUNT = 9_999;
  private static final String EXPECTED = "expected I/N with 1 <= I <= N, such as 2/8";

  public Shard {
    if (number < 1 || number > count || count > MAX_COUNT) {
      throw new InvalidInputException(EXPECTED);
    }
  }

  /// Parses text such as `2/8`.
  public static Shard parse(String text) {
    Matcher parts = Pattern.compile("(\\d{1,4})/(\\d{1,4})").matcher(text);
    if (!parts.matches()) {
      throw new InvalidInputException(EXPECTED);
    }
    return new Shard(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
  }

  /// Returns whether this shard has the item at a position, counted from 1.
  public boolean contains(long position) {
    return (position - 1) % count == number - 1;
  }

  @Override
  public String toString() {
    return number + "/" + count;
  }
}
