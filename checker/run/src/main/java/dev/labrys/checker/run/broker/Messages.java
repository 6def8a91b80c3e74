package dev.labrys.checker.run.broker;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.history.record.RunHistory;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The messages that clients sent to the logs or queues of one model, and the checks that both have
/// in common. Each message has a unique value.
final class Messages {
  private final RunHistory history;
  private final String model;
  private final Map<Message, Operation> sends = new HashMap<>();
  private final Map<Violation.Kind, CheckResult> violations = new EnumMap<>(Violation.Kind.class);
  private final List<Loss> losses = new ArrayList<>();
  private long reads;

  private record Message(Value key, Value value) {}

  /// A read that lacks messages.
  ///
  /// @param lost the operations that sent them
  private record Loss(Operation read, List<Operation> lost) {}

  /// @param function the function that sends a message
  Messages(RunHistory history, String model, String function) {
    this.history = history;
    this.model = model;
    for (Operation operation : history.of(model).operations()) {
      if (operation.function().equals(function)) {
        sends.put(new Message(operation.key(), operation.input()), operation);
      }
    }
  }

  /// Returns the operations on each key, in the order of their invocations.
  Collection<List<Operation>> byKey() {
    return history.of(model).operations().stream()
        .collect(Collectors.groupingBy(Operation::key, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /// Checks that a client had sent a message that `delivery` returned.
  void checkOrigin(Operation delivery, Value value) {
    Operation send = sends.get(new Message(delivery.key(), value));
    if (send == null || send.callPosition() > delivery.returnPosition()) {
      report(
          Violation.Kind.INCONSISTENT_HISTORY,
          "%s returned %s, which no client had sent".formatted(describe(delivery), value.brief()),
          List.of(delivery));
    } else if (!send.mayHaveHappened()) {
      report(
          Violation.Kind.ABORTED_READ,
          "%s returned %s, although %s failed".formatted(describe(delivery), value, describe(send)),
          List.of(delivery, send));
    }
  }

  /// Checks that `read` returned the message of each of the `required` sends that preceded it.
  void checkComplete(Operation read, Set<Value> values, List<Operation> required) {
    reads++;
    List<Operation> lost =
        required.stream()
            .filter(send ->
                send.returnPosition() < read.callPosition() && !values.contains(send.input()))
            .toList();
    if (!lost.isEmpty()) {
      losses.add(new Loss(read, lost));
    }
  }

  /// Records a violation, unless there already is one of its kind.
  ///
  /// @param operations the operations that prove the violation, starting with the operation whose
  ///   result is wrong
  void report(Violation.Kind kind, String evidence, List<Operation> operations) {
    violations.computeIfAbsent(
        kind,
        _ -> {
          long nanos = operations.stream().mapToLong(Operation::returnTime).max().orElseThrow();
          return new CheckResult.Violated(
              model, violation(kind, operations.getFirst(), nanos, evidence), operations);
        });
  }

  private Violation violation(Violation.Kind kind, Operation culprit, long nanos, String evidence) {
    return new Violation(
        model,
        kind,
        node(culprit).stream().toList(),
        nanos,
        "key %s: %s".formatted(culprit.key(), evidence));
  }

  /// Returns a phrase such as `the poll through n2 at 3.25 s`.
  String describe(Operation operation) {
    return "the %s%s at %s"
        .formatted(
            operation.function(),
            node(operation).map(" through "::concat).orElse(""),
            Timed.seconds(operation.returnTime()));
  }

  private Optional<String> node(Operation operation) {
    return Optional.of(history.contactedNode(operation.index())).filter(node -> !node.isEmpty());
  }

  /// Returns the first violation of each kind. If there is none, the result is valid, or vacuous if
  /// no messages were delivered or read back.
  ///
  /// @param deliveries the number of messages that consumers received
  List<CheckResult> results(long deliveries) {
    long acknowledged = sends.values().stream().filter(Operation::isOk).count();
    if (!losses.isEmpty()) {
      violations.put(Violation.Kind.LOST_WRITE, lostWrites(acknowledged));
    }
    if (!violations.isEmpty()) {
      return List.copyOf(violations.values());
    }
    if (reads == 0 || deliveries == 0) {
      String reason =
          reads == 0 ? "the messages were not read back" : "no consumer received a message";
      return List.of(new CheckResult.StatusOnly(model, Status.VACUOUS, reason, reason));
    }
    return List.of(
        new CheckResult.StatusOnly(
            model,
            Status.VALID,
            "no read lacks any of %s; consumers received %,d, counting repeats"
                .formatted(CheckResult.count(acknowledged, "acknowledged message"), deliveries)));
  }

  private CheckResult lostWrites(long acknowledged) {
    Operation read = losses.getFirst().read();
    Operation example = losses.getFirst().lost().getFirst();
    List<Operation> lost =
        losses.stream().flatMap(loss -> loss.lost().stream()).distinct().toList();
    String nodes =
        losses.stream()
            .flatMap(loss -> node(loss.read()).stream())
            .distinct()
            .sorted()
            .collect(Collectors.joining(" or "));
    String evidence =
        "%s lacks message %s of %s; in all, %,d of %s %s missing%s"
            .formatted(
                describe(read),
                example.input(),
                describe(example),
                lost.size(),
                CheckResult.count(acknowledged, "acknowledged message"),
                lost.size() == 1 ? "is" : "are",
                nodes.isEmpty() ? "" : " from reads through " + nodes);
    return new CheckResult.Violated(
        model,
        violation(Violation.Kind.LOST_WRITE, read, read.returnTime(), evidence),
        Stream.concat(Stream.of(example, read), lost.stream().skip(1)).toList());
  }
}
