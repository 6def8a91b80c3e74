package dev.labrys.harness.engine;

import dev.labrys.checker.Checker;
import dev.labrys.checker.Checkers;
import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.run.review.LinearizableModelCheck;
import dev.labrys.history.Event;
import dev.labrys.history.HistoryBuilder;
import dev.labrys.history.Value;
import dev.labrys.history.record.RunHistory;
import dev.labrys.workload.Workload;
import dev.labrys.workload.WorkloadPlan;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;

/// Keeps the histories of the keys that were used last, and periodically checks those that changed.
///
/// Workloads retire their keys, so each history is short enough to be checked from its start.
/// Pending operations count as unknown, so no later event can explain a violation.
final class RecentKeyChecker {
  /// The time between checks, on the history's clock.
  static final long INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

  private static final SearchBudget BUDGET = new SearchBudget(Duration.ofMinutes(1), 8 << 20, 1);

  private record Key(String model, Value name) {}

  private static final class Journal {
    final HistoryBuilder history = new HistoryBuilder();
    int events;
  }

  private final Map<String, Checker> checkers = new HashMap<>();
  private final String defaultModel;
  private final int maxEvents;
  private final Map<Integer, Key> pendingByProcess = new HashMap<>();
  private final SequencedSet<Key> changed = new LinkedHashSet<>();

  /// The least recently used key comes first.
  private final SequencedMap<Key, Journal> journals = new LinkedHashMap<>();

  /// The keys whose history was discarded. Their later operations can't be checked without it.
  private final Set<Key> dropped = new HashSet<>();

  private int events;
  private long nextCheckNanos;

  /// @param maxEvents the number of events to keep, for all keys together
  RecentKeyChecker(WorkloadPlan workload, int maxEvents) {
    this.maxEvents = maxEvents;
    defaultModel = workload.models().getFirst();
    for (Workload part : workload.parts()) {
      // A user's model may hang, and nothing could then end a simulated run.
      if (workload.checkOf(part) instanceof LinearizableModelCheck check && check.isBuiltIn()) {
        checkers.put(part.model(), Checkers.named(check.checker(), check.model(), BUDGET));
      }
    }
  }

  /// Adds the next event. Returns the description of a violation, if a check is due and finds one.
  Optional<String> add(Event event) {
    if (event instanceof Event.Invoked invoked) {
      Key key = new Key(modelOf(invoked), invoked.key());
      pendingByProcess.put(invoked.process(), key);
      append(key, event);
    } else if (event instanceof Event.Completed completed) {
      Key key = Objects.requireNonNull(pendingByProcess.remove(completed.process()));
      changed.add(key);
      append(key, event);
    }
    if (event.time() < nextCheckNanos) {
      return Optional.empty();
    }
    nextCheckNanos = event.time() + INTERVAL_NANOS;
    return checkChanged();
  }

  private String modelOf(Event.Invoked invoked) {
    return invoked.extras().entries().get(RunHistory.MODEL) instanceof Value.Text(String model)
        ? model
        : defaultModel;
  }

  private void append(Key key, Event event) {
    if (dropped.contains(key) || !checkers.containsKey(key.model())) {
      return;
    }
    Journal journal = journals.computeIfAbsent(key, _ -> new Journal());
    journals.putLast(key, journal);
    journal.history.add(event);
    journal.events++;
    events++;
    if (events > maxEvents) {
      drop(journals.sequencedKeySet().getFirst());
    }
  }

  private Optional<String> checkChanged() {
    while (!changed.isEmpty()) {
      Key key = changed.removeFirst();
      Journal journal = journals.get(key);
      if (journal == null) {
        continue;
      }
      Verdict verdict =
          Objects.requireNonNull(checkers.get(key.model())).check(journal.history.build());
      if (verdict instanceof Verdict.Invalid invalid) {
        return Optional.of(
            "%s, key %s: %s".formatted(key.model(), key.name(), invalid.counterexample().reason()));
      }
      if (verdict instanceof Verdict.Undecided) {
        drop(key);
      }
    }
    return Optional.empty();
  }

  private void drop(Key key) {
    events -= Objects.requireNonNull(journals.remove(key)).events;
    dropped.add(key);
  }
}
