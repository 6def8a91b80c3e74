package dev.labrys.checker.run.crash;

import dev.labrys.history.record.ResourceShortage;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Infers from the output of a process why it exited.
public final class CrashPatterns {
  private static final int MAX_EXCERPT_LENGTH = 4_000;

  /// The lines that may follow the reason for an exit, such as a usage text.
  private static final int MAX_EPILOGUE_LINES = 12;

  /// Matches the start of the fatal error messages of common runtimes and loggers.
  private static final Pattern CRASH =
      Pattern.compile(
          """
          ^panic:\\s|^fatal\\serror:\\s                             # Go
          |^thread\\s.*\\spanicked\\sat\\s                           # Rust
          |^.*\\bAssertion\\b.{0,1000}\\bfailed\\b                          # C
          |^terminate\\scalled\\s                                  # C++
          |^.*ERROR:\\s\\w+Sanitizer:                              # Clang, GCC
          |^Exception\\sin\\sthread\\s                              # Java
          |^\\#\\sA\\sfatal\\serror\\shas\\sbeen\\sdetected\\sby\\s
          |^Traceback\\s\\(most\\srecent                           # Python
          |^.*"level":\\s*"(?:fatal|panic|dpanic)"                # loggers
          |^.*\\blevel=(?:fatal|panic)\\b
          |^.*\\b(?:FATAL|PANIC)\\b
          """,
          Pattern.MULTILINE | Pattern.COMMENTS);

  /// Matches messages about exhausted host resources that [ResourceShortage] does not cover.
  private static final Pattern RESOURCE_EXHAUSTION =
      Pattern.compile(
          "no space left on device|disk quota exceeded|resource temporarily unavailable",
          Pattern.CASE_INSENSITIVE);

  /// Matches a line that begins with an error, or that a logger has given that level.
  private static final Pattern ERROR =
      Pattern.compile("^\\W*[Ee]rror\\b|\\b(ERROR|ERR|FTL)\\b|\\blevel\"?[=:]\\s*\"?error\\b");

  /// Matches the lines of a Java stack trace after the first.
  private static final Pattern WITHIN_TRACE =
      Pattern.compile("(\\s+(at |\\.{3} \\d)|\\s*(Caused by|Suppressed): ).*");

  /// The lines that may follow a stack trace that explains an exit.
  private static final int MAX_LINES_AFTER_TRACE = 3;

  private CrashPatterns() {}

  /// Returns the output from the last crash message onward, or its tail if there is none. Control
  /// characters are replaced.
  public static String excerpt(String output) {
    int from = Math.max(0, output.length() - MAX_EXCERPT_LENGTH);
    Matcher crash = CRASH.matcher(output);
    while (crash.find()) {
      from = crash.start();
    }
    return output
        .substring(from, Math.min(output.length(), from + MAX_EXCERPT_LENGTH))
        .replaceAll("[\\p{Cntrl}\\p{Cf}\\p{Cs}&&[^\\n\\t]]", "?");
  }

  /// Returns the error with which a process has probably exited, if it has not crashed.
  static Optional<String> finalError(String output) {
    return output.strip().lines().toList().reversed().stream()
        .limit(MAX_EPILOGUE_LINES + 1)
        .filter(ERROR.asPredicate())
        .findFirst();
  }

  /// Returns the Java stack trace with which a process has probably exited, if it has printed no
  /// crash message.
  static Optional<String> finalTrace(String output) {
    List<String> lines = output.lines().toList();
    int end = lines.size();
    while (end > 0 && !WITHIN_TRACE.matcher(lines.get(end - 1)).matches()) {
      end--;
    }
    if (end == 0 || lines.size() - end > MAX_LINES_AFTER_TRACE || isCrash(output)) {
      return Optional.empty();
    }
    int start = end - 1;
    while (start > 0 && WITHIN_TRACE.matcher(lines.get(start)).matches()) {
      start--;
    }
    return Optional.of(String.join("\n", lines.subList(start, end)));
  }

  /// Returns whether the output contains a crash message.
  static boolean isCrash(String output) {
    return CRASH.matcher(output).find();
  }

  /// Returns whether the output reports resource exhaustion.
  static boolean isShortage(String output) {
    return ResourceShortage.ANY.isReportedIn(output) || RESOURCE_EXHAUSTION.matcher(output).find();
  }

  /// Returns whether the output reports a port that is in use.
  static boolean isPortTaken(String output) {
    return output.toLowerCase(Locale.ROOT).contains("address already in use");
  }
}
