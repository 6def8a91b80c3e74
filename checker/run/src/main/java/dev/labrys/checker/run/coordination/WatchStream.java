package dev.labrys.checker.run.coordination;

import dev.labrys.checker.result.Violation;
import dev.labrys.history.Interval;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Function;

/// Follows the responses of one watch up to its first violation.
final class WatchStream {
  private final NavigableMap<Long, Map<Version, Fact>> changes;
  private final Contradictions found;
  private final Value from;
  private final Value name;
  private final String title;
  private final Fact opened;
  private final Map<Version, Fact> delivered = new HashMap<>();

  /// The revision up to which the watch owes no more events.
  private long complete;

  /// The revision to which the watch must not go back, and the evidence for it.
  private long position;

  private Fact positioned;

  private boolean isViolated;

  /// The time from the last response to the last successful poll.
  private Interval silence;

  /// A property that the responses of a watch must satisfy.
  private enum WatchGuarantee {
    ORDERED,
    UNIQUE,
    RELIABLE,
    ATOMIC,
    RESUMABLE,
    BOOKMARKABLE,
    FILTERED
  }

  /// @param changes the changes in each revision, with their evidence
  WatchStream(
      Operation open, NavigableMap<Long, Map<Version, Fact>> changes, Contradictions found) {
    this.changes = changes;
    this.found = found;
    from = open.input().field("from");
    name = open.input().field("name");
    title = "watch " + open.input().field("id");
    complete = from.isNil() ? open.output().asLong() : from.asLong() - 1;
    // A watch from the present may have started before the revision in its reply.
    position = from.isNil() ? 0 : complete;
    opened =
        new Fact(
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
      Fact fact = new Fact(poll, "delivered " + event + " to " + title);
      Fact first = delivered.putIfAbsent(event, fact);
      if (first != null) {
        report(
            Violation.Kind.UNORDERED_EVENT,
            WatchGuarantee.UNIQUE,
            fact,
            new Fact(first.operation(), "had already delivered " + event));
      } else if (event.revision() <= previous || event.revision() < position) {
        report(Violation.Kind.UNORDERED_EVENT, WatchGuarantee.ORDERED, fact, positioned);
      } else if (!matches(event)) {
        report(Violation.Kind.INCORRECT_EVENT, WatchGuarantee.FILTERED, fact, opened);
      }
      position = event.revision();
      positioned = fact;
    }
    complete = Math.min(complete, events.getFirst().revision() - 1);
    advance(
        poll,
        "delivered revision",
        missed -> {
          if (events.stream().anyMatch(event -> event.revision() == missed.revision())) {
            return WatchGuarantee.ATOMIC;
          }
          boolean isAtStart =
              delivered.size() == events.size() && missed.revision() < events.getFirst().revision();
          return isAtStart ? WatchGuarantee.RESUMABLE : WatchGuarantee.RELIABLE;
        });
  }

  private void onProgress(Operation poll, long revision) {
    Fact fact = new Fact(poll, "reported progress up to revision " + revision + " to " + title);
    if (revision < position) {
      report(Violation.Kind.UNORDERED_EVENT, WatchGuarantee.BOOKMARKABLE, fact, positioned);
    }
    position = revision;
    positioned = fact;
    advance(poll, "reported progress up to revision", _ -> WatchGuarantee.BOOKMARKABLE);
  }

  private void onCompacted(Operation poll, long oldest) {
    if (!from.isNil() && oldest <= from.asLong()) {
      report(
          Violation.Kind.MISSED_EVENT,
          WatchGuarantee.RESUMABLE,
          new Fact(poll, "ended %s for lack of the revisions before %d".formatted(title, oldest)),
          opened);
    }
  }

  /// Checks that all changes up to the current position have been delivered.
  private void advance(Operation poll, String how, Function<Version, WatchGuarantee> guarantee) {
    if (position <= complete) {
      return;
    }
    for (Map<Version, Fact> revision : changes.subMap(complete, false, position, true).values()) {
      revision.forEach((change, evidence) -> {
        if (matches(change) && !delivered.containsKey(change)) {
          report(
              Violation.Kind.MISSED_EVENT,
              guarantee.apply(change),
              new Fact(poll, "%s %d to %s without %s".formatted(how, position, title, change)),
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

  private void report(
      Violation.Kind kind, WatchGuarantee guarantee, Fact culprit, Fact... premises) {
    if (!isViolated) {
      isViolated = true;
      found.add(kind, guarantee.name().toLowerCase(Locale.ROOT) + " watch", culprit, premises);
    }
  }
}
