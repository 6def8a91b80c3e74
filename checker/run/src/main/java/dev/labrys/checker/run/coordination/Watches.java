package dev.labrys.checker.run.coordination;

import dev.labrys.checker.Status;
import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.result.Violation;
import dev.labrys.checker.run.liveness.Health;
import dev.labrys.history.History;
import dev.labrys.history.Interval;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.history.record.RunEvents;
import dev.labrys.history.record.RunRecord;
import dev.labrys.history.record.Timed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Checks that watches deliver exactly the changes of the store. They may lag without bound, so one
/// that falls silent violates nothing, but leaves the run without a verdict.
public final class Watches {
  public static final String MODEL = "watch";

  private final History history;
  private final Contradictions found;
  private final ChangeLog log;

  /// The changes in each revision, with their evidence.
  private final NavigableMap<Long, Map<Version, Fact>> changes = new TreeMap<>();

  /// The oldest revision that was read from each position of the history on.
  private final NavigableMap<Integer, Long> oldestRead =
      new TreeMap<>(Map.of(Operation.NEVER, Long.MAX_VALUE));

  private long events;

  private Watches(History history, Contradictions found, ChangeLog log) {
    this.history = history;
    this.found = found;
    this.log = log;
    long oldest = Long.MAX_VALUE;
    for (Operation read : Revisions.calls(history, "read").toList().reversed()) {
      if (read.isOk() && !read.input().isNil()) {
        oldest = Math.min(oldest, read.input().asLong());
        oldestRead.put(read.callPosition(), oldest);
      }
    }
  }

  public static List<CheckResult> check(RunRecord record) {
    Contradictions found = new Contradictions(MODEL, record);
    Watches watches =
        new Watches(
            record.history().of(MODEL), found, new Revisions(MODEL, record, found).verify());
    // Each step relies on the changes that the previous one has established.
    if (found.isEmpty()) {
      watches.checkContents();
    }
    if (found.isEmptyExceptFor(Violation.Kind.INCOMPLETE_EVENT)) {
      for (WatchStream stream : watches.checkStreams()) {
        Optional<Interval> silence =
            stream.overdue().filter(interval -> isUnexplained(interval, record.events()));
        if (silence.isPresent()) {
          return found.orElse(
              Status.VACUOUS,
              "%s owed events, but was silent from %s to %s"
                  .formatted(
                      stream.title(),
                      Timed.seconds(silence.get().fromNanos()),
                      Timed.seconds(silence.get().toNanos())));
        }
      }
    }
    return watches.events == 0
        ? found.orElse(Status.VACUOUS, "no watch delivered an event; every second client watches")
        : found.orElse(
            Status.VALID,
            "watches delivered %s in order and without gaps"
                .formatted(CheckResult.count(watches.events, "event")));
  }

  /// Returns whether a silence has lasted for a recovery bound without faults.
  private static boolean isUnexplained(Interval silence, RunEvents events) {
    return new Health(events)
        .hadBound(
            silence.fromNanos(),
            silence.toNanos(),
            window -> window.isWhole() && window.hasClients());
  }

  private void checkContents() {
    Map<Version, Fact> deletions = new LinkedHashMap<>();
    for (Operation poll : Revisions.calls(history, "poll").filter(Operation::isOk).toList()) {
      for (Value response : poll.output().asList()) {
        for (Value event : WatchStream.events(response)) {
          Version version = Version.parse(event);
          Fact fact = new Fact(poll, "delivered " + version);
          events++;
          observe(version, version.revision(), fact);
          observePrevious(poll, version, event.field("previous"));
          if (!version.exists()) {
            deletions.putIfAbsent(version, fact);
          }
        }
      }
    }
    deletions.forEach((version, fact) -> {
      if (!log.mayBeDeleted(version.name(), version.revision())) {
        found.add(
            Violation.Kind.INCORRECT_EVENT,
            new Fact(fact.operation(), fact.clause() + ", which no client made"));
      }
    });
    log.verify();
    log.certainChanges().forEach(change -> expect(change.version(), change.fact()));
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
          new Fact(
              poll, "reported " + version + " as the state before revision " + event.revision()));
    } else if (Objects.requireNonNull(oldestRead.higherEntry(poll.returnPosition())).getValue()
        <= before) {
      log.observe(
          new ChangeLog.Observation(
              Version.absent(event.name()),
              before,
              new Fact(poll, "delivered " + event + " without a previous state"),
              Violation.Kind.INCOMPLETE_EVENT));
    }
  }

  private void observe(Version version, long revision, Fact fact) {
    log.observe(new ChangeLog.Observation(version, revision, fact, Violation.Kind.INCORRECT_EVENT));
  }

  private void expect(Version change, Fact fact) {
    changes
        .computeIfAbsent(change.revision(), _ -> new LinkedHashMap<>())
        .putIfAbsent(change, fact);
  }

  private List<WatchStream> checkStreams() {
    Map<Value, List<Operation>> polls =
        Revisions.calls(history, "poll")
            .collect(Collectors.groupingBy(poll -> poll.input().field("id")));
    List<WatchStream> streams = new ArrayList<>();
    for (Operation open : Revisions.calls(history, "open").filter(Operation::isOk).toList()) {
      WatchStream stream = new WatchStream(open, changes, found);
      stream.check(polls.getOrDefault(open.input().field("id"), List.of()));
      streams.add(stream);
    }
    return streams;
  }
}
