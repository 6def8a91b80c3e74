package dev.labrys.workload.revision;

import dev.labrys.checker.result.Rule;
import dev.labrys.checker.run.review.Clue;
import dev.labrys.checker.run.review.Review;
import dev.labrys.history.Interval;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Checks that watches deliver exactly the changes of the store. They may lag without bound, so one
/// that falls silent violates nothing, but leaves the run without a verdict.
final class WatchCheck {

  private static final Rule INCORRECT_EVENT =
      Rule.of("incorrect event", "Each event of a watch describes a committed change of its keys.")
          .withHeadline("a watch delivered an incorrect event");
  private static final Rule INCOMPLETE_EVENT =
      Rule.of(
              "incomplete event",
              "An event includes the previous state of its key, unless that has been compacted.")
          .withHeadline("an event lacks the previous state of its key");

  private final Review review;
  private final ChangeLog log;
  private final List<Interval> healthyPeriods;

  /// The changes in each revision, with their evidence.
  private final NavigableMap<Long, Map<Version, Clue>> changes = new TreeMap<>();

  /// The oldest revision that was read from each position of the history on.
  private final NavigableMap<Integer, Long> oldestRead =
      new TreeMap<>(Map.of(Operation.NEVER, Long.MAX_VALUE));

  private long events;

  private WatchCheck(Review review, ChangeLog log) {
    this.review = review;
    this.log = log;
    this.healthyPeriods = review.healthyPeriods();
    long oldest = Long.MAX_VALUE;
    for (Operation read : review.calls("read").reversed()) {
      if (read.isOk() && !read.input().isNil()) {
        oldest = Math.min(oldest, read.input().asLong());
        oldestRead.put(read.callPosition(), oldest);
      }
    }
  }

  static void check(Review review) {
    WatchCheck watches = new WatchCheck(review, new RevisionCheck(review).verify());
    // Each step relies on the changes that the previous one has established.
    if (review.brokenRules().isEmpty()) {
      watches.checkContents();
    }
    if (Set.of(INCOMPLETE_EVENT).containsAll(review.brokenRules())) {
      watches.checkStreams().forEach(watches::checkSilence);
    }
    if (watches.events == 0) {
      review.untested("no watch delivered an event; every second client watches");
    }
    review.summarize(
        "watches delivered %,d events in order and without gaps".formatted(watches.events));
  }

  /// Notes a watch that has owed events for a recovery bound without faults.
  private void checkSilence(WatchStream stream) {
    stream
        .overdue()
        .filter(silence ->
            healthyPeriods.stream()
                .anyMatch(period ->
                    review.lastsForBound(
                        Math.max(period.fromNanos(), silence.fromNanos()),
                        Math.min(period.toNanos(), silence.toNanos()))))
        .ifPresent(silence ->
            review.untested(
                "%s owed events, but was silent from %s to %s"
                    .formatted(
                        stream.title(),
                        Review.time(silence.fromNanos()),
                        Review.time(silence.toNanos()))));
  }

  private void checkContents() {
    Map<Version, Clue> deletions = new LinkedHashMap<>();
    for (Operation poll : review.successes("poll")) {
      for (Value response : poll.output().asList()) {
        for (Value event : WatchStream.events(response)) {
          Version version = Version.parse(event);
          Clue clue = new Clue(poll, "delivered " + version);
          events++;
          observe(version, version.revision(), clue);
          observePrevious(poll, version, event.field("previous"));
          if (!version.exists()) {
            deletions.putIfAbsent(version, clue);
          }
        }
      }
    }
    deletions.forEach((version, clue) -> {
      if (!log.mayBeDeleted(version.name(), version.revision())) {
        review.report(
            INCORRECT_EVENT, new Clue(clue.operation(), clue.clause() + ", which no client made"));
      }
    });
    log.verify();
    log.certainChanges().forEach(change -> expect(change.version(), change.clue()));
    deletions.forEach(this::expect);
  }

  /// An event may omit a previous state that has been compacted. The store can compact by itself,
  /// so only a later read proves that it had not.
  private void observePrevious(Operation poll, Version event, Value previous) {
    long before = event.revision() - 1;
    if (!previous.isNil()) {
      Version version = Version.parse(previous);
      observe(
          version,
          before,
          new Clue(
              poll, "reported " + version + " as the state before revision " + event.revision()));
    } else if (Objects.requireNonNull(oldestRead.higherEntry(poll.returnPosition())).getValue()
        <= before) {
      log.observe(
          new ChangeLog.Observation(
              Version.absent(event.name()),
              before,
              new Clue(poll, "delivered " + event + " without a previous state"),
              INCOMPLETE_EVENT));
    }
  }

  private void observe(Version version, long revision, Clue clue) {
    log.observe(new ChangeLog.Observation(version, revision, clue, INCORRECT_EVENT));
  }

  private void expect(Version change, Clue clue) {
    changes
        .computeIfAbsent(change.revision(), _ -> new LinkedHashMap<>())
        .putIfAbsent(change, clue);
  }

  private List<WatchStream> checkStreams() {
    Map<Value, List<Operation>> polls =
        review.calls("poll").stream()
            .collect(Collectors.groupingBy(poll -> poll.input().field("id")));
    List<WatchStream> streams = new ArrayList<>();
    for (Operation open : review.successes("open")) {
      WatchStream stream = new WatchStream(open, changes, review);
      stream.check(polls.getOrDefault(open.input().field("id"), List.of()));
      streams.add(stream);
    }
    return streams;
  }
}
