package dev.labrys.harness.explain.story;

import dev.labrys.checker.isolation.Witness;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Rule;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.raft.Waivers;
import dev.labrys.harness.report.RunReport;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.history.record.Entry;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.OperationEffects;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import dev.labrys.sdk.node.Feature;
import dev.labrys.simulator.api.SimulatedSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the record shows up to a violation.
record Facts(
    RunReport report,
    RunRecord record,
    Violation violation,
    ReplayedExecution execution,
    AdapterEstimateFilter estimates,
    Faults faults) {
  private static final Pattern EXCEPTION = Pattern.compile("[\\w.$]+(Exception|Error)\\b");
  private static final int MAX_RESULTS = 4;

  /// A UUID or a similar ID, which would make every error message unique.
  private static final Pattern ID = Pattern.compile("\\b\\p{XDigit}[\\p{XDigit}-]{15,}\\b");

  static Facts of(RunReport report, RunRecord record, Violation violation) throws IOException {
    long end = record.events().origin().monotonicNanos() + violation.timeNanos();
    AdapterEstimateFilter estimates =
        record.replay(end, _ -> new AdapterEstimateFilter()).orElseGet(AdapterEstimateFilter::new);
    Function<Set<Feature>, ReplayedExecution> empty =
        features ->
            new ReplayedExecution(
                features, record.setup().nodes().size(), estimates, Waivers.of(record.events()));
    return new Facts(
        report,
        record,
        violation,
        record.replay(end, empty).orElseGet(() -> empty.apply(Set.of())),
        estimates,
        new Faults(record.events()));
  }

  RunEvents events() {
    return record.events();
  }

  /// Returns the time of the start of the history, on the clock of the nodes' events.
  long originNanos() {
    return events().origin().monotonicNanos();
  }

  int number(String node) {
    return record.setup().nodes().indexOf(node) + 1;
  }

  String name(int number) {
    return record.setup().nodes().get(number - 1);
  }

  /// Returns whether the nodes have reported their messages and writes.
  boolean hasSteps() {
    return execution.lastActive().isPresent() && !execution.has(Feature.PROCESS);
  }

  /// Returns the write that the violation says was lost, if a search has found the violation.
  Optional<Operation> lostWrite() {
    return report.checkResults().stream()
        .filter(result -> result.violation().equals(Optional.of(violation)))
        .flatMap(result ->
            result instanceof CheckResult.Checked checked
                ? checked.lostWrite().stream()
                : Stream.empty())
        .findFirst();
  }

  /// Returns the operations that contradict each other, in the order in which they ended.
  List<Operation> operations() {
    return report.checkResults().stream()
        .filter(result -> result.violation().equals(Optional.of(violation)))
        .limit(1)
        .flatMap(Facts::proof)
        .filter(operation -> operation.callTime() <= violation.timeNanos())
        .sorted(Comparator.comparingLong(this::endNanos))
        .toList();
  }

  /// Of a list of lost writes, one and the read that lacks it are enough.
  private static Stream<Operation> proof(CheckResult result) {
    boolean isList =
        result instanceof CheckResult.Violated found
            && found.proven().kind() == Violation.Kind.LOST_WRITE;
    return result.operations().stream().limit(isList ? 2 : Long.MAX_VALUE);
  }

  long endNanos(Operation operation) {
    return operation.returnTime() > violation.timeNanos()
        ? operation.callTime()
        : operation.returnTime();
  }

  /// Returns the IDs of the requests of an operation.
  List<Long> attempts(Operation operation) {
    return execution.requestsCompletedAt(originNanos() + operation.returnTime());
  }

  Fact.Call call(Operation operation) {
    return new Fact.Call(
        operation,
        record.history().isWrite(operation),
        operation.returnTime() > violation.timeNanos(),
        clause(operation));
  }

  private Optional<String> clause(Operation operation) {
    for (CheckResult result : report.checkResults()) {
      if (result instanceof CheckResult.Violated violated && violated.proven().equals(violation)) {
        return Optional.ofNullable(violated.clauses().get(operation));
      }
      if (operation.isOk() && result.violation().equals(Optional.of(violation))) {
        boolean isTransaction = operation.function().equals(OperationEffects.TRANSACTION);
        Value output =
            isTransaction ? conflictingSteps(operation, result.operations()) : operation.output();
        String effect =
            output.isNil() && !operation.input().isNil()
                ? "writes " + operation.input().brief()
                : (output.equals(operation.output()) ? "returns " : "includes ") + output.brief();
        // The evidence refers to operations by these names.
        if (result instanceof CheckResult.Leveled) {
          return Optional.of("is %s, and %s".formatted(Witness.label(operation.index()), effect));
        }
        if (isTransaction) {
          return Optional.of("is operation %d, and %s".formatted(operation.index(), effect));
        }
      }
    }
    return Optional.empty();
  }

  /// Returns the steps of a transaction on the keys on which it conflicts with the rest of a proof,
  /// or all its steps if there is no such key.
  private static Value conflictingSteps(Operation transaction, List<Operation> proof) {
    Set<Value> written =
        proof.stream()
            .flatMap(each -> OperationEffects.steps(each.input()))
            .filter(step -> !step.isRead())
            .map(OperationEffects.MicroOperation::object)
            .collect(Collectors.toSet());
    Set<Value> keys =
        proof.stream()
            .filter(other -> other.index() != transaction.index())
            .flatMap(other -> OperationEffects.steps(other.input()))
            .map(OperationEffects.MicroOperation::object)
            .filter(written::contains)
            .collect(Collectors.toSet());
    Value[] shared =
        OperationEffects.steps(transaction.output())
            .filter(step -> keys.contains(step.object()))
            .map(step -> Value.sequence(step.function(), step.object(), step.value()))
            .toArray(Value[]::new);
    return shared.length == 0 ? transaction.output() : Value.sequence(shared);
  }

  /// Returns the rule that the violation breaks.
  String rule() {
    return report.checkResults().stream()
        .filter(result -> result.violation().equals(Optional.of(violation)))
        .flatMap(result -> result.rule().stream())
        .findFirst()
        .map(Rule::statement)
        .orElseGet(() -> FactWording.rule(violation));
  }

  Fact.Stop stop(Moment crash) {
    String node = name(crash.node);
    long nanos = crash.nanos - originNanos();
    if (execution.has(Feature.UNORDERED) && !execution.has(Feature.PROCESS)) {
      return new Fact.Stop(
          node,
          crash,
          Fact.Stop.Cause.UNOBSERVED,
          List.of(),
          OptionalLong.empty(),
          Optional.empty());
    }
    // Other targets may have been down already.
    List<String> others =
        execution.moments().stream()
            .filter(
                other -> other.isCrash() && other.nanos == crash.nanos && other.node != crash.node)
            .map(other -> name(other.node))
            .filter(other -> faults.stopping(node, nanos).anyMatch(fault -> fault.targets(other)))
            .distinct()
            .toList();
    return new Fact.Stop(
        node,
        crash,
        crash.isPanic ? Fact.Stop.Cause.PANIC : faults.causeOfStop(node, nanos),
        others,
        crash.writes.stream().mapToLong(write -> crash.nanos - write.nanos).max(),
        fileOperation(node, nanos));
  }

  /// Returns when a node of the violation last stopped. A poll notices an exit only later.
  long lastStopNanos() {
    return execution.moments().reversed().stream()
        .filter(moment -> moment.isCrash() && violation.nodes().contains(name(moment.node)))
        .map(moment -> moment.nanos - originNanos())
        .findFirst()
        .orElse(violation.timeNanos());
  }

  /// Returns the file operation at which a trigger has crashed a node, if it has.
  Optional<String> fileOperation(String node, long nanos) {
    return events().all(Entry.CrashedAfter.class).stream()
        .filter(crash -> crash.nanos() == nanos && crash.entry().node().equals(node))
        .map(crash -> crash.entry().operation())
        .findFirst();
  }

  Optional<Fact.LastWrite> lastWrite() {
    return report.history().operations().stream()
        .filter(operation -> operation.isOk() && record.history().isWrite(operation))
        .map(Operation::returnTime)
        .filter(nanos -> nanos <= violation.timeNanos())
        .max(Long::compare)
        .map(Fact.LastWrite::new);
  }

  Fact.Results results(long fromNanos) {
    Map<Integer, String> errors = record.history().errors();
    Map<Fact.Results.Reply, Long> counts =
        report.history().operations().stream()
            .filter(operation ->
                operation.returnTime() >= fromNanos
                    && operation.returnTime() <= violation.timeNanos())
            .collect(
                Collectors.groupingBy(
                    operation ->
                        new Fact.Results.Reply(
                            operation.function(),
                            operation.isOk(),
                            ID.matcher(errors.getOrDefault(operation.index(), ""))
                                .replaceAll("...")),
                    LinkedHashMap::new,
                    Collectors.counting()));
    return new Fact.Results(
        fromNanos,
        counts.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .limit(MAX_RESULTS)
            .toList(),
        counts.values().stream()
            .sorted(Comparator.reverseOrder())
            .skip(MAX_RESULTS)
            .mapToLong(Long::longValue)
            .sum());
  }

  /// Returns the errors that nodes have logged since a time, the most frequent kind first.
  Stream<Fact.Logged> complaints(
      Predicate<String> nodes, long fromNanos, RunReport.Level minLevel) {
    Map<String, Fact.Logged> alike = new LinkedHashMap<>();
    for (RunReport.NodeReport node : report.nodes()) {
      withExceptions(node.log()).stream()
          .filter(line ->
              nodes.test(node.name())
                  && line.timeNanos() >= fromNanos
                  && line.timeNanos() <= violation.timeNanos())
          .filter(line -> line.level().compareTo(minLevel) <= 0)
          .forEach(line ->
              alike.merge(
                  line.text().replaceAll("[\\w-]*\\d[\\w-]*", ""),
                  new Fact.Logged(node.name(), line.text(), 1, Math.max(0, fromNanos)),
                  (earlier, last) ->
                      new Fact.Logged(
                          last.node(), last.line(), earlier.count() + 1, last.fromNanos())));
    }
    return alike.values().stream().sorted(Comparator.comparingInt(logged -> -logged.count()));
  }

  /// Joins a message with the exception and the innermost frame that Java's loggers print below it.
  private static List<RunReport.LogLine> withExceptions(List<RunReport.LogLine> log) {
    List<RunReport.LogLine> joined = new ArrayList<>(log);
    for (int i = 0; i + 2 < log.size(); i++) {
      RunReport.LogLine message = log.get(i);
      String exception = log.get(i + 1).text();
      String frame = log.get(i + 2).text().strip();
      if (log.get(i + 2).timeNanos() == message.timeNanos()
          && frame.startsWith("at ")
          && EXCEPTION.matcher(exception).lookingAt()) {
        joined.set(
            i,
            new RunReport.LogLine(
                message.timeNanos(),
                message.level(),
                "%s: %s %s".formatted(message.text(), exception, frame)));
      }
    }
    return joined;
  }

  /// Returns what a node has logged at the time of a moment.
  List<String> log(Moment moment) {
    return report.nodes().get(moment.node - 1).log().stream()
        .filter(line ->
            record.setup().has(Guarantee.EXACT_RECORD)
                && !moment.isCrash()
                && line.timeNanos() >= moment.nanos - originNanos()
                && line.timeNanos() <= moment.endNanos - originNanos())
        .map(RunReport.LogLine::text)
        .toList();
  }

  /// Returns what the losses of simulated servers depend on.
  Fact.Caveat fileSystem() {
    if (execution.losses.isEmpty()) {
      return Fact.Caveat.NOTHING_LOST;
    }
    return events().entries(Entry.Configured.class).stream()
            .anyMatch(system ->
                "posix".equals(system.settings().get(SimulatedSystem.FILE_SYSTEM_SETTING)))
        ? Fact.Caveat.POSIX_LOSSES
        : Fact.Caveat.EXT4_LOSSES;
  }
}
