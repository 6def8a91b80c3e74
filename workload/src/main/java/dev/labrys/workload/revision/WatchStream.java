package dev.labrys.workload.revision;

import dev.labrys.checker.result.Rule;
import dev.labrys.checker.run.review.Clue;
import dev.labrys.checker.run.review.Review;
import dev.labrys.history.Interval;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Function;

/// Follows the responses of one watch up to its first violation.
final class WatchStream {
  private static final Rule ORDERED =
      Rule.of("unordered event", "Watches are ordered: events move only forward from the start.")
          .withHeadline("a watch delivered an event out of order");
  private static final Rule UNIQUE =
      Rule.of("unordered event", "Watches are unique: each change is delivered once.")
          .withHeadline("a watch delivered an event twice");
  private static final Rule RELIABLE =
      Rule.of("missed event", "Watches are reliable: no change between two events is left out.")
          .withHeadline("a watch skipped an event");
  private static final Rule ATOMIC =
      Rule.of("missed event", "Watches are atomic: the changes of one revision arrive together.")
          .withHeadline("a watch delivered only part of a transaction");
  private static final Rule RESUMABLE =
      Rule.of(
              "missed event",
              "Watches are resumable: they begin at any revision that has not been compacted.")
          .withHeadline("a watch missed its first events");
  private static final Rule BOOKMARKABLE =
      Rule.of(
              "missed event",
              "Watches are bookmarkable: progress follows all events up to its revision.")
          .withHeadline("a watch reported progress past an event that it had not delivered");
  private static final Rule PROGRESSING =
      Rule.of("unordered event", "Watches are bookmarkable: progress never goes back.")
          .withHeadline("the progress of a watch went back");
  private static final Rule FILTERED =
      Rule.of(
              "incorrect event",
              "Watches are filtered: they deliver only the changes of their keys.")
          .withHeadline("a watch delivered an event of another key");

  private final NavigableMap<Long, Map<Version, Clue>> changes;
  private final Review review;
  private final Value from;
  private final Value name;
  private final String title;
  private final Clue opened;
  private final Map<Version, Clue> delivered = new HashMap<>();

  /// The revision up to which the watch owes no more events.
  private long complete;

  /// The revision to which the watch must not go back, and the evidence for it.
  private long position;

  private Clue positioned;

  private boolean isViolated;

  /// The time from the last response to the last successful poll.
  private Interval silence;

  /// @param changes the changes in each revision, with their evidence
  WatchStream(Operation open, NavigableMap<Long, Map<Version, Clue>> changes, Review review) {
    this.changes = changes;
    this.review = review;
    from = open.input().field("from");
    name = open.input().field("name");
    title = "watch " + open.input().field("id");
    complete = from.isNil() ? open.output().asLong() : from.asLong() - 1;
    // A watch from the present may have started before the revision in its reply.
    position = from.isNil() ? 0 : complete;
    opened =
        new Clue(
            open,
            "started %s on %s from revision %d"
                .formatted(
                    title, name.isNil() ? "all keys" : "key " + name.asText(), complete + 1));
    positioned = opened;
    silence = new Interval(open.returnTime(), open.returnTime());
  }

  static List<Value> events(Value response) {
    return response.field("events").isNil() ? List.of() : response.field("events").asList();
  }

  /// Checks the polls of this watch until one is unsuccessful, whose responses may have been lost.
  void check(List<Operation> polls) {
    for (Operation poll : polls.stream().takeWhile(Operation::isOk).toList()) {
      silence =
          new Interval(
              poll.output().asList().isEmpty() ? silence.fromNanos() : poll.returnTime(),
              poll.returnTime());
      for (Value response : poll.output().asList()) {
        if (!events(response).isEmpty()) {
          onEvents(poll, events(response).stream().map(Version::parse).toList());
        } else if (!response.field("progress").isNil()) {
          onProgress(poll, response.field("progress").asLong());
        } else if (!response.field("compacted").isNil()) {
          onCompacted(poll, response.field("compacted").asLong());
        }
      }
    }
  }

  /// Returns the time at the end of the checked polls in which the watch owed an event, but sent no
  /// response.
  Optional<Interval> overdue() {
    return changes.tailMap(complete, false).values().stream()
        .flatMap(revision -> revision.entrySet().stream())
        .filter(change -> matches(change.getKey()))
        .findFirst()
        .map(change -> Math.max(change.getValue().nanos(), silence.fromNanos()))
        .filter(fromNanos -> fromNanos < silence.toNanos())
        .map(fromNanos -> new Interval(fromNanos, silence.toNanos()));
  }

  String title() {
    return title;
  }

  private void onEvents(Operation poll, List<Version> events) {
    long previous = position;
    for (Version event : events) {
      Clue clue = new Clue(poll, "delivered " + event + " to " + title);
      Clue first = delivered.putIfAbsent(event, clue);
      if (first != null) {
        report(UNIQUE, clue, new Clue(first.operation(), "had already delivered " + event));
      } else if (event.revision() <= previous || event.revision() < position) {
        report(ORDERED, clue, positioned);
      } else if (!matches(event)) {
        report(FILTERED, clue, opened);
      }
      position = event.revision();
      positioned = clue;
    }
    complete = Math.min(complete, events.getFirst().revision() - 1);
    advance(
        poll,
        "delivered revision",
        missed -> {
          if (events.stream().anyMatch(event -> event.revision() == missed.revision())) {
            return ATOMIC;
          }
          boolean isAtStart =
              delivered.size() == events.size() && missed.revision() < events.getFirst().revision();
          return isAtStart ? RESUMABLE : RELIABLE;
        });
  }

  private void onProgress(Operation poll, long revision) {
    Clue clue = new Clue(poll, "reported progress up to revision " + revision + " to " + title);
    if (revision < position) {
      report(PROGRESSING, clue, positioned);
    }
    position = revision;
    positioned = clue;
    advance(poll, "reported progress up to revision", _ -> BOOKMARKABLE);
  }

  private void onCompacted(Operation poll, long oldest) {
    if (!from.isNil() && oldest <= from.asLong()) {
      report(
          RESUMABLE,
          new Clue(poll, "ended %s for lack of the revisions before %d".formatted(title, oldest)),
          opened);
    }
  }

  /// Checks that all changes up to the current position have been delivered.
  private void advance(Operation poll, String how, Function<Version, Rule> guarantee) {
    if (position <= complete) {
      return;
    }
    for (Map<Version, Clue> revision : changes.subMap(complete, false, position, true).values()) {
      revision.forEach((change, evidence) -> {
        if (matches(change) && !delivered.containsKey(change)) {
          report(
              guarantee.apply(change),
              new Clue(poll, "%s %d to %s without %s".formatted(how, position, title, change)),
              opened,
              evidence);
        }
      });
    }
    complete = position;
  }

  private boolean matches(Version change) {
    return name.isNil() || name.asText().equals(change.name());
  }

  private void report(Rule rule, Clue culprit, Clue... premises) {
    if (!isViolated) {
      isViolated = true;
      review.report(rule, culprit, premises);
    }
  }
}
