package dev.labrys.workload.broker;

import dev.labrys.checker.run.review.Review;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Checks queues with redelivery. A message must stay in its queue until a consumer that has
/// received it sends an `ack`. It may be delivered in any order and any number of times, even
/// afterward.
///
/// Because `receive` and `ack` are separate operations, an unknown outcome excuses the absence of
/// only those messages that its client held.
final class WorkQueueCheck {

  private final Messages messages;
  private long deliveries;

  private WorkQueueCheck(Messages messages) {
    this.messages = messages;
  }

  static void check(Review review) {
    Messages messages = new Messages(review, "enqueue");
    WorkQueueCheck check = new WorkQueueCheck(messages);
    review.byKey().forEach(check::checkQueue);
    messages.conclude(check.deliveries);
  }

  private void checkQueue(List<Operation> operations) {
    Set<Value> consumed = consume(operations);
    List<Operation> remaining =
        operations.stream()
            .filter(operation -> operation.function().equals("enqueue") && operation.isOk())
            .filter(enqueue -> !consumed.contains(enqueue.input()))
            .toList();
    for (Operation operation : operations) {
      if (operation.function().equals("read") && operation.isOk()) {
        List<Value> values = operation.output().asList();
        values.forEach(value -> messages.checkOrigin(operation, value));
        messages.checkComplete(operation, Set.copyOf(values), remaining);
      }
    }
  }

  /// Checks the deliveries, and returns the messages that an `ack` may have removed.
  private Set<Value> consume(List<Operation> operations) {
    Set<Value> consumed = new HashSet<>();
    Map<Integer, Set<Value>> heldByProcess = new HashMap<>();
    for (Operation operation : operations) {
      Set<Value> held = heldByProcess.computeIfAbsent(operation.process(), _ -> new HashSet<>());
      String function = operation.function();
      if (function.equals("receive") && !operation.output().isNil()) {
        deliveries++;
        messages.checkOrigin(operation, operation.output());
        held.add(operation.output());
      } else if (function.equals("requeue") && operation.isOk()) {
        held.clear();
      } else if (function.equals("ack") && operation.mayHaveHappened()) {
        if (operation.isOk()) {
          // The others went back to the queue when a connection broke.
          held.retainAll(operation.output().asList());
        }
        consumed.addAll(held);
        held.clear();
      }
    }
    return consumed;
  }
}
