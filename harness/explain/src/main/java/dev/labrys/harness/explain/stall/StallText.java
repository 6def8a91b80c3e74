package dev.labrys.harness.explain.stall;

import dev.labrys.harness.report.Seconds;
import java.util.stream.Collectors;

/// Formats runs of the sleep stall for a terminal.
public final class StallText {

  /// The explanation of the bug.
  public static final String STORY =
      """
      The sleep stall

      A student's Raft passes thousands of test runs, then fails one, although the code is \
      correct. This is what happened:

      1.  The leader sleeps for 100 ms between heartbeats. On a busy or virtual machine, such a \
      sleep occasionally takes 1.4 s.
      2.  During that sleep, the leader receives a command and replicates it to every node. The \
      next heartbeat would tell the followers that it is committed, but it is late.
      3.  The followers time out, and one of them is elected leader for the next term.
      4.  The entry is in every log, but a leader may commit only entries from its own term by \
      counting replicas (Raft §5.4.2, Figure 8). Appending a no-op entry would solve this, but \
      the tests forbid it because they expect each command at an exact index.
      5.  The test waits for this command and sends no other, so nothing is ever committed again.

      No data is lost, so safety holds. The combination of protocol, test and machine violates \
      liveness.

      """;

  /// The explanation for a cluster whose timers can't be stalled.
  public static final String NO_LATE_TIMERS =
      """
      Labrys can't delay only the timers of these nodes, so it freezes the leader, which leaves the \
      next one in the same state. 'labrys run --list' says what stall-timers needs.

      """;

  /// The header of the table of fixes.
  public static final String FIX_HEADER = row("fix", "stall", "the pending command", "");

  private StallText() {}

  /// Returns what a run does to the leader.
  public static String title(StallRun run) {
    String cause =
        switch (run.stall().cause()) {
          case LATE_TIMERS -> "its timers don't fire";
          case FROZEN_PROCESS -> "its process is frozen, after messages to it were cut off";
        };
    return "The leader stalls for %s: %s"
        .formatted(Seconds.format(run.stall().length().toNanos(), 1), cause);
  }

  /// Returns the timeline and the outcome of a run.
  public static String of(StallRun run) {
    String timeline =
        run.outcome() instanceof StallOutcome.Untested
            ? ""
            : run.timeline().lines().stream()
                .collect(
                    Collectors.joining(
                        "\n",
                        "",
                        "\n"
                            + "  (*: leader; t2: in term 2; commit 5/7: 5 of its 7 entries are"
                            + " committed)\n"
                            + "  (each status is from the node's last poll; –: it did not"
                            + " answer)\n"));
    return "%s\n%s%s.%s\n".formatted(title(run), timeline, describe(run.outcome()), followUp(run));
  }

  static String describe(StallOutcome outcome) {
    return switch (outcome) {
      case StallOutcome.Stalled it ->
          "stalled: %s after the stall, all nodes are healthy, but %s, the leader of term %d, has not committed entry %d"
              .formatted(Seconds.format(it.idleNanos(), 1), it.leader(), it.term(), it.entry());
      case StallOutcome.Committed it ->
          "committed: %s was elected in term %d, and all nodes had committed its log %s after the stall"
              .formatted(it.leader(), it.term(), Seconds.format(it.nanos(), 1));
      case StallOutcome.SameLeader it ->
          "same leader: %s also led after the stall, and had committed its log"
              .formatted(it.leader());
      case StallOutcome.Untested it -> "not tested: " + it.reason();
    };
  }

  /// Returns a sentence about the follow-up command, if that has ended a stall.
  public static String followUp(StallRun run) {
    return run.outcome() instanceof StallOutcome.Stalled it && it.followUpNanos().isPresent()
        ? " A follow-up command helped: all nodes had committed the entry %s after the clients returned."
            .formatted(Seconds.format(it.followUpNanos().getAsLong(), 1))
        : "";
  }

  /// Returns why a run is repeated.
  public static String repetition(StallRun run) {
    return "repeating the stall, because the last run shows nothing (%s)"
        .formatted(describe(run.outcome()));
  }

  /// Returns the first rows of the table of fixes. The clients that return to a stalled cluster
  /// send the follow-up command.
  public static String rowsWithoutFix(StallRun run) {
    String followUp =
        run.outcome() instanceof StallOutcome.Stalled it && it.followUpNanos().isPresent()
            ? "committed %s after the clients returned"
                .formatted(Seconds.format(it.followUpNanos().getAsLong(), 1))
            : "inconclusive";
    String stall = Seconds.format(run.stall().length().toNanos(), 1);
    return row("none", stall, result(run.outcome()), "")
        + row("follow-up command", stall, followUp, "depends on a client; the lab tests send none");
  }

  /// Returns the row of `fix` in the table of fixes.
  public static String row(Fix fix, StallRun run) {
    return row(
        fix.title(),
        Seconds.format(fix.stall().toNanos(), 1),
        result(run.outcome()),
        fix.drawback());
  }

  private static String row(String fix, String stall, String result, String drawback) {
    return "%-25s%-8s%s\n".formatted(fix, stall, result)
        + (drawback.isEmpty() ? "" : "    drawback: %s\n".formatted(drawback));
  }

  private static String result(StallOutcome outcome) {
    return switch (outcome) {
      case StallOutcome.Stalled _ -> "not committed by the new leader";
      case StallOutcome.Committed it ->
          "committed within %s of its end".formatted(Seconds.format(it.nanos(), 1));
      case StallOutcome.SameLeader _ -> "committed, same leader";
      case StallOutcome.Untested it -> "not tested: " + it.reason();
    };
  }
}
