package dev.labrys.harness.cli.output;

import dev.labrys.harness.cli.terminal.ExitCode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Counts histories by verdict.
public final class VerdictCounts {
  /// The verdicts in the order in which they are printed.
  static final List<ExitCode> VERDICTS =
      List.of(
          ExitCode.SUCCESS,
          ExitCode.VIOLATION,
          ExitCode.UNKNOWN,
          ExitCode.VACUOUS,
          ExitCode.INCONCLUSIVE);

  private ExitCode worst = ExitCode.SUCCESS;
  private final Map<ExitCode, Integer> counts = new EnumMap<>(ExitCode.class);

  public void add(FileVerdict verdict) {
    counts.merge(verdict.exitCode(), 1, Integer::sum);
    addError(verdict.exitCode());
  }

  /// Adds an error that is not tied to a particular history.
  void addError(ExitCode code) {
    worst = worst.worse(code);
  }

  int histories() {
    return counts.values().stream().mapToInt(Integer::intValue).sum();
  }

  int count(ExitCode code) {
    return counts.getOrDefault(code, 0);
  }

  int errors() {
    return counts.keySet().stream().filter(ExitCode::isError).mapToInt(this::count).sum();
  }

  /// Returns the worst exit code.
  public ExitCode exitCode() {
    return worst;
  }

  /// Returns a summary such as `3 histories: 1 valid, 2 invalid`.
  String summary() {
    List<String> parts = new ArrayList<>();
    Map<String, Integer> verdicts = new LinkedHashMap<>();
    VERDICTS.stream()
        .filter(code -> count(code) > 0)
        .forEach(code -> verdicts.merge(code.verdict(), count(code), Integer::sum));
    verdicts.forEach((word, count) -> parts.add(String.format(Locale.ROOT, "%,d %s", count, word)));
    if (errors() > 0) {
      parts.add(String.format(Locale.ROOT, "%,d not checked", errors()));
    }
    return histories(histories()) + ": " + String.join(", ", parts);
  }

  /// Formats a count: `1 history`, `3 histories`.
  static String histories(int number) {
    return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? "history" : "histories");
  }
}
