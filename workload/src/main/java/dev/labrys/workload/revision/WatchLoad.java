package dev.labrys.workload.revision;

import dev.labrys.cluster.Action;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.workload.Context;
import dev.labrys.workload.Generator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// The generator of the workload for watches. Even-numbered clients change the store, and
/// odd-numbered clients watch it. Watchers send nothing else, because a timeout would close their
/// connection. Half of them keep their watch for as long as possible.
///
/// @param watchers the state of each client that has tried to open a watch
record WatchLoad(RevisionLoad store, Map<Integer, Watcher> watchers, long nextId)
    implements Generator {

  private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final int MAX_FUTURE = 50;

  /// @param id the open watch; nil if there is none
  /// @param name the watched key; nil for all
  /// @param next the revision from which to resume; nil for the present
  /// @param pausedUntilNanos the time before which this client does not consume events
  record Watcher(Value id, Value name, Value next, long pausedUntilNanos) {
    static final Watcher NEW = new Watcher(Value.nil(), Value.nil(), Value.nil(), 0);

    Watcher with(Value newId, Value newNext) {
      return new Watcher(newId, name, newNext, pausedUntilNanos);
    }

    Watcher after(Value response) {
      if (!response.field("compacted").isNil()) {
        return with(Value.nil(), response.field("compacted"));
      }
      Value last =
          response.field("events") instanceof Value.Sequence(List<Value> events)
                  && !events.isEmpty()
              ? events.getLast().field("revision")
              : response.field("progress");
      return last.isNil() ? this : with(id, Value.of(last.asLong() + 1));
    }
  }

  @Override
  public Choice next(Context context, RandomGenerator random) {
    int client = context.client();
    if (client % 2 == 0) {
      return new Act(store.draw(random), new WatchLoad(store.advanced(random), watchers, nextId));
    }
    Watcher watcher = watchers.getOrDefault(client, Watcher.NEW);
    if (context.timeNanos() < watcher.pausedUntilNanos()) {
      return new Wait(watcher.pausedUntilNanos(), this, Scope.ONE);
    }
    if (watcher.id().isNil()) {
      return open(client, watcher.name(), watcher.next());
    }
    if (client % 4 == 3 && random.nextInt(6) == 0) {
      Value name =
          random.nextInt(4) == 0 ? RevisionLoad.name(random.nextInt(store.keys())) : Value.nil();
      return switch (random.nextInt(6)) {
        case 0 -> open(client, name, Value.nil());
        case 1 ->
            open(client, name, Value.of(store.seen().latest() + random.nextInt(1, MAX_FUTURE)));
        case 2 -> open(client, watcher.name(), watcher.next());
        default -> open(client, name, store.pastRevision(random));
      };
    }
    long pausedUntil =
        random.nextInt(100) == 0 ? context.timeNanos() + random.nextLong(MAX_PAUSE_NANOS) : 0;
    return new Act(
        store
            .workload()
            .local(
                "poll",
                Value.nil(),
                Value.object("id", watcher.id(), "progress", Value.of(random.nextInt(5) == 0))),
        with(
            client,
            new Watcher(watcher.id(), watcher.name(), watcher.next(), pausedUntil),
            nextId));
  }

  private Act open(int client, Value name, Value from) {
    Value id = Value.of(nextId);
    return new Act(
        store
            .workload()
            .local("open", Value.nil(), Value.object("id", id, "from", from, "name", name)),
        with(client, new Watcher(id, name, from, 0), nextId + 1));
  }

  @Override
  public Generator completed(int client, Action action, Outcome outcome) {
    Watcher watcher = watchers.get(client);
    if (watcher == null) {
      return new WatchLoad(store.completed(client, action, outcome), watchers, nextId);
    }
    if (!(outcome instanceof Outcome.Ok(Value output))) {
      return with(client, watcher.with(Value.nil(), watcher.next()), nextId);
    }
    if (action.function().equals("poll")) {
      for (Value response : output.asList()) {
        watcher = watcher.after(response);
      }
    }
    return with(client, watcher, nextId);
  }

  private WatchLoad with(int client, Watcher watcher, long newNextId) {
    Map<Integer, Watcher> updated = new HashMap<>(watchers);
    updated.put(client, watcher);
    return new WatchLoad(store, updated, newNextId);
  }

  @Override
  public Generator finalReads() {
    return store.finalReads();
  }
}
