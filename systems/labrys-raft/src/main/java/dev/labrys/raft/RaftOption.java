package dev.labrys.raft;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The name, type and bounds of one option in [RaftOptions], as written on the command line.
///
/// A value is either a number (a duration, count or size) or one of a fixed set of words.
enum RaftOption {
  HEARTBEAT("heartbeat", Unit.TIME, 1_000, Unit.HOUR),
  ELECTION_MIN("election-min", Unit.TIME, 1_000, Unit.HOUR),
  ELECTION_MAX("election-max", Unit.TIME, 1_000, Unit.HOUR),
  PRE_VOTE("pre-vote"),
  CHECK_QUORUM("check-quorum"),
  NO_OP("no-op"),
  READS("reads", Unit.WORD, "index lease log local"),
  BATCH_ENTRIES("batch-entries", Unit.COUNT, 1, 1_000_000),
  BATCH_BYTES("batch-bytes", Unit.SIZE, 1, 1L << 26),
  PIPELINE("pipeline", Unit.COUNT, 1, 10_000),
  SNAPSHOT_ENTRIES("snapshot-entries", Unit.COUNT, 0, 1_000_000_000),
  SNAPSHOT_CHUNK("snapshot-chunk", Unit.SIZE, 1, 1L << 26),
  WAITING_REQUESTS("waiting-requests", Unit.COUNT, 1, 10_000_000),
  LEASE_PERMILLE("lease-permille", Unit.COUNT, 1, 999),
  FSYNC("fsync", Unit.WORD, "always never");

  private static final Pattern TIME = Pattern.compile("(\\d{1,12})(ns|us|ms|s|m)");
  private static final Pattern SIZE = Pattern.compile("(\\d{1,12})([km]?)");
  private static final Pattern COUNT = Pattern.compile("(\\d{1,12})");

  private final String key;
  private final Unit unit;
  private final long min;
  private final long max;

  /// The permitted words, separated by spaces.
  private final String words;

  RaftOption(String key, Unit unit, long min, long max) {
    this.key = key;
    this.unit = unit;
    this.min = min;
    this.max = max;
    this.words = "";
  }

  RaftOption(String key, Unit unit, String words) {
    this.key = key;
    this.unit = unit;
    this.min = 0;
    this.max = 0;
    this.words = words;
  }

  RaftOption(String key) {
    this(key, Unit.WORD, "false true");
  }

  private List<String> words() {
    return List.of(words.split(" ", -1));
  }

  /// The unit of a number.
  private enum Unit {
    TIME,
    COUNT,
    SIZE,
    WORD;

    static final long HOUR = 3_600_000_000_000L;
  }

  /// Returns the option named `key`.
  ///
  /// @throws IllegalArgumentException if there is none; the message lists the options
  static RaftOption of(String key) {
    for (RaftOption option : values()) {
      if (option.key.equals(key)) {
        return option;
      }
    }

    throw new IllegalArgumentException(
        "unknown option '%s'. Valid options: %s"
            .formatted(
                key,
                Arrays.stream(values()).map(RaftOption::key).collect(Collectors.joining(", "))));
  }

  String key() {
    return key;
  }

  /// Parses a number.
  ///
  /// @throws IllegalArgumentException if `text` is not a number or out of range
  long number(String text) {
    String normalized = text.toLowerCase(Locale.ROOT);
    long number =
        switch (unit) {
          case TIME -> parseWithUnit(TIME.matcher(normalized));
          case SIZE -> parseWithUnit(SIZE.matcher(normalized));
          case COUNT -> parseWithUnit(COUNT.matcher(normalized));
          case WORD -> -1;
        };
    if (number < 0) {
      throw invalidValue(text);
    }
    check(number);
    return number;
  }

  /// Parses a word and returns it in upper case.
  ///
  /// @throws IllegalArgumentException if the word is not permitted
  String word(String text) {
    if (!words().contains(text.toLowerCase(Locale.ROOT))) {
      throw invalidValue(text);
    }
    return text.toUpperCase(Locale.ROOT);
  }

  private IllegalArgumentException invalidValue(String text) {
    return new IllegalArgumentException(
        "invalid value %s=%s; expected %s".formatted(key, text, describeAllowedValues()));
  }

  /// Returns the number multiplied by its unit, or -1 if the text does not match.
  private static long parseWithUnit(Matcher matcher) {
    if (!matcher.matches()) {
      return -1;
    }
    long number = Long.parseLong(matcher.group(1));
    String suffix = matcher.groupCount() > 1 ? matcher.group(2) : "";
    long multiplier =
        switch (suffix) {
          case "us" -> 1_000L;
          case "ms" -> 1_000_000L;
          case "s" -> 1_000_000_000L;
          case "k" -> 1L << 10;
          // "m" means minutes in a duration and mebibytes in a size.
          case "m" -> matcher.pattern().equals(TIME) ? 60_000_000_000L : 1L << 20;
          default -> 1L;
        };
    return number > Long.MAX_VALUE / multiplier ? Long.MAX_VALUE : number * multiplier;
  }

  private String describeAllowedValues() {
    return switch (unit) {
      case TIME -> "a duration such as 50ms or 1s";
      case COUNT -> "a number from %d to %d".formatted(min, max);
      case SIZE -> "a size up to %s such as 4096, 64k or 1m".formatted(format(max));
      case WORD ->
          String.join(", ", words().subList(0, words().size() - 1)) + " or " + words().getLast();
    };
  }

  /// Formats `number` so that [#number] can parse it.
  String format(long number) {
    return switch (unit) {
      case TIME ->
          formatScaled(number, new long[] {1_000_000_000, 1_000_000, 1_000}, "s", "ms", "us", "ns");
      case SIZE -> formatScaled(number, new long[] {1 << 20, 1 << 10}, "m", "k", "");
      case COUNT, WORD -> Long.toString(number);
    };
  }

  private static String formatScaled(long value, long[] units, String... names) {
    int unit = 0;
    while (unit < units.length && (value == 0 || value % units[unit] != 0)) {
      unit++;
    }
    return (unit < units.length ? value / units[unit] : value) + names[unit];
  }

  /// Returns `key=value`.
  String with(long number) {
    return key + "=" + format(number);
  }

  /// Throws an exception unless `number` is in range.
  void check(long number) {
    if (number < min || number > max) {
      throw new IllegalArgumentException(
          "%s is out of range; it must be between %s and %s"
              .formatted(with(number), format(min), format(max)));
    }
  }
}
