package dev.labrys.harness.explain.story;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Summary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a cluster that makes no progress does over and over.
///
/// @param steps one occurrence of each kind of moment that repeats, with all moments of that kind
/// @param gaps the links that lose all messages, and the nodes that send none
record StuckCycle(Map<Moment, List<Moment>> steps, List<Gap> gaps) {
  private static final int MAX_STEPS = 7;
  private static final int MAX_ROUTINE_STEPS = 2;

  /// Messages of a node that others do not get.
  record Gap(int from, Kind kind, List<Integer> to) {
    enum Kind {
      ALL_LOST,
      NONE_SENT,
      NO_REQUEST_SENT
    }
  }

  /// What makes moments alike, whatever their node, terms and indexes.
  private record Shape(
      Event.Role role,
      Event.Role nextRole,
      boolean isBehind,
      boolean isNewTerm,
      boolean changesLog,
      boolean takesSnapshot,
      List<Exchange> received,
      Set<Exchange> sent,
      boolean isBroadcast) {}

  private record Exchange(Summary.Kind kind, boolean isOk) {
    boolean isRoutine() {
      return kind == Summary.Kind.APPEND_REQUEST
          || kind == Summary.Kind.OTHER
          || (kind == Summary.Kind.APPEND_RESPONSE && isOk);
    }

    static Exchange of(@Nullable Message message) {
      return message == null
          ? new Exchange(Summary.Kind.OTHER, false)
          : new Exchange(message.summary.kind(), message.summary.isOk());
    }
  }

  /// Finds the cycle in the moments since `fromNanos`.
  static StuckCycle of(ReplayedExecution execution, long fromNanos, int nodes) {
    List<Moment> window =
        execution.moments().stream().filter(moment -> moment.nanos >= fromNanos).toList();
    // A node is behind if it still lacks what another node had when the window began.
    Set<Integer> seen = new HashSet<>();
    long progress =
        window.stream()
            .filter(moment -> seen.add(moment.node))
            .mapToLong(moment -> moment.before.log().lastIndex())
            .max()
            .orElse(0);
    Map<Shape, List<Moment>> groups = new LinkedHashMap<>();
    window.stream()
        .filter(moment ->
            moment.received != null
                || !moment.sent.isEmpty()
                || moment.changesRole()
                || moment.changesLog())
        .filter(moment ->
            moment.received != null
                || moment.sent.stream().allMatch(message -> message.request == null))
        .forEach(moment ->
            groups.computeIfAbsent(shape(moment, progress), _ -> new ArrayList<>()).add(moment));
    long start =
        window.stream()
            .filter(moment -> moment.input instanceof Input.Timer && !moment.sent.isEmpty())
            .mapToLong(moment -> moment.order)
            .findFirst()
            .orElse(0);
    AtomicInteger routine = new AtomicInteger();
    Map<Moment, List<Moment>> steps = new LinkedHashMap<>();
    groups.entrySet().stream()
        .filter(group -> group.getValue().size() > 1)
        .filter(
            group -> !isRoutine(group.getKey()) || routine.getAndIncrement() < MAX_ROUTINE_STEPS)
        .sorted(Comparator.comparing(group -> isRoutine(group.getKey())))
        .limit(MAX_STEPS)
        .map(Map.Entry::getValue)
        .forEach(alike ->
            steps.put(
                alike.stream()
                    .filter(moment -> moment.order >= start)
                    .findFirst()
                    .orElse(alike.getLast()),
                alike));
    return new StuckCycle(steps, gaps(window, nodes));
  }

  /// Returns whether the moments always handle the same request.
  static boolean isUnchanging(List<Moment> alike) {
    List<Summary> requests =
        alike.stream().flatMap(Moment::handled).map(message -> message.summary).distinct().toList();
    return requests.size() == 1 && requests.getFirst().isRequest();
  }

  private static Shape shape(Moment moment, long progress) {
    Set<Exchange> sent = new HashSet<>();
    moment.sent.forEach(message -> sent.add(Exchange.of(message)));
    return new Shape(
        moment.before.role(),
        moment.after.role(),
        moment.after.log().lastIndex() < progress,
        moment.before.term() != moment.after.term(),
        moment.changesLog(),
        moment.hasNewSnapshot(),
        moment.received == null
            ? List.of()
            : List.of(Exchange.of(moment.received), Exchange.of(moment.received.response)),
        sent,
        moment.sent.stream().map(message -> message.to).distinct().count() > 1);
  }

  /// Returns whether such moments are also the usual ones in a healthy cluster.
  private static boolean isRoutine(Shape shape) {
    return !shape.isBehind()
        && shape.role() == shape.nextRole()
        && !shape.isNewTerm()
        && Stream.concat(shape.received().stream(), shape.sent().stream())
            .allMatch(Exchange::isRoutine);
  }

  private static List<Gap> gaps(List<Moment> window, int nodes) {
    List<Gap> gaps = new ArrayList<>();
    for (int node = 1; node <= nodes; node++) {
      int from = node;
      List<Message> sent =
          window.stream()
              .filter(moment -> moment.node == from)
              .flatMap(moment -> moment.sent.stream())
              .toList();
      List<Integer> others =
          IntStream.rangeClosed(1, nodes).filter(to -> to != from).boxed().toList();
      List<Integer> unreachable =
          others.stream()
              .filter(
                  to -> sent.stream().anyMatch(message -> message.to == to && message.isDropped))
              .filter(to ->
                  sent.stream().noneMatch(message -> message.to == to && message.receiver != null))
              .toList();
      List<Integer> ignored =
          others.stream()
              .filter(to ->
                  sent.stream()
                      .noneMatch(message -> message.to == to && message.summary.isRequest()))
              .toList();
      if (!unreachable.isEmpty()) {
        gaps.add(new Gap(node, Gap.Kind.ALL_LOST, unreachable));
      }
      if (sent.isEmpty()) {
        gaps.add(new Gap(node, Gap.Kind.NONE_SENT, others));
      } else if (!ignored.isEmpty()
          && sent.stream().anyMatch(message -> message.summary.isRequest())) {
        gaps.add(new Gap(node, Gap.Kind.NO_REQUEST_SENT, ignored));
      }
    }
    return gaps;
  }
}
