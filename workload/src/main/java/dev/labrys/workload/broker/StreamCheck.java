package dev.labrys.workload.broker;

import dev.labrys.checker.result.Rule;
import dev.labrys.checker.run.review.Review;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Checks logs with consumers. All clients must see one sequence of messages, which contains those
/// that were acknowledged in the order in which they were published.
///
/// Offsets may have gaps, a message may be stored more than once, and a consumer may lag or start
/// again.
final class StreamCheck {

  private static final Rule OFFSET_CONFLICT =
      Rule.of(
              "offset conflict",
              "Each offset of a log has one message, and later messages have higher offsets.")
          .withHeadline("the log contradicted itself about the offset of a message");
  private static final Rule SKIPPED_MESSAGE =
      Rule.of("skipped message", "A reader gets all messages of a log, in order.")
          .withHeadline("a reader skipped a message");

  private final Review review;
  private final Messages messages;

  /// The first completed operation that revealed each offset of one log.
  private final NavigableMap<Long, Sighting> log = new TreeMap<>();

  private record Sighting(long offset, Value value, Operation operation) {}

  private StreamCheck(Review review, Messages messages) {
    this.review = review;
    this.messages = messages;
  }

  static void check(Review review) {
    Messages messages = new Messages(review, "publish");
    long deliveries = 0;
    for (List<Operation> operations : review.byKey()) {
      List<Operation> completed =
          operations.stream()
              .filter(Operation::isOk)
              .sorted(Comparator.comparingInt(Operation::returnPosition))
              .toList();
      new StreamCheck(review, messages).checkLog(completed);
      deliveries +=
          named("poll", completed).stream().mapToLong(poll -> sightings(poll).size()).sum();
    }
    messages.conclude(deliveries);
  }

  private void checkLog(List<Operation> completed) {
    completed.forEach(this::add);
    List<Operation> publishes = named("publish", completed);
    checkOrder(publishes);
    named("poll", completed).forEach(this::checkPoll);
    named("read", completed).forEach(read -> checkRead(read, publishes));
  }

  private static List<Operation> named(String function, List<Operation> operations) {
    return operations.stream().filter(operation -> operation.function().equals(function)).toList();
  }

  private static List<Sighting> sightings(Operation operation) {
    Value output = operation.output();
    if (operation.function().equals("publish")) {
      return List.of(new Sighting(output.asLong(), operation.input(), operation));
    }
    return (operation.function().equals("poll") ? output.field("messages") : output)
        .asList().stream()
            .map(message ->
                new Sighting(message.field("offset").asLong(), message.field("value"), operation))
            .toList();
  }

  /// Returns the offset after which the messages of an operation begin.
  private static long start(Operation operation) {
    Value after =
        operation.function().equals("poll") ? operation.output().field("after") : Value.nil();
    return after.isNil() ? Long.MIN_VALUE : after.asLong();
  }

  private void add(Operation operation) {
    long previous = start(operation);
    for (Sighting sighting : sightings(operation)) {
      messages.checkOrigin(operation, sighting.value());
      if (sighting.offset() <= previous) {
        review.report(
            OFFSET_CONFLICT,
            "%s returned offset %d after offset %d"
                .formatted(review.describe(operation), sighting.offset(), previous),
            operation,
            List.of());
      }
      previous = sighting.offset();
      Sighting first = log.putIfAbsent(sighting.offset(), sighting);
      if (first != null && !first.value().equals(sighting.value())) {
        review.report(
            OFFSET_CONFLICT,
            "offset %d has message %s according to %s, but %s according to %s"
                .formatted(
                    first.offset(),
                    first.value().brief(),
                    review.describe(first.operation()),
                    sighting.value().brief(),
                    review.describe(operation)),
            operation,
            List.of(first.operation()));
      }
    }
  }

  /// Checks that no message was put before one that had already been acknowledged.
  private void checkOrder(List<Operation> publishes) {
    NavigableMap<Integer, Operation> highestByReturn = new TreeMap<>();
    long highest = Long.MIN_VALUE;
    for (Operation publish : publishes) {
      long offset = publish.output().asLong();
      Map.Entry<Integer, Operation> earlier = highestByReturn.lowerEntry(publish.callPosition());
      if (earlier != null && offset < earlier.getValue().output().asLong()) {
        review.report(
            OFFSET_CONFLICT,
            "%s got offset %d, although it began after %s had got offset %s"
                .formatted(
                    review.describe(publish),
                    offset,
                    review.describe(earlier.getValue()),
                    earlier.getValue().output()),
            publish,
            List.of(earlier.getValue()));
      }
      if (offset > highest) {
        highest = offset;
        highestByReturn.put(publish.returnPosition(), publish);
      }
    }
  }

  private void checkPoll(Operation poll) {
    Set<Long> offsets = offsets(poll);
    long last = offsets.stream().reduce(start(poll), Math::max);
    log.subMap(start(poll), false, last, false).values().stream()
        .filter(known -> !offsets.contains(known.offset()))
        .findFirst()
        .ifPresent(known -> reportSkipped(poll, known));
  }

  private void checkRead(Operation read, List<Operation> publishes) {
    Set<Value> values = sightings(read).stream().map(Sighting::value).collect(Collectors.toSet());
    messages.checkComplete(read, values, publishes);
    Set<Value> lost =
        publishes.stream()
            .map(Operation::input)
            .filter(value -> !values.contains(value))
            .collect(Collectors.toSet());
    // A message that a client has seen must stay in its place, even if it was never acknowledged.
    Set<Long> offsets = offsets(read);
    log.values().stream()
        .filter(known -> known.operation().returnPosition() < read.callPosition())
        .filter(known -> !offsets.contains(known.offset()) && !lost.contains(known.value()))
        .findFirst()
        .ifPresent(known -> reportSkipped(read, known));
  }

  private static Set<Long> offsets(Operation operation) {
    return sightings(operation).stream().map(Sighting::offset).collect(Collectors.toSet());
  }

  private void reportSkipped(Operation operation, Sighting known) {
    review.report(
        SKIPPED_MESSAGE,
        "%s skipped offset %d, which has message %s according to %s"
            .formatted(
                review.describe(operation),
                known.offset(),
                known.value().brief(),
                review.describe(known.operation())),
        operation,
        List.of(known.operation()));
  }
}
