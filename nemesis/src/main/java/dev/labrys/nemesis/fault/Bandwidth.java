package dev.labrys.nemesis.fault;

import dev.labrys.cluster.config.InvalidInputException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The speed of a link, such as `500kbit` or `20mbit`. As for `tc`, it is per second.
public record Bandwidth(long kilobits) {
  private static final Pattern SYNTAX = Pattern.compile("([1-9]\\d{0,5})([km])bit");

  public static Bandwidth ofMegabits(long megabits) {
    return new Bandwidth(1_000 * megabits);
  }

  /// @throws InvalidInputException if `text` is malformed
  static Bandwidth parse(String text) {
    Matcher parts = SYNTAX.matcher(text.toLowerCase(Locale.ROOT));
    InvalidInputException.require(parts.matches(), "expected a speed such as 500kbit or 20mbit");
    long count = Long.parseLong(parts.group(1));
    return parts.group(2).equals("m") ? ofMegabits(count) : new Bandwidth(count);
  }

  public long bytesPerSecond() {
    return kilobits * 125;
  }

  @Override
  public String toString() {
    return kilobits % 1_000 == 0 ? kilobits / 1_000 + "mbit" : kilobits + "kbit";
  }
}
