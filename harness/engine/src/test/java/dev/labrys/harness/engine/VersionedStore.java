package dev.labrys.harness.engine;

import dev.labrys.cluster.Action;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// A multi-version store with watches, which keeps a snapshot of every revision.
final class VersionedStore {
  /// A deliberate bug, which only a particular kind of request exposes.
  enum Bug {
    NONE,
    IGNORES_CONDITIONS,
    COMMITS_DESPITE_COMPACTED_READ,
    COMPACTS_LAST_DELETION,
    STARTS_FUTURE_WATCH_NOW,
    PROGRESS_OVERTAKES_EVENTS,
    SKIPS_COMPACTED_EVENTS
  }

  private static final int REVISIONS_PER_POLL = 8;

  private final Bug bug;
  private final List<Map<String, Value>> snapshots = new ArrayList<>(List.of(Map.of(), Map.of()));
  private final Map<Value, Watch> watches = new HashMap<>();
  private long compacted;

  private record Watch(Value name, long next) {}

  VersionedStore(Bug bug) {
    this.bug = bug;
  }

  Outcome apply(Action action) {
    Value input = action.input();
    return switch (action.function()) {
      case "read" ->
          isCompacted(input) ? Outcome.failed() : reply(true, List.copyOf(at(input).values()));
      case "update" -> update(input.field("if").asList(), input.field("then").asList());
      case "compact" -> {
        compacted = Math.max(compacted, input.asLong());
        yield Outcome.ok(Value.nil());
      }
      case "open" -> {
        long from = input.field("from").isNil() ? revision() + 1 : input.field("from").asLong();
        watches.put(
            input.field("id"),
            new Watch(
                input.field("name"),
                bug == Bug.STARTS_FUTURE_WATCH_NOW ? Math.min(from, revision() + 1) : from));
        yield Outcome.ok(Value.of(revision()));
      }
      default -> Outcome.ok(poll(input.field("id"), input.field("progress").asBoolean()));
    };
  }

  private Outcome update(List<Value> conditions, List<Value> steps) {
    Map<String, Value> state = new TreeMap<>(snapshots.getLast());
    List<Value> entries = new ArrayList<>();
    boolean holds = true;
    for (Value condition : conditions) {
      Value entry = state.getOrDefault(condition.asList().getFirst().asText(), Value.nil());
      holds &=
          condition
              .asList()
              .getLast()
              .equals(entry.isNil() ? Value.of(0) : entry.field("revision"));
      entries.add(entry);
    }
    if (!holds && bug != Bug.IGNORES_CONDITIONS) {
      return reply(false, entries);
    }
    entries.clear();
    boolean fails = false;
    for (Value step : steps) {
      String name = step.asList().get(1).asText();
      Value argument = step.asList().get(2);
      entries.add(
          Objects.requireNonNullElse(
              switch (step.asList().getFirst().asText()) {
                case "put" ->
                    state.put(
                        name,
                        Value.object(
                            "name",
                            Value.of(name),
                            "value",
                            argument,
                            "revision",
                            Value.of(revision() + 1)));
                case "delete" -> state.remove(name);
                default -> {
                  fails |= isCompacted(argument);
                  yield at(argument).get(name);
                }
              },
              Value.nil()));
    }
    if (!state.equals(snapshots.getLast())
        && (!fails || bug == Bug.COMMITS_DESPITE_COMPACTED_READ)) {
      snapshots.add(state);
    }
    return fails ? Outcome.failed() : reply(true, entries);
  }

  private Value poll(Value id, boolean wantsProgress) {
    Watch watch = Objects.requireNonNull(watches.get(id));
    if (watch.next() < compacted && bug != Bug.SKIPS_COMPACTED_EVENTS) {
      return Value.sequence(Value.object("compacted", Value.of(compacted)));
    }
    long from = Math.max(Math.max(2, compacted), watch.next());
    long next = Math.clamp(revision() + 1, from, from + REVISIONS_PER_POLL);
    watches.put(id, new Watch(watch.name(), next));
    Value events =
        Value.object(
            "events",
            new Value.Sequence(
                LongStream.range(from, next)
                    .boxed()
                    .flatMap(this::events)
                    .filter(
                        event -> watch.name().isNil() || watch.name().equals(event.field("name")))
                    .toList()));
    boolean isSynced =
        bug == Bug.PROGRESS_OVERTAKES_EVENTS ? next <= revision() : next == revision() + 1;
    return wantsProgress && isSynced
        ? Value.sequence(events, Value.object("progress", Value.of(revision())))
        : Value.sequence(events);
  }

  private Stream<Value> events(long revision) {
    Map<String, Value> before = at(Value.of(revision - 1));
    Map<String, Value> after = at(Value.of(revision));
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(before.get(name), after.get(name)))
        .filter(name ->
            after.containsKey(name) || revision > compacted || bug != Bug.COMPACTS_LAST_DELETION)
        .map(name ->
            Value.object(
                "name",
                Value.of(name),
                "value",
                after.getOrDefault(name, Value.object()).field("value"),
                "revision",
                Value.of(revision),
                "previous",
                revision > compacted ? before.getOrDefault(name, Value.nil()) : Value.nil()));
  }

  private Outcome reply(boolean succeeded, List<Value> entries) {
    return Outcome.ok(
        Value.object(
            "revision",
            Value.of(revision()),
            "succeeded",
            Value.of(succeeded),
            "entries",
            new Value.Sequence(entries.stream().filter(entry -> !entry.isNil()).toList())));
  }

  private boolean isCompacted(Value revision) {
    return !revision.isNil() && revision.asLong() < compacted;
  }

  private Map<String, Value> at(Value revision) {
    return revision.isNil() ? snapshots.getLast() : snapshots.get((int) revision.asLong());
  }

  private long revision() {
    return snapshots.size() - 1L;
  }
}
