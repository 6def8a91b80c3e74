package dev.labrys.checker.run.crash;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.excuse.FailureExcuses;
import dev.labrys.checker.run.excuse.HostStalls;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.RecordedFault;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.Timed;
import dev.labrys.history.record.UnexpectedExit;
import dev.labrys.history.record.node.RunawayLimit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks that no node exits, panics, logs a crash or exceeds a [RunawayLimit], unless a fault
/// [excuses][FailureExcuses] it.
public final class CrashCheck {
  /// The maximum number of equal exits to report. A node that can't start exits on every attempt.
  private static final int MAX_REPORTED = 5;

  private static final int MAX_LINE_LENGTH = 400;
  private static final int LAST_LINES = 2;
  private static final Pattern CAUSE = Pattern.compile("(?m)^Caused by: .*(\n\tat .*){0,3}");

  /// Matches the start of the stacks that follow the message of a crash in Go.
  private static final Pattern GOROUTINE_DUMP = Pattern.compile("\n+goroutine \\d");

  /// Signal names by exit code.
  private static final Map<Integer, String> SIGNALS =
      Map.of(
          129, "SIGHUP", 130, "SIGINT", 132, "SIGILL", 134, "SIGABRT", 135, "SIGBUS", 136, "SIGFPE",
          137, "SIGKILL", 139, "SIGSEGV", 143, "SIGTERM");

  /// Exit codes for signals that other processes may send.
  private static final List<Integer> EXTERNAL_SIGNALS = List.of(129, 130, 137, 143);

  private final RunEvents events;
  private final FailureExcuses excuses;
  private final List<CheckResult> unexplained = new ArrayList<>();

  /// The first failure that each fault excuses.
  private final Map<RecordedFault, CheckResult> excused = new LinkedHashMap<>();

  private CrashCheck(RunEvents events) {
    this.events = events;
    this.excuses = new FailureExcuses(events);
  }

  /// Returns the most severe of the unexplained failures, and what was excused.
  public static List<CheckResult> check(RunEvents events) {
    return new CrashCheck(events).check();
  }

  /// Returns the violations of a run that is in progress, unless the next start of a node will show
  /// whether its crash is a failed restart.
  public static List<Violation> certain(RunEvents events) {
    List<Timed<Entry.Exited>> exits = events.all(Entry.Exited.class);
    return exits.stream().anyMatch(new FailedRestarts(events, exits)::mayBegin)
        ? List.of()
        : CheckResult.violations(check(events));
  }

  /// Returns the violation for a panic, unless a fault excuses the panic.
  public static Violation violation(Timed<Entry.Panicked> panic) {
    String node = panic.entry().node();
    String reason = panic.entry().reason();
    // Tabs separate the lines of a report. Line breaks only occur in the output of a program that
    // has exited.
    String lines = reason.replaceAll("\n?\t", "\n");
    return crash(
            node,
            panic.nanos(),
            "%s crashed: %s".formatted(node, lines),
            reason.contains("\n") ? CrashPlace.ofOutput(reason) : CrashPlace.of(lines))
        .proven();
  }

  private List<CheckResult> check() {
    List<Timed<Entry.Exited>> exits =
        events.all(Entry.Exited.class).stream()
            .filter(exited -> !isRequestedShutdown(exited))
            .toList();
    FailedRestarts restarts =
        new FailedRestarts(
            events,
            exits.stream().filter(exited -> causingCommand(events, exited).isEmpty()).toList());
    for (Timed<Entry.Panicked> panic : events.all(Entry.Panicked.class)) {
      String node = panic.entry().node();
      add(node, panic.nanos(), panic.nanos(), new CheckResult.Violated("crash", violation(panic)));
    }
    for (Timed<Entry.LimitExceeded> excess : events.all(Entry.LimitExceeded.class)) {
      add(
          excess.entry().node(),
          excess.nanos(),
          excess.nanos(),
          exceeded(excess.entry(), excess.nanos()));
    }
    for (Timed<Entry.Exited> exited : exits) {
      Optional<RecordedFault> command = causingCommand(events, exited);
      if (command.isPresent()) {
        excuse(command.get(), classifyExit(exited));
      } else if (!restarts.covers(exited.entry().node(), exited.nanos())) {
        add(exited.entry().node(), exited.nanos(), exited.nanos(), classifyExit(exited));
      }
    }
    for (Timed<Entry.CrashLogged> logged : events.all(Entry.CrashLogged.class)) {
      if (!restarts.covers(logged.entry().node(), logged.nanos())
          && exits.stream().noneMatch(exited -> isSameCrash(exited.entry(), logged.entry()))) {
        addLine(logged);
      }
    }
    Map<Optional<Violation.Id>, Integer> counts = new HashMap<>();
    return Stream.of(
            unexplained.stream()
                .sorted(Comparator.comparing(CheckResult::status).reversed())
                .filter(failure ->
                    counts.merge(failure.violation().map(Violation::id), 1, Integer::sum)
                        <= MAX_REPORTED),
            restarts.checkResults().stream(),
            excused.values().stream())
        .flatMap(results -> results)
        .toList();
  }

  private void add(String node, long fromNanos, long toNanos, CheckResult failure) {
    excuses
        .forCrash(node, fromNanos, toNanos)
        .ifPresentOrElse(fault -> excuse(fault, failure), () -> unexplained.add(failure));
  }

  private void addLine(Timed<Entry.CrashLogged> logged) {
    String node = logged.entry().node();
    CheckResult failure = classifyLine(logged);
    excuses
        .forExpectedExit(node, logged.nanos(), logged.entry().line(), true)
        .ifPresentOrElse(
            command -> excuse(command, failure),
            () -> add(node, logged.entry().fromNanos(), logged.nanos(), failure));
  }

  private void excuse(RecordedFault fault, CheckResult failure) {
    excused.putIfAbsent(fault, FailureExcuses.result(fault, failure.reason()));
  }

  /// Returns whether a command has caused the exit that it declares.
  public static boolean hasCausedExit(RunEvents events, RecordedFault command) {
    return events.all(Entry.Exited.class).stream()
        .anyMatch(exited -> causingCommand(events, exited).equals(Optional.of(command)));
  }

  private static Optional<RecordedFault> causingCommand(
      RunEvents events, Timed<Entry.Exited> exited) {
    UnexpectedExit exit = exited.entry().exit();
    return new FailureExcuses(events)
        .forExpectedExit(
            exited.entry().node(),
            exited.nanos(),
            exit.output(),
            isCrash(exit) || exit.isMemoryKill() || CrashPatterns.isShortage(exit.output()));
  }

  private static boolean isSameCrash(Entry.Exited exited, Entry.CrashLogged logged) {
    return exited.node().equals(logged.node())
        && isCrash(exited.exit())
        && exited.exit().output().contains(logged.line());
  }

  private boolean isRequestedShutdown(Timed<Entry.Exited> exited) {
    if (exited.entry().exit().wasStopping()) {
      return !hasSignOfCrash(exited.entry().exit());
    }
    return isCleanShutdown(exited.entry().exit())
        && events.faults().stream()
            .anyMatch(fault ->
                fault.has(FaultEffect.CHANGES_MEMBERSHIP)
                    && fault.wasInjected()
                    && fault.targets(exited.entry().node())
                    && fault.overlaps(Long.MIN_VALUE, exited.nanos()));
  }

  /// Returns whether a node crashed, as opposed to being terminated externally, running out of a
  /// resource, or shutting down cleanly.
  static boolean isCrash(UnexpectedExit exit) {
    return !EXTERNAL_SIGNALS.contains(exit.code().orElse(0))
        && !CrashPatterns.isShortage(exit.output())
        && !isCleanShutdown(exit)
        && !CrashPatterns.isPortTaken(exit.output());
  }

  /// Returns whether an exit is a crash with a crash message or a fatal signal, and not just the
  /// code of an error.
  public static boolean isUnmistakable(UnexpectedExit exit) {
    return isCrash(exit) && hasSignOfCrash(exit);
  }

  /// Returns whether a node has ended itself with a crash message or a fatal signal, whatever else
  /// it has logged.
  private static boolean hasSignOfCrash(UnexpectedExit exit) {
    int code = exit.code().orElse(0);
    return !EXTERNAL_SIGNALS.contains(code)
        && (CrashPatterns.isCrash(exit.output()) || SIGNALS.containsKey(code));
  }

  private static boolean isCleanShutdown(UnexpectedExit exit) {
    return exit.code().orElse(0) == 0 && !CrashPatterns.isCrash(exit.output());
  }

  private CheckResult classifyExit(Timed<Entry.Exited> exited) {
    UnexpectedExit exit = exited.entry().exit();
    int code = exit.code().orElse(0);
    boolean isResourceExhaustion = CrashPatterns.isShortage(exit.output());
    boolean isCrash = isCrash(exit);
    String description =
        exit.code().isEmpty()
            ? "by itself, or was ended from outside"
            : "with " + Optional.ofNullable(SIGNALS.get(code)).orElse("exit code " + code);
    String cause = "";
    if (exit.isMemoryKill()) {
      cause = " while the kernel was killing processes for lack of memory";
    } else if (isResourceExhaustion) {
      cause = " after it reported a lack of resources";
    }
    String evidence =
        "%s after the start, %s %s %s%s%s"
                .formatted(
                    Timed.seconds(exited.nanos()),
                    exited.entry().node(),
                    isCrash ? "crashed" : "exited",
                    description,
                    cause,
                    exit.output().isBlank() ? "" : "; its last output: " + lastWords(exit.output()))
            + causes(exit.output());
    String node = exited.entry().node();
    if (EXTERNAL_SIGNALS.contains(code)) {
      // A server may signal itself when an invariant breaks, or exceed its own memory limit.
      return hostShortage(exited.nanos(), evidence)
          .orElse(CheckResult.StatusOnly.anomaly("crash", "node ended by a signal", evidence));
    }
    if (isResourceExhaustion) {
      return shortage(node, exited.nanos(), evidence);
    }
    return isCrash
        ? crash(node, exited.nanos(), evidence, CrashPlace.ofOutput(exit.output()))
        : CheckResult.StatusOnly.anomaly("crash", "node exited without a crash", evidence);
  }

  private CheckResult classifyLine(Timed<Entry.CrashLogged> logged) {
    String node = logged.entry().node();
    String evidence = "%s logged a crash: %s".formatted(node, toSingleLine(logged.entry().line()));

    return CrashPatterns.isShortage(logged.entry().line())
        ? shortage(node, logged.nanos(), evidence)
        : crash(node, logged.nanos(), evidence, CrashPlace.of(logged.entry().line()));
  }

  /// Blames a node that has run out of a resource, unless the host was measured to lack one. On a
  /// host that stalls, even a correct node may pile up requests, so then neither is known to be at
  /// fault.
  private CheckResult shortage(String node, long nanos, String evidence) {
    Optional<CheckResult> ofHost = hostShortage(nanos, evidence);
    if (ofHost.isPresent()) {
      return ofHost.get();
    }
    long fromNanos = Math.max(0, nanos - events.setup().recoveryNanos());
    HostStalls stalls = new HostStalls(events);
    return stalls.wasOverloaded(fromNanos, nanos)
        ? CheckResult.StatusOnly.anomaly(
            "crash",
            "node out of resources",
            "%s; shortly before, %s".formatted(evidence, stalls.explain(fromNanos, nanos)))
        : exceeded(new Entry.LimitExceeded(node, RunawayLimit.RESOURCES, evidence), nanos);
  }

  /// Blames the host, if it was measured to lack a resource within a bound of `nanos`.
  private Optional<CheckResult> hostShortage(long nanos, String evidence) {
    return events.all(Entry.HostExhausted.class).stream()
        .filter(host -> Math.abs(host.nanos() - nanos) <= events.setup().recoveryNanos())
        .findFirst()
        .map(host ->
            CheckResult.StatusOnly.ofHost(
                "crash",
                "host out of resources",
                "the host was out of %s: %s".formatted(host.entry().resource(), evidence)));
  }

  private static CheckResult exceeded(Entry.LimitExceeded excess, long nanos) {
    Violation.Kind kind =
        switch (excess.limit()) {
          case INPUTS -> Violation.Kind.LIVELOCK;
          case OUTPUTS, STEP_TIME -> Violation.Kind.HANG;
          case TIMERS, RESOURCES -> Violation.Kind.RESOURCE_EXHAUSTION;
        };
    return new CheckResult.Violated(
        "limits", new Violation("limits", kind, List.of(excess.node()), nanos, excess.evidence()));
  }

  private static CheckResult.Violated crash(
      String node, long nanos, String evidence, String place) {
    return new CheckResult.Violated(
        "crash",
        new Violation(
            Violation.NO_CRASH, Violation.Kind.CRASH, List.of(node), nanos, evidence, place));
  }

  /// Returns the part of a node's output that may explain its exit, in one line. Without a crash
  /// message or a stack trace, that is its last error, or else its last lines.
  static String lastWords(String output) {
    if (CrashPatterns.isCrash(output) || CrashPatterns.finalTrace(output).isPresent()) {
      return toSingleLine(GOROUTINE_DUMP.split(output, 2)[0]);
    }
    List<String> lines = output.strip().lines().toList();
    List<String> last = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
    return toSingleLine(CrashPatterns.finalError(output).orElse(String.join("\n", last)));
  }

  /// Returns the causes of a Java exception as further lines of evidence.
  static String causes(String output) {
    return CAUSE
        .matcher(CrashPatterns.finalTrace(output).orElse(output))
        .results()
        .map(cause -> "\n" + cause.group().replace("\t", ""))
        .collect(Collectors.joining());
  }

  /// Shortens output to a single line. The cause of a crash is at the start of its message, or at
  /// the end for a Python traceback; the cause of any other exit is at the end.
  public static String toSingleLine(String output) {
    Optional<String> trace = CrashPatterns.finalTrace(output);
    String line = trace.orElse(output).strip().replaceAll("\\s+", " ");
    if (line.length() <= MAX_LINE_LENGTH) {
      return line;
    }
    int head = trace.isPresent() || CrashPatterns.isCrash(output) ? MAX_LINE_LENGTH * 2 / 3 : 0;
    String start = line.substring(0, head).replaceFirst("(?<= )\\S+$", "");
    String end = line.substring(line.length() - MAX_LINE_LENGTH + head);
    return start + "..." + end.replaceFirst("^\\S+(?= )", "");
  }
}
