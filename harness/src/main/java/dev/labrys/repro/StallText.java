package dev.labrys.repro;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats the results of the sleep stall for a terminal, in sections that can be printed as they
/// become available.
public final class StallText {
  private static final double NANOS_PER_SECOND = 1e9;

  /// The title.
  public static final String TITLE = "The sleep stall";

  static final String INTRODUCTION =
      """
      A student's Raft passes thousands of test runs, then fails one, although the code is
      correct. This is what happened:
      """;

  static final List<String> STEPS =
      List.of(
          """
          The leader sleeps for 100 ms between heartbeats. On a busy or virtual machine, such a
          sleep occasionally takes 1.4 s.
          """,
          """
          During that sleep, the leader receives a command and replicates it to every node. The
          next heartbeat would tell the followers that it is committed, but that heartbeat is late.
          """,
          """
          The followers time out, and one of them is elected leader for the next term.
          """,
          """
          The entry is in every log, but a leader may commit only entries from its own term by
          counting replicas (Raft §5.4.2, Figure 8). Appending a no-op entry would solve this, but
          the tests forbid it because they expect each command at an exact index.
          """,
          """
          The test waits for this command and sends no other, so nothing is ever committed again.
          """);

  static final String CONCLUSION =
      """
      No data is lost, so safety holds. The combination of protocol, test and machine violates
      liveness.
      """;

  static final List<String> CURE_COLUMNS = List.of("fix", "stall", "command", "drawback");

  private StallText() {}

  /// Returns the explanation of the bug.
  public static String story() {
    StringBuilder explanation = new StringBuilder(INTRODUCTION).append('\n');
    for (int i = 0; i < STEPS.size(); i++) {
      explanation.append(i + 1).append(". ").append(STEPS.get(i).indent(3).substring(3));
    }
    return explanation.append('\n').append(CONCLUSION).toString();
  }

  /// Returns the timeline of one round.
  public static String timeline(StallOutcome outcome) {
    return Stream.of(
            Stream.of(headline(outcome)),
            StallTimeline.of(outcome).lines().stream().map(line -> "  " + line),
            Stream.of("  (" + StallTimeline.LEGEND + ")", outcome.text()))
        .flatMap(Function.identity())
        .collect(Collectors.joining("\n", "", "\n"));
  }

  static String headline(StallOutcome outcome) {
    return "The leader %s stalls for %.1f s: %s"
        .formatted(
            outcome.leader(),
            outcome.setting().stallNanos() / NANOS_PER_SECOND,
            outcome.setting().stall().meaning());
  }

  /// Returns a summary of how often the stall was reproduced.
  public static String rounds(List<StallOutcome> rounds) {
    List<String> lines = new ArrayList<>();
    for (Stall stall : Stall.values()) {
      List<StallOutcome> matching =
          rounds.stream().filter(outcome -> outcome.setting().stall() == stall).toList();
      if (!matching.isEmpty()) {
        lines.add(
            "never committed in %d of %d rounds (%s)"
                .formatted(
                    matching.stream().filter(StallOutcome::isReproduced).count(),
                    matching.size(),
                    stall.meaning()));
      }
    }
    rounds.stream()
        .filter(outcome -> !outcome.isReproduced())
        .forEach(outcome -> lines.add("not reproduced: " + outcome.text()));
    return String.join("\n", lines) + "\n";
  }

  /// Returns the outcome for each fix.
  public static String cures(List<StallOutcome> cures) {
    List<List<String>> rows = new ArrayList<>(List.of(CURE_COLUMNS));
    cures.forEach(outcome -> rows.add(cureRow(outcome)));
    StringBuilder format = new StringBuilder();
    for (int i = 0; i < CURE_COLUMNS.size(); i++) {
      int column = i;
      int width = rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow();
      format.append("%-").append(width).append("s  ");
    }
    return rows.stream()
        .map(row -> format.toString().formatted(row.toArray()).stripTrailing())
        .collect(Collectors.joining("\n", "", "\n"));
  }

  /// Returns the cells of a fix in the order of [#CURE_COLUMNS].
  static List<String> cureRow(StallOutcome outcome) {
    return List.of(
        outcome.setting().cure().title(),
        "%.1f s".formatted(outcome.setting().stallNanos() / NANOS_PER_SECOND),
        result(outcome),
        outcome.setting().cure().drawback());
  }

  private static String result(StallOutcome outcome) {
    return outcome.recoveryNanos().isPresent()
        ? String.format(
            Locale.ROOT,
            "applied after %.2f s",
            outcome.recoveryNanos().getAsLong() / NANOS_PER_SECOND)
        : outcome.isReproduced() ? "never committed" : "inconclusive";
  }
}
