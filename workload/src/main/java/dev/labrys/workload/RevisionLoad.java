package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Conditional transactions, reads of current and past revisions, and compactions, all on one set
/// of keys. Revisions are chosen from those that replies have shown.
///
/// @param keys the number of keys
/// @param compactionRate the share of compactions among the actions, which each run draws; 0 until
///   then. Frequent ones race with other requests, and rare ones leave a long history
/// @param uniqueValue the next value to write
record RevisionLoad(String model, int keys, double compactionRate, long uniqueValue, Seen seen)
    implements Generator {
  static final String MODEL = "revision";

  private static final int DEFAULT_KEYS = 6;
  private static final int MAX_STEPS = 3;
  private static final int MAX_AGE = 200;
  private static final List<Double> COMPACTION_RATES = List.of(0.003, 0.03, 0.1);

  /// What replies have shown.
  ///
  /// @param oldest the revision of the last compaction
  /// @param modified the revision of each existing key in the last current read
  record Seen(long latest, long oldest, Map<Value, Value> modified) {}

  static RevisionLoad of(String model, WorkloadOptions options) {
    return new RevisionLoad(
        model, options.keys().orElse(DEFAULT_KEYS), 0, 0, new Seen(1, 1, Map.of()));
  }

  @Override
  public Act next(Context context, RandomGenerator random) {
    return new Act(draw(random), advanced(random));
  }

  Action draw(RandomGenerator random) {
    if (seen.latest() > seen.oldest() && random.nextDouble() < compactionRate) {
      return action(
          Workload.COMPACT,
          Value.of(
              random.nextBoolean()
                  ? seen.latest()
                  : random.nextLong(seen.oldest(), seen.latest()) + 1));
    }
    return switch (random.nextInt(10)) {
      case 0 -> action("read", pastRevision(random));
      case 1, 2 -> action("read", Value.nil());
      case 3, 4, 5 -> update(Math.min(keys, random.nextInt(1, MAX_STEPS + 1)), true, random);
      default -> update(1, false, random);
    };
  }

  /// Returns the generator to use after an action has been drawn.
  RevisionLoad advanced(RandomGenerator random) {
    double rate =
        compactionRate > 0
            ? compactionRate
            : COMPACTION_RATES.get(random.nextInt(COMPACTION_RATES.size()));
    return new RevisionLoad(model, keys, rate, uniqueValue + MAX_STEPS, seen);
  }

  /// Draws an update. Only odd keys are deleted, so no deletion with an unknown outcome can hide
  /// the loss of the others.
  private Action update(int size, boolean isTransaction, RandomGenerator random) {
    List<Value> conditions = new ArrayList<>();
    List<Value> steps = new ArrayList<>();
    int first = random.nextInt(keys);
    for (int i = 0; i < size; i++) {
      int key = (first + i) % keys;
      Value name = name(key);
      boolean isCompared = isTransaction && random.nextInt(4) == 0;
      if (isCompared) {
        conditions.add(Value.sequence(name, seen.modified().getOrDefault(name, Value.of(0))));
      }
      if (i > 0 && random.nextInt(3) == 0) {
        // The watch workload leaves these out, so that a bug in them does not hide those of
        // watches.
        boolean isPast = !isCompared && model.equals(MODEL) && random.nextBoolean();
        steps.add(
            Value.sequence(Value.of("get"), name, isPast ? pastRevision(random) : Value.nil()));
      } else if (key % 2 == 1 && random.nextBoolean()) {
        steps.add(Value.sequence(Value.of("delete"), name, Value.nil()));
      } else {
        steps.add(Value.sequence(Value.of("put"), name, Value.of(uniqueValue + i)));
      }
    }
    return action(
        "update",
        Value.object("if", new Value.Sequence(conditions), "then", new Value.Sequence(steps)));
  }

  /// Draws a recent revision, or one on either side of the last compaction.
  Value pastRevision(RandomGenerator random) {
    long oldest = Math.max(seen.oldest(), seen.latest() - MAX_AGE);
    return Value.of(
        switch (random.nextInt(10)) {
          case 0 -> Math.max(1, oldest - 1);
          case 1, 2, 3 -> oldest;
          default -> random.nextLong(oldest, seen.latest() + 1);
        });
  }

  static Value name(int key) {
    return Value.of("k" + key);
  }

  Action action(String function, Value input) {
    return new Action(model, function, Value.nil(), input);
  }

  @Override
  public RevisionLoad completed(int client, Action action, Outcome outcome) {
    if (!(outcome instanceof Outcome.Ok(Value output))) {
      return this;
    }
    if (action.function().equals(Workload.COMPACT)) {
      return with(
          new Seen(
              seen.latest(), Math.max(seen.oldest(), action.input().asLong()), seen.modified()));
    }
    Map<Value, Value> modified =
        action.input().isNil()
            ? output.field("entries").asList().stream()
                .collect(
                    Collectors.toMap(
                        entry -> entry.field("name"),
                        entry -> Value.of(entry.field("revision").asLong()),
                        (first, _) -> first))
            : seen.modified();
    return with(
        new Seen(
            Math.max(seen.latest(), output.field("revision").asLong()), seen.oldest(), modified));
  }

  private RevisionLoad with(Seen updated) {
    return new RevisionLoad(model, keys, compactionRate, uniqueValue, updated);
  }

  @Override
  public Generator finalReads() {
    return Generator.each(List.of(action("read", Value.nil())));
  }
}
