package dev.labrys.harness.report;

import dev.labrys.checker.LinearizabilityChecker;
import dev.labrys.checker.Status;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.model.Models;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.CheckedHistory;
import dev.labrys.checker.result.Conclusion;
import dev.labrys.checker.result.Violation;
import dev.labrys.harness.report.RunReport.Availability;
import dev.labrys.harness.report.RunReport.Fault;
import dev.labrys.harness.report.RunReport.FaultOutcome;
import dev.labrys.harness.report.RunReport.Header;
import dev.labrys.harness.report.RunReport.LeaderTerm;
import dev.labrys.harness.report.RunReport.Level;
import dev.labrys.harness.report.RunReport.LogLine;
import dev.labrys.harness.report.RunReport.NodeHealth;
import dev.labrys.harness.report.RunReport.NodeReport;
import dev.labrys.harness.report.RunReport.Recovery;
import dev.labrys.harness.report.RunReport.Setting;
import dev.labrys.harness.report.RunReport.Setup;
import dev.labrys.harness.report.RunReport.Stalls;
import dev.labrys.harness.report.RunReport.StateInterval;
import dev.labrys.history.History;
import dev.labrys.history.Interval;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.synthetic.Corruption;
import dev.labrys.synthetic.ObjectKind;
import dev.labrys.synthetic.Recipe;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.random.RandomGenerator;

/// Test fixtures for run reports: synthetic histories with faults that slow them down.
final class RunReports {
  static final long SECOND = 1_000_000_000L;
  static final Header RUN =
      new Header(
          "20260301T101500-register",
          Instant.parse("2026-03-01T10:15:00Z"),
          "labrys-raft",
          "processes",
          5,
          "register",
          0,
          "partitions, kills, pauses",
          "4711",
          30 * SECOND,
          "./labrys run --nodes 5 --workload register --faults partitions,kills --seed 4711",
          "./labrys run --nodes 5 --workload register --faults" + " runs/20260301T101500-register",
          "./labrys shrink runs/20260301T101500-register");

  /// The start, active, healing and healed times, in tenths of a second.
  private static final List<int[]> TIMES =
      List.of(
          new int[] {30, 31, 70, 72},
          new int[] {100, 101, 130, 138},
          new int[] {120, 121, 150, 151},
          new int[] {190, 191, 225, 226});

  private RunReports() {}

  /// A valid 30-second run of a register on five nodes.
  static RunReport valid() {
    return report(checkedHistory(history(recipe(6_000), 30 * SECOND)));
  }

  /// The same run, with one corrupted response.
  static RunReport invalid() {
    History damaged =
        Corruption.STALE_READ
            .apply(ObjectKind.REGISTER, recipe(6_000).make().history(), new Seed(5))
            .history();
    return report(checkedHistory(warped(damaged, 30 * SECOND)));
  }

  /// An empty run.
  static RunReport empty() {
    return new RunReport(
        new Header(
            "empty",
            Instant.EPOCH,
            "none",
            "simulation",
            0,
            "register",
            0,
            "",
            "0",
            0,
            "./labrys run",
            "",
            ""),
        new Conclusion(Status.VACUOUS, List.of("no operation was recorded")),
        List.of(),
        new History(List.of()),
        List.of(),
        List.of(),
        List.of(),
        Availability.UNMEASURED,
        new Stalls(0, List.of()),
        new Setup(List.of(), List.of(), List.of()),
        List.of(),
        RunReport.Audit.NONE);
  }

  /// A run with many operations and as many log lines.
  static RunReport large(int operations, int lines) {
    History history = history(recipe(operations), 30 * SECOND);
    RunReport small = report(checkedHistory(history));
    return with(small, nodes(lines / 5));
  }

  /// A run with `text` in every text field.
  static RunReport hostile(String text) {
    CheckedHistory checkedHistory = CheckedHistories.hostile(text);
    Setting setting = new Setting(text, text);
    return new RunReport(
        new Header(
            text, Instant.EPOCH, text, text, 1, text, 0, text, text, 5_000_000, text, text, text),
        new Conclusion(Status.INVALID, List.of(text, text)),
        List.of(
            judged(checkedHistory),
            new CheckResult.Violated(
                text, new Violation(text, Violation.Kind.INVARIANT, List.of(text), 5_000, text))),
        checkedHistory.history(),
        List.of(
            new Fault(text, text, 100, 200, 3_000_000, 4_000_000, FaultOutcome.HEALED, text),
            new Fault(
                text, text, 100, RunReport.NEVER, 200, RunReport.NEVER, FaultOutcome.MISSED, text)),
        List.of(
            new NodeReport(
                text,
                List.of(new StateInterval(NodeHealth.DOWN, new Interval(0, 4_000_000))),
                List.of(
                    new LogLine(1_000_000, Level.ERROR, text),
                    new LogLine(2_000_000, Level.INFO, text)))),
        List.of(new LeaderTerm(text, 1, new Interval(0, 4_000_000))),
        new Availability(
            List.of(new Interval(100, 200)), List.of(new Recovery(0, 100)), 1_000, List.of(), 0),
        new Stalls(5, List.of(new Interval(300, 500))),
        new Setup(List.of(setting), List.of(setting), List.of(text)),
        List.of(),
        RunReport.Audit.NONE);
  }

  static RunReport with(RunReport report, List<NodeReport> nodes) {
    return new RunReport(
        report.run(),
        report.conclusion(),
        report.checkResults(),
        report.history(),
        report.faults(),
        nodes,
        report.leaderTerms(),
        report.availability(),
        report.stalls(),
        report.setup(),
        List.of(),
        RunReport.Audit.NONE);
  }

  static RunReport withoutFaults(RunReport report) {
    return new RunReport(
        report.run(),
        report.conclusion(),
        report.checkResults(),
        report.history(),
        List.of(),
        report.nodes(),
        report.leaderTerms(),
        new Availability(List.of(), List.of(), 10 * SECOND, List.of(), 0),
        new Stalls(0, List.of()),
        report.setup(),
        List.of(),
        RunReport.Audit.NONE);
  }

  private static Recipe recipe(int operations) {
    return Recipe.of(ObjectKind.REGISTER)
        .withOperations(operations)
        .withClients(10)
        .withKeys(4)
        .withCrashFraction(0.01)
        .withFailFraction(0.01)
        .withSeed(new Seed(4711));
  }

  private static History history(Recipe recipe, long nanos) {
    return warped(recipe.make().history(), nanos);
  }

  private static CheckedHistory checkedHistory(History history) {
    LinearizabilityChecker checker = LinearizabilityChecker.of(Models.register());
    return new CheckedHistory("run", checker.name(), history, checker.check(history));
  }

  /// Rescales the history to the given duration, five times slower while a fault is active.
  private static History warped(History history, long nanos) {
    long end =
        history.operations().stream()
            .map(Operation::callTime)
            .max(Comparator.naturalOrder())
            .orElse(1L);
    LongUnaryOperator pace = pace(end, nanos);
    List<Operation> warped = new ArrayList<>();
    for (Operation o : history.operations()) {
      warped.add(
          new Operation(
              o.index(),
              o.process(),
              o.function(),
              o.key(),
              o.input(),
              o.outcome(),
              pace.applyAsLong(o.callTime()),
              o.returnTime() == Operation.NEVER_TIME
                  ? o.returnTime()
                  : pace.applyAsLong(o.returnTime()),
              o.callPosition(),
              o.returnPosition()));
    }
    return new History(warped, history.annotations());
  }

  /// Strictly increasing, so that the order is preserved.
  private static LongUnaryOperator pace(long end, long nanos) {
    int steps = 300;
    double[] reached = new double[steps + 1];
    for (int i = 0; i < steps; i++) {
      int tenth = i;
      boolean isSlow = TIMES.stream().anyMatch(t -> tenth >= t[0] && tenth < t[0] + 12);
      reached[i + 1] = reached[i] + (isSlow ? 0.12 : 1);
    }
    return time -> {
      double wanted = Math.min(1.0, (double) time / end) * reached[steps];
      int low = 0;
      while (low < steps - 1 && reached[low + 1] <= wanted) {
        low++;
      }
      double part = (wanted - reached[low]) / (reached[low + 1] - reached[low]);
      return (long) ((low + part) / steps * nanos) + Math.max(0, time - end);
    };
  }

  private static RunReport report(CheckedHistory checkedHistory) {
    boolean isValid = checkedHistory.verdict() instanceof Verdict.Valid;
    Conclusion conclusion =
        isValid
            ? new Conclusion(
                Status.VALID,
                List.of("every checker found what the clients saw to be allowed", "4 faults hit"))
            : new Conclusion(
                Status.INVALID, List.of("a client read a value that had been replaced before"));
    return new RunReport(
        RUN,
        conclusion,
        List.of(
            judged(checkedHistory),
            new CheckResult.StatusOnly(
                "availability", Status.VALID, "", "every recovery took less than 10 s")),
        checkedHistory.history(),
        faults(),
        nodes(400),
        leaderTerms(),
        new Availability(
            List.of(interval(30, 42), interval(101, 113), interval(190, 199)),
            List.of(
                new Recovery(0, 212_000_000),
                new Recovery(1, 731_000_000),
                new Recovery(2, 95_000_000),
                new Recovery(3, 301_000_000)),
            10 * SECOND,
            List.of(new RunReport.Window(interval(190, 295), true, 301_000_000)),
            10_200_000_000L),
        new Stalls(412_000_000, List.of(interval(255, 259))),
        new Setup(
            List.of(
                new Setting("nodes", "5"),
                new Setting("rate", "200/s, Poisson"),
                new Setting("clients", "10"),
                new Setting("raft.election-timeout", "150ms..300ms"),
                new Setting("raft.snapshot-after", "10000 entries")),
            List.of(new Setting("labrys", "0.1.0"), new Setting("java", "25.0.3")),
            List.of("clocks of nodes were not compared; all run on one machine")),
        List.of(),
        RunReport.Audit.NONE);
  }

  private static List<Fault> faults() {
    List<String> texts =
        List.of("partition(leader)", "kill(majority)", "pause(n5)", "links.slow(200ms)");
    List<Fault> faults = new ArrayList<>();
    for (int i = 0; i < TIMES.size(); i++) {
      int[] t = TIMES.get(i);
      faults.add(
          new Fault(
              texts.get(i),
              texts.get(i),
              tenths(t[0]),
              tenths(t[1]),
              tenths(t[2]),
              tenths(t[3]),
              FaultOutcome.HEALED,
              ""));
    }
    faults.add(
        new Fault(
            "clock.jump(1h)",
            "clock jump",
            tenths(240),
            RunReport.NEVER,
            RunReport.NEVER,
            RunReport.NEVER,
            FaultOutcome.MISSED,
            "processes of this machine share its clock"));
    return faults;
  }

  private static List<LeaderTerm> leaderTerms() {
    return List.of(
        new LeaderTerm("n1", 1, interval(2, 70)),
        new LeaderTerm("n3", 2, interval(41, 101)),
        new LeaderTerm("n2", 4, interval(112, 190)),
        new LeaderTerm("n5", 5, interval(198, 300)));
  }

  private static List<NodeReport> nodes(int linesEach) {
    List<NodeReport> nodes = new ArrayList<>();
    for (int i = 1; i <= 5; i++) {
      nodes.add(new NodeReport("n" + i, stretches(i), log(i, linesEach)));
    }
    return nodes;
  }

  private static List<StateInterval> stretches(int node) {
    return switch (node) {
      case 1 -> whole(NodeHealth.UNRESPONSIVE, 32, 71);
      case 2, 3, 4 -> whole(NodeHealth.DOWN, 101, 134 + node);
      default -> whole(NodeHealth.PAUSED, 121, 150);
    };
  }

  private static List<StateInterval> whole(NodeHealth condition, int from, int to) {
    return List.of(
        new StateInterval(NodeHealth.SERVING, interval(1, from)),
        new StateInterval(condition, interval(from, to)),
        new StateInterval(NodeHealth.SERVING, interval(to, 300)));
  }

  private static List<LogLine> log(int node, int lines) {
    RandomGenerator random = new Seed(node).stream("log");
    List<LogLine> log = new ArrayList<>();
    for (int i = 0; i < lines; i++) {
      long at = 30L * i * SECOND / Math.max(1, lines) + random.nextInt(1000);
      int kind = random.nextInt(40);
      Level level =
          kind == 0 ? Level.ERROR : kind < 4 ? Level.WARNING : kind < 20 ? Level.INFO : Level.DEBUG;
      log.add(new LogLine(at, level, line(level, node, random)));
    }
    return log;
  }

  private static String line(Level level, int node, RandomGenerator random) {
    int peer = 1 + (node + random.nextInt(4)) % 5;
    return switch (level) {
      case ERROR -> "connection to n%d lost: reset by peer".formatted(peer);
      case WARNING ->
          "no heartbeat of n%d for %d ms; election begins"
              .formatted(peer, random.nextInt(150, 300));
      case INFO -> "vote for n%d in term %d".formatted(peer, random.nextInt(1, 6));
      case DEBUG ->
          String.format(
              Locale.ROOT,
              "append to n%d: entries %d..%d, commit %d",
              peer,
              random.nextInt(9000),
              random.nextInt(9000, 9100),
              random.nextInt(9000));
    };
  }

  static Interval interval(int fromTenths, int toTenths) {
    return new Interval(tenths(fromTenths), tenths(toTenths));
  }

  private static long tenths(int tenths) {
    return tenths * (SECOND / 10);
  }

  /// One operation of a handwritten history.
  static Operation operation(int index, String function, Outcome outcome, long at, long took) {
    return new Operation(
        index,
        index,
        function,
        Value.nil(),
        Value.nil(),
        outcome,
        at,
        took == RunReport.NEVER ? took : at + took,
        2 * index,
        took == RunReport.NEVER ? Operation.NEVER : 2 * index + 1);
  }

  private static CheckResult judged(CheckedHistory checkedHistory) {
    return new CheckResult.Checked(
        checkedHistory,
        checkedHistory.verdict()
                instanceof Verdict.Invalid(Verdict.Counterexample found, Verdict.Effort effort)
            ? Optional.of(
                new Violation(
                    checkedHistory.checker(),
                    Violation.Kind.INCONSISTENT_HISTORY,
                    List.of(),
                    found.culprit().returnTime(),
                    found.reason()))
            : Optional.empty());
  }

  /// Returns an invalid run with a story, in which a node has printed `nodeText`.
  static RunReport withStory(String nodeText) {
    RunReport report = invalid();
    Story.Replica empty =
        new Story.Replica("follower", 1, 1, 0, 0, -1, 0, "", List.of(Story.Replica.ABSENT), -1);
    Story.Replica leader = new Story.Replica("leader", 1, 1, 0, 0, -1, 1, "", List.of(1L), -1);
    Story.Replica follower = new Story.Replica("follower", 1, 1, 1, 0, -1, 1, "", List.of(1L), -1);
    List<Story.Replica> before = List.of(leader, empty);
    List<Story.Step> steps =
        List.of(
            step(2, 1, Story.Kind.EVENT, "n1 appends entry 1.", before),
            step(3, 2, Story.Kind.OUTPUT, nodeText, before),
            step(4, 2, Story.Kind.CONTEXT, "n2 sends a message.", before),
            step(
                6,
                2,
                Story.Kind.VIOLATION,
                "n2 commits entry 1. " + nodeText,
                List.of(leader, follower)));
    List<Story.Message> messages =
        List.of(
            new Story.Message(
                1, 2, 2, 6, "AppendEntries", List.of("{PrevLogIndex:0}", nodeText), false),
            new Story.Message(2, 1, 4, Story.Message.LOST, "message", List.of("lost"), true));
    return report.withStories(
        List.of(
            new Story(
                report.violations().getFirst(),
                "A rule.",
                List.of(1L),
                steps,
                messages,
                List.of(nodeText),
                List.of(),
                List.of())));
  }

  private static Story.Step step(
      long order, int node, Story.Kind kind, String text, List<Story.Replica> replicas) {
    return new Story.Step(
        order,
        order,
        node,
        kind,
        text,
        List.of(text),
        0,
        List.of(text),
        0,
        replicas,
        List.of(),
        Optional.empty());
  }
}
