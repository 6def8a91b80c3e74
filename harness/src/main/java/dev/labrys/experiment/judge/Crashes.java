package dev.labrys.experiment.judge;

import dev.labrys.checker.Status;
import dev.labrys.checker.finding.Finding;
import dev.labrys.checker.finding.Violation;
import dev.labrys.experiment.events.CrashPatterns;
import dev.labrys.experiment.events.Notes;
import dev.labrys.experiment.events.RecordedFault;
import dev.labrys.experiment.events.RunEvents;
import dev.labrys.nemesis.FaultKind;
import dev.labrys.record.UnexpectedExit;
import dev.labrys.record.node.ViolationException;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Checks node exits that neither the nemesis nor the harness requested.
///
/// Such an exit is expected after a fault that deprives the process of an essential resource: its
/// disk or its files. Partitions, delays, pauses and restarts do not, because Raft must tolerate
/// them.
public final class Crashes {
  /// The time after healing during which a fault can still cause an exit.
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /// The maximum number of exits to report. A node that can't start exits on every attempt.
  private static final int MAX_REPORTED = 5;

  private static final int MAX_LINE_LENGTH = 400;

  /// Signal names by exit code.
  private static final Map<Integer, String> SIGNALS =
      Map.of(
          129, "SIGHUP", 130, "SIGINT", 132, "SIGILL", 134, "SIGABRT", 135, "SIGBUS", 136, "SIGFPE",
          137, "SIGKILL", 139, "SIGSEGV", 143, "SIGTERM");

  /// Exit codes for signals that are sent by other processes.
  private static final List<Integer> EXTERNAL_SIGNALS = List.of(129, 130, 137, 143);

  /// The faults that deprive a node of an essential resource.
  private static final Set<FaultKind> RESOURCE_FAULTS =
      EnumSet.of(
          FaultKind.POWER_LOSS,
          FaultKind.DISK_FULL,
          FaultKind.DISK_STALL,
          FaultKind.DISK_READ_ONLY,
          FaultKind.DISK_ERROR);

  private final RunEvents events;

  Crashes(RunEvents events) {
    this.events = events;
  }

  /// Returns the most severe findings for the exits that no fault explains.
  List<Finding> findings() {
    List<RecordedFault> faults =
        events.faults().stream().filter(fault -> !fault.isMissed()).toList();
    return events.exits().stream()
        .filter(exited -> faults.stream().noneMatch(fault -> mayHaveCaused(fault, exited)))
        .map(Crashes::classifyExit)
        .sorted(Comparator.comparing(Finding::status).reversed())
        .limit(MAX_REPORTED)
        .toList();
  }

  private static boolean mayHaveCaused(RecordedFault fault, Notes.Note.Exited exited) {
    if (exited.nanos() < fault.startNanos()) {
      return false;
    }
    boolean isTarget = fault.targets(exited.node());
    boolean isRecent = exited.nanos() - GRACE_NANOS <= fault.healedNanos();
    return switch (fault.kind()) {
      // A node may exit after it has been removed from the cluster.
      case REMOVE, ADD -> isTarget && isCleanShutdown(exited.exit());
      // A member that lost data can crash other nodes, even much later.
      default ->
          StatusCheck.DATA_LOSS.contains(fault.kind())
              || (RESOURCE_FAULTS.contains(fault.kind()) && isTarget && isRecent);
    };
  }

  /// Returns whether faults of a kind can make a correct node fail.
  public static boolean excuses(FaultKind kind) {
    return RESOURCE_FAULTS.contains(kind) || losesData(kind);
  }

  /// Returns whether faults of a kind can erase data that a node has stored.
  public static boolean losesData(FaultKind kind) {
    return StatusCheck.DATA_LOSS.contains(kind);
  }

  /// Returns whether a node crashed, as opposed to being terminated externally, running out of a
  /// host resource, or shutting down cleanly.
  static boolean isCrash(UnexpectedExit exit) {
    return !EXTERNAL_SIGNALS.contains(exit.code().orElse(0))
        && !CrashPatterns.isShortage(exit.output())
        && !isCleanShutdown(exit)
        && (CrashPatterns.isCrash(exit.output()) || !CrashPatterns.isTerminated(exit.output()));
  }

  private static boolean isCleanShutdown(UnexpectedExit exit) {
    return exit.code().orElse(0) == 0 && !CrashPatterns.isCrash(exit.output());
  }

  private static Finding classifyExit(Notes.Note.Exited exited) {
    UnexpectedExit exit = exited.exit();
    int code = exit.code().orElse(0);
    boolean isResourceExhaustion = CrashPatterns.isShortage(exit.output());
    boolean isCrash = isCrash(exit);
    String description =
        exit.code().isEmpty()
            ? "and was restarted from outside"
            : "with " + Optional.ofNullable(SIGNALS.get(code)).orElse("exit code " + code);
    String cause = "";
    if (exit.isMemoryKill()) {
      cause = " while the kernel was killing processes for lack of memory";
    } else if (isResourceExhaustion) {
      cause = " because the host ran out of a resource";
    }
    String evidence =
        "%s after the start, %s %s %s%s, and no fault explains it; its last output: %s"
            .formatted(
                Findings.seconds(exited.nanos()),
                exited.node(),
                isCrash ? "crashed" : "exited",
                description,
                cause,
                toSingleLine(exit.output()));
    return isCrash
        ? new Finding.Violated(
            "crash",
            new Violation(
                ViolationException.NO_CRASH,
                Violation.Kind.CRASH,
                List.of(exited.node()),
                exited.nanos(),
                evidence))
        : Findings.stated("crash", Status.INCONCLUSIVE, "node stopped from outside", evidence);
  }

  /// Shortens output to a single line. The cause of a crash is at the start of the output, or at
  /// the end for a Python traceback; the cause of any other exit is at the end.
  static String toSingleLine(String output) {
    String line = output.strip().replaceAll("\\s+", " ");
    if (line.length() <= MAX_LINE_LENGTH) {
      return line;
    }
    int head = CrashPatterns.isCrash(output) ? MAX_LINE_LENGTH * 2 / 3 : 0;
    return line.substring(0, head) + "..." + line.substring(line.length() - MAX_LINE_LENGTH + head);
  }
}
