package dev.labrys.simulator.jvm;

import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Finds in the end of a log why a Java process has exited.
final class ExitCause {
  private static final Pattern WITHIN_TRACE = Pattern.compile("(\\s|Caused by: ).*");
  private static final int MAX_FRAMES = 6;

  /// The maximum number of lines between a stack trace and the exit. An earlier stack trace is
  /// probably unrelated.
  private static final int MAX_LINES_AFTER_TRACE = 3;

  /// Failures that the JDK raises without the runtime, so that only the log shows them.
  private static final Pattern JDK_FAILURE =
      Pattern.compile(
          "UnsatisfiedLinkError|IPv6 not available|"
              + "direct buffer memory|InstanceNotFoundException: java\\.");

  private ExitCause() {}

  /// Returns whether a cause names something that fails only in simulation.
  ///
  /// @param refusals the messages of the exceptions that the runtime has thrown at unsupported
  ///   calls
  static boolean isGapInModel(String cause, List<String> refusals) {
    return refusals.stream().anyMatch(cause::contains) || JDK_FAILURE.matcher(cause).find();
  }

  /// Returns the last stack trace, shortened, or else the last line. Tabs separate its lines.
  static String of(List<String> log) {
    int end = log.size();
    while (end > 0 && !WITHIN_TRACE.matcher(log.get(end - 1)).matches()) {
      end--;
    }
    if (end == 0 || log.size() - end > MAX_LINES_AFTER_TRACE) {
      return log.isEmpty() ? "it printed nothing" : log.getLast();
    }
    int start = end - 1;
    while (start > 0 && WITHIN_TRACE.matcher(log.get(start)).matches()) {
      start--;
    }
    StringJoiner trace = new StringJoiner("\t");
    int frames = 0;
    for (String line : log.subList(start, end)) {
      frames = line.startsWith("\t") ? frames + 1 : 0;
      if (frames <= MAX_FRAMES) {
        trace.add(line.strip());
      }
    }
    return trace.toString();
  }
}
