package dev.labrys.workload.broker;

import dev.labrys.checker.result.Rule;
import dev.labrys.checker.run.review.Review;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The messages that clients sent to the logs or queues of one model, and the checks that both have
/// in common. Each message has a unique value.
final class Messages {
  private final Review review;
  private final Map<Message, Operation> sends = new HashMap<>();
  private final List<Loss> losses = new ArrayList<>();
  private long reads;

  private record Message(Value key, Value value) {}

  /// A read that lacks messages.
  ///
  /// @param lost the operations that sent them
  private record Loss(Operation read, List<Operation> lost) {}

  /// @param function the function that sends a message
  Messages(Review review, String function) {
    this.review = review;
    review.calls(function).forEach(send -> sends.put(new Message(send.key(), send.input()), send));
  }

  /// Checks that a client had sent a message that `delivery` returned.
  void checkOrigin(Operation delivery, Value value) {
    Operation send = sends.get(new Message(delivery.key(), value));
    if (send == null || send.callPosition() > delivery.returnPosition()) {
      review.report(
          Rule.INCONSISTENT_HISTORY,
          "%s returned %s, which no client had sent"
              .formatted(review.describe(delivery), value.brief()),
          delivery,
          List.of());
    } else if (!send.mayHaveHappened()) {
      review.report(
          Rule.ABORTED_READ,
          "%s returned %s, although %s failed"
              .formatted(review.describe(delivery), value, review.describe(send)),
          delivery,
          List.of(send));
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

  /// Reports the lost messages. A run in which no message was delivered or read back has tested too
  /// little.
  ///
  /// @param deliveries the number of messages that consumers received
  void conclude(long deliveries) {
    long acknowledged = sends.values().stream().filter(Operation::isOk).count();
    if (!losses.isEmpty()) {
      reportLosses(acknowledged);
    }
    if (reads == 0 || deliveries == 0) {
      review.untested(
          reads == 0 ? "the messages were not read back" : "no consumer received a message");
    }
    review.summarize(
        "no read lacks any of %,d acknowledged messages; consumers received %,d, counting repeats"
            .formatted(acknowledged, deliveries));
  }

  private void reportLosses(long acknowledged) {
    losses.sort(Comparator.comparingLong(loss -> loss.read().returnTime()));
    Operation example = losses.getFirst().lost().getFirst();
    long count = losses.stream().flatMap(loss -> loss.lost().stream()).distinct().count();
    String nodes =
        losses.stream()
            .flatMap(loss -> review.node(loss.read()).stream())
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    String evidence =
        "%s lacks message %s of %s; in all, %,d of %,d acknowledged messages %s missing%s"
            .formatted(
                review.describe(losses.getFirst().read()),
                example.input(),
                review.describe(example),
                count,
                acknowledged,
                count == 1 ? "is" : "are",
                nodes.isEmpty() ? "" : " from at least one read (through %s)".formatted(nodes));
    for (Loss loss : losses) {
      loss.lost()
          .forEach(send -> review.report(Rule.LOST_WRITE, evidence, loss.read(), List.of(send)));
    }
  }
}
