package dev.labrys.nemesis.fault;

import dev.labrys.cluster.config.InvalidInputException;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/// A percentage such as `20%` or `-0.5%`, in parts per million.
public record Percentage(long millionths) {
  private static final Pattern SYNTAX = Pattern.compile("-?\\d{1,6}(\\.\\d{1,4})?%");
  private static final int DIGITS = 4;

  public static Percentage of(int percent) {
    return new Percentage(percent * 10_000L);
  }

  static Percentage parse(String text) {
    if (!SYNTAX.matcher(text).matches()) {
      throw new InvalidInputException(
          "expected a percentage such as 20%% or -0.5%%, not \"%s\"".formatted(text));
    }
    BigDecimal percent = new BigDecimal(text.substring(0, text.length() - 1));
    return new Percentage(percent.movePointRight(DIGITS).longValueExact());
  }

  @Override
  public String toString() {
    return BigDecimal.valueOf(millionths, DIGITS).stripTrailingZeros().toPlainString() + "%";
  }
}
