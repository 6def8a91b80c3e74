package dev.labrys.harness.systemfile.settings;

import dev.labrys.cluster.config.ByteSize;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The permitted values of a [TestSetting], and their text in options and files.
///
/// @param label what the help calls a value, such as `TIME`
/// @param parser throws an [InvalidInputException] that says what was expected
public record ValueType<T>(
    String label, Class<T> javaType, Function<String, T> parser, Function<T, String> formatter) {
  private static final Pattern NUMBER = Pattern.compile("(\\d{1,12}(?:\\.\\d{1,30})?)([KM]?)");

  static final ValueType<String> NAME =
      new ValueType<>("NAME", String.class, text -> text, text -> text);

  static ValueType<Duration> positiveDurationUpTo(Duration max) {
    return new ValueType<>(
        "TIME",
        Duration.class,
        text -> {
          long nanos = Durations.parse(text);
          InvalidInputException.require(
              nanos > 0, "expected a positive duration, not '%s'".formatted(text));
          InvalidInputException.require(
              nanos <= max.toNanos(),
              "expected at most %s, not '%s'".formatted(Durations.format(max.toNanos()), text));
          return Duration.ofNanos(nanos);
        },
        duration -> Durations.format(duration.toNanos()));
  }

  static ValueType<Double> numberUpTo(int max) {
    return new ValueType<>(
        "N",
        Double.class,
        text -> number(text, 0, max).doubleValue(),
        number -> BigDecimal.valueOf(number).stripTrailingZeros().toPlainString());
  }

  static ValueType<Integer> countUpTo(int max) {
    return new ValueType<>(
        "N",
        Integer.class,
        text -> {
          BigDecimal count = number(text, 1, max);
          InvalidInputException.require(
              count.stripTrailingZeros().scale() <= 0,
              "expected a whole number, not '%s'".formatted(text));
          return count.intValue();
        },
        String::valueOf);
  }

  static ValueType<Long> sizeUpTo(long max) {
    return new ValueType<>(
        "SIZE",
        Long.class,
        text -> {
          long bytes = ByteSize.parse(text);
          InvalidInputException.require(
              bytes <= max, "expected at most %s, not '%s'".formatted(ByteSize.format(max), text));
          return bytes;
        },
        ByteSize::format);
  }

  static <E extends Enum<E>> ValueType<E> oneOf(Class<E> type) {
    Map<String, E> byName = new LinkedHashMap<>();
    Function<E, String> name =
        constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    Stream.of(type.getEnumConstants())
        .forEach(constant -> byName.put(name.apply(constant), constant));
    return new ValueType<>(
        "NAME",
        type,
        text -> {
          return Optional.ofNullable(byName.get(text))
              .orElseThrow(() ->
                  new InvalidInputException(
                      "expected one of %s, not '%s'"
                          .formatted(String.join(", ", byName.keySet()), text)));
        },
        name);
  }

  /// Parses a number such as `7.5`, `100k` or `1M`.
  private static BigDecimal number(String text, int min, int max) {
    Matcher parts = NUMBER.matcher(text.toUpperCase(Locale.ROOT));
    if (parts.matches()) {
      int zeros =
          switch (parts.group(2)) {
            case "K" -> 3;
            case "M" -> 6;
            default -> 0;
          };
      BigDecimal number = new BigDecimal(parts.group(1)).movePointRight(zeros);
      if (number.doubleValue() >= min && number.doubleValue() <= max) {
        return number;
      }
    }
    throw new InvalidInputException(
        "expected a number from %d to %d, not '%s'".formatted(min, max, text));
  }

  public T parse(String text) {
    return parser.apply(text);
  }

  public String format(T value) {
    return formatter.apply(value);
  }
}
