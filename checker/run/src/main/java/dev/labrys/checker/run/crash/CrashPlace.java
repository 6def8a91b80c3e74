package dev.labrys.checker.run.crash;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Identifies a crash by where it happened: its two innermost functions, and the constant words of
/// its message. Line numbers, directories and values are left out, so that the result is the same
/// in every run and checkout, and after unrelated edits.
public final class CrashPlace {
  private static final int MAX_FUNCTIONS = 2;
  private static final int MAX_WORDS = 8;
  private static final int MAX_LENGTH = 4_000;
  private static final String CAUSE = "Caused by: ";
  private static final String TRACEBACK = "Traceback (most recent";

  /// Matches a stack frame. One of the groups is its function or, in Rust, its file.
  private static final Pattern FRAME =
      Pattern.compile(
          """
          \\bat\\s(\\S+)\\((?:[^()\\s]+:\\d+|Native\\sMethod|Unknown\\sSource)\\)  # Java, clients
          |^(\\S+)\\(.*\\)\\n\\t\\S+:\\d+                                       # Go
          |^\\s*File\\s".*",\\sline\\s\\d+,\\sin\\s(\\S+)                        # Python
          |^.*:\\d+:\\s(\\w+):\\s(?=Assertion)                                 # C
          |^thread\\s.*\\spanicked\\sat\\s(\\S+?):\\d+:\\d+:?\\s*                  # Rust
          """,
          Pattern.MULTILINE | Pattern.COMMENTS);

  /// Matches the functions that only raise a failure for their caller.
  private static final Pattern RAISES =
      Pattern.compile(
          "(?i)^(runtime|reflect|log|zap\\w*|java|jdk|sun)\\.(?!rs$)|Preconditions"
              + "|(^|\\.)((panic|fatal|assert)\\w*|check|must|require)$");

  /// Matches a directory or module, the number of a closure, or type arguments.
  private static final Pattern UNSTABLE =
      Pattern.compile("^.*/|(\\.func|\\.gowrap|[.$])\\d+|\\[.*]");

  /// Matches what differs between runs: quotations, lists, paths, and words with digits.
  private static final Pattern VALUE =
      Pattern.compile("\"[^\"]*\"|\\[[^\\]]*]|\\{.*}|\\S*/\\S*|\\w*\\d\\w*");

  private static final Pattern LOGGED_MESSAGE = Pattern.compile("\"?msg\"?[:=]\\s*\"([^\"]*)\"");
  private static final Pattern WORD = Pattern.compile("[A-Za-z_]\\w+");

  private CrashPlace() {}

  /// Returns the place of a crash from the last output of a process.
  static String ofOutput(String output) {
    String excerpt = CrashPatterns.excerpt(output).strip();
    if (CrashPatterns.isCrash(excerpt)) {
      return of(excerpt);
    }
    Optional<String> trace = CrashPatterns.finalTrace(excerpt);
    if (trace.isPresent()) {
      return of(trace.get());
    }
    Matcher frame = FRAME.matcher(excerpt);
    if (!frame.find()) {
      return of(
          CrashPatterns.finalError(excerpt)
              .orElse(excerpt.substring(excerpt.lastIndexOf('\n') + 1)));
    }
    // Without a known prefix, the message is the line before the stack.
    String head = excerpt.substring(0, frame.start()).stripTrailing();
    return of(excerpt.substring(head.lastIndexOf('\n') + 1));
  }

  /// Returns the place of a crash from its message, which may be followed by a stack or by output.
  static String of(String report) {
    String text = rootCause(CrashPatterns.isCrash(report) ? CrashPatterns.excerpt(report) : report);
    List<String> functions =
        FRAME
            .matcher(text)
            .results()
            .map(CrashPlace::function)
            .filter(function -> !onlyRaises(function))
            .toList();
    List<String> lines = FRAME.matcher(text).replaceAll("\n").strip().lines().toList();
    boolean isReversed = text.startsWith(TRACEBACK);
    String stack =
        (isReversed ? functions.reversed() : functions)
            .stream().distinct().limit(MAX_FUNCTIONS).collect(Collectors.joining(" < "));
    String message =
        lines.isEmpty() ? "" : constantWords(isReversed ? lines.getLast() : lines.getFirst());
    return stack.isEmpty() || message.isEmpty() ? stack + message : stack + ": " + message;
  }

  /// Returns whether a function only raises a failure for its caller.
  public static boolean onlyRaises(String function) {
    return RAISES.matcher(function).find();
  }

  private static String rootCause(String report) {
    int start = report.contains(CAUSE) ? report.lastIndexOf(CAUSE) + CAUSE.length() : 0;
    return report.substring(start, Math.min(report.length(), start + MAX_LENGTH));
  }

  private static String function(MatchResult frame) {
    String name =
        IntStream.rangeClosed(1, frame.groupCount())
            .mapToObj(frame::group)
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow();
    return UNSTABLE.matcher(name).replaceAll("");
  }

  private static String constantWords(String line) {
    Matcher logged = LOGGED_MESSAGE.matcher(line);
    String message =
        logged.find()
            ? logged.group(1)
            : line.replaceFirst("^(panic: |Exception in thread )", "")
                .replaceAll("\\b([a-z]+\\.)+(?=[A-Z])", "");
    return WORD.matcher(VALUE.matcher(message).replaceAll(" "))
        .results()
        .map(MatchResult::group)
        .limit(MAX_WORDS)
        .collect(Collectors.joining(" "));
  }
}
