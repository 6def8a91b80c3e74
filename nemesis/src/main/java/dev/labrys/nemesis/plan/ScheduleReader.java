package dev.labrys.nemesis.plan;

import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.nemesis.fault.Fault;
import java.util.ArrayList;
import java.util.List;

/// Parses schedules, the notation for plans whose faults have fixed times. Each line is a step, and
/// `#` starts a comment:
///
/// ```
/// 5s..13s isolate:target=leader,direction=both
/// 8s..    kill:target=n3
/// 20s..30s every 1s for 300ms pause:target=leader
/// ```
///
/// The last line expands to ten faults of 300ms each, starting at 20s, 21s, and so on.
final class ScheduleReader {
  private static final int REPEATED_WORDS = 6;

  private ScheduleReader() {}

  static Plan read(String text) {
    List<TimedFault> faults = new ArrayList<>();
    List<String> lines = text.lines().toList();
    for (int number = 0; number < lines.size() && faults.size() <= Plan.MAX_FAULTS; number++) {
      String line = lines.get(number).replaceFirst("#.*", "").strip();
      if (!line.isEmpty()) {
        try {
          faults.addAll(readLine(line));
        } catch (IllegalArgumentException e) {
          throw new InvalidInputException("line %d: %s".formatted(number + 1, e.getMessage()), e);
        }
      }
    }
    return Plan.of(faults);
  }

  private static List<TimedFault> readLine(String line) {
    String[] words = line.split("\\s+", -1);
    int dots = words[0].indexOf("..");
    boolean isRepeated =
        words.length == REPEATED_WORDS && words[1].equals("every") && words[3].equals("for");
    if (dots < 0 || (words.length != 2 && !isRepeated)) {
      throw new InvalidInputException(
          "expected \"start..end fault\" or \"start..end every time for time fault\", not \"%s\""
              .formatted(line));
    }
    String end = words[0].substring(dots + 2);
    TimedFault span =
        new TimedFault(
            Durations.parse(words[0].substring(0, dots)),
            end.isEmpty() ? Plan.NEVER : Durations.parse(end),
            Fault.parse(words[words.length - 1]));
    return isRepeated
        ? repeat(span, Durations.parse(words[2]), Durations.parse(words[4]))
        : List.of(span);
  }

  /// Repeats the fault of `span` every `everyNanos` within its interval.
  private static List<TimedFault> repeat(TimedFault span, long everyNanos, long forNanos) {
    if (span.endNanos() == Plan.NEVER || forNanos < 1 || everyNanos <= forNanos) {
      throw new InvalidInputException(
          "a repeated fault needs an end time, and must be shorter than its period");
    }
    if ((span.endNanos() - span.startNanos()) / everyNanos > Plan.MAX_FAULTS) {
      throw new InvalidInputException(
          "the fault repeats more than %d times".formatted(Plan.MAX_FAULTS));
    }
    List<TimedFault> faults = new ArrayList<>();
    long start = span.startNanos();
    while (start + forNanos <= span.endNanos()) {
      faults.add(new TimedFault(start, start + forNanos, span.fault()));
      start += everyNanos;
    }
    return faults;
  }
}
