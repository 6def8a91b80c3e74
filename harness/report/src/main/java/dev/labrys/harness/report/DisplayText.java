package dev.labrys.harness.report;

import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Formats values, operations and quantities as short, sanitized text.
///
/// Histories are untrusted input, so terminal control characters and bidirectional overrides are
/// escaped.
final class DisplayText {
  private static final String ELLIPSIS = "...";

  private static final Pattern NODE_NAME = Pattern.compile("n\\d");

  private DisplayText() {}

  /// Returns the text with unsafe characters escaped, truncated to `limit` characters.
  static String text(String raw, int limit) {
    StringBuilder result = new StringBuilder(Math.min(raw.length(), limit) + 8);
    int position = 0;
    while (position < raw.length()) {
      int codePoint = raw.codePointAt(position);
      String next = isSafe(codePoint) ? Character.toString(codePoint) : escape(codePoint);
      position += Character.charCount(codePoint);
      boolean isLast = position == raw.length();
      if (result.length() + next.length() > limit - (isLast ? 0 : ELLIPSIS.length())) {
        return result.append(ELLIPSIS).toString();
      }
      result.append(next);
    }
    return result.toString();
  }

  /// Like [#text], but truncates between two words if there is a space in the second half.
  static String words(String raw, int limit) {
    String text = text(raw, limit);
    int space = text.lastIndexOf(' ');
    return text.equals(text(raw, limit + ELLIPSIS.length() + 1)) || space < limit / 2
        ? text
        : text.substring(0, space + 1) + ELLIPSIS;
  }

  static String value(Value value, int limit) {
    return text(value.toString(), limit);
  }

  /// Formats a checker's reason as a sentence, with a capital letter and a final period.
  static String sentence(String raw, int limit) {
    String result = words(raw, limit);
    if (result.isEmpty()) {
      return result;
    }
    int first = result.offsetByCodePoints(0, 1);
    String end =
        Character.isLetterOrDigit(result.codePointBefore(result.length()))
                || result.endsWith(")")
                || result.endsWith("]")
            ? "."
            : "";
    boolean startsWithName = NODE_NAME.matcher(result).lookingAt();
    return (startsWithName
            ? result
            : result.substring(0, first).toUpperCase(Locale.ROOT) + result.substring(first))
        + end;
  }

  private static boolean isSafe(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.PRIVATE_USE,
          Character.UNASSIGNED ->
          false;
      default -> true;
    };
  }

  private static String escape(int codePoint) {
    return switch (codePoint) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default ->
          codePoint <= 0xFFFF
              ? String.format(Locale.ROOT, "\\u%04x", codePoint)
              : String.format(Locale.ROOT, "\\u{%x}", codePoint);
    };
  }

  /// Returns the request, such as `write 3`.
  static String request(Operation operation, int limit) {
    String input = operation.input().isNil() ? "" : " " + operation.input();
    return text(operation.function() + input, limit);
  }

  /// Returns the response as the client observed it, such as `3`, `failed` or `?`.
  static String response(Operation operation, int limit) {
    return switch (operation.outcome()) {
      case Outcome.Ok(Value output) ->
          output.isNil() && !operation.input().isNil() ? "ok" : value(output, limit);
      case Outcome.Failed failed -> "failed";
      case Outcome.Unknown unknown -> "?";
    };
  }

  /// Returns the request and the response, such as `read -> 3`. A plain acknowledgment is omitted.
  static String exchange(Operation operation, int limit) {
    String text = operation.function();
    if (!operation.input().isNil()) {
      text += " " + operation.input();
    }
    return operation.isOk() && operation.output().isNil() && !operation.input().isNil()
        ? text(text, limit)
        : text(text + " -> " + response(operation, Integer.MAX_VALUE), limit);
  }

  /// Returns a duration in a suitable unit: `1.25 ms`.
  static String duration(long nanos) {
    double amount = nanos;
    for (String unit : new String[] {"ns", "us", "ms"}) {
      if (Math.abs(amount) < 999.5) {
        return number(amount, unit);
      }
      amount /= 1000;
    }
    return number(amount, "s");
  }

  private static String number(double amount, String unit) {
    String digits = String.format(Locale.ROOT, Math.abs(amount) < 99.95 ? "%.2f" : "%.0f", amount);
    String trimmed = digits.contains(".") ? digits.replaceAll("\\.?0+$", "") : digits;
    return trimmed + " " + unit;
  }

  /// Returns when an operation was called and when it returned, unless it has no times.
  static Optional<String> period(Operation operation) {
    return operation.isTimed()
        ? Optional.of(timestamp(operation.callTime()) + " to " + timestamp(operation.returnTime()))
        : Optional.empty();
  }

  /// Formats a timestamp. The unit is always milliseconds, so that a column of times is easy to
  /// compare.
  static String timestamp(long nanos) {
    return nanos == Operation.NEVER_TIME
        ? "never"
        : String.format(Locale.ROOT, "%,.3f ms", nanos / 1e6);
  }

  /// Returns a number with its noun: `1 operation`, `40 operations`, `10,000 operations`.
  static String count(long amount, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", amount, noun, amount == 1 ? "" : "s");
  }

  /// Returns a duration for a page, such as `125 µs`.
  static String time(long nanos) {
    return duration(nanos).replace(" us", " µs");
  }

  static String number(long amount) {
    return String.format(Locale.ROOT, "%,d", amount);
  }

  /// Returns at most `count` items.
  static <T> List<T> first(int count, List<T> items) {
    return items.subList(0, Math.min(count, items.size()));
  }
}
