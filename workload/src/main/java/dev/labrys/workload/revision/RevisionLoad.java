package dev.labrys.workload.revision;

import dev.labrys.cluster.Action;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.workload.Context;
import dev.labrys.workload.Generator;
import dev.labrys.workload.Workload;
import dev.labrys.workload.WorkloadOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Conditional transactions, reads of current and past revisions, and compactions, all on one set
/// of keys. Revisions are chosen from those that replies have shown.
///
/// @param readsPast whether updates may read past revisions. The workload for watches leaves those
///   out, so that a bug in them does not hide those of watches
/// @param keys the number of keys
/// @param compactionRate the share of compactions among the actions, which each run draws; 0 until
///   then. Frequent ones race with other requests, and rare ones leave a long history
/// @param uniqueValue the next value to write
record RevisionLoad(
    Workload workload,
    boolean readsPast,
    int keys,
    double compactionRate,
    long uniqueValue,
    Seen seen)
    implements Generator {
  static final String COMPACT = "compact";

  private static final int DEFAULT_KEYS = 6;
  private static final int MAX_STEPS = 3;
  private static final int MAX_AGE = 200;
  private static final List<Double> COMPACTION_RATES = List.of(0.003, 0.03, 0.1);

  /// What replies have shown.
  ///
  /// @param oldest the revision of the last compaction
  /// @param modified the revision of each existing key in the last current read
  record Seen(long latest, long oldest, Map<Value, Value> modified) {}

  static RevisionLoad of(Workload workload, boolean readsPast, WorkloadOptions options) {
    return new RevisionLoad(
        workload, readsPast, options.keys().orElse(DEFAULT_KEYS), 0, 0, new Seen(1, 1, Map.of()));
  }

  @Override
  public Act next(Context context, RandomGenerator random) {
    return new Act(draw(random), advanced(random));
  }

  Action draw(RandomGenerator random) {
    if (seen.latest() > seen.oldest() && random.nextDouble() < compactionRate) {
      return workload.write(
          COMPACT,
          Value.nil(),
          Value.of(
              random.nextBoolean()
                  ? seen.latest()
                  : random.nextLong(seen.oldest(), seen.latest()) + 1));
    }
    return switch (random.nextInt(10)) {
      case 0 -> read(pastRevision(random));
      case 1, 2 -> read(Value.nil());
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
    return new RevisionLoad(workload, readsPast, keys, rate, uniqueValue + MAX_STEPS, seen);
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
        boolean isPast = !isCompared && readsPast && random.nextBoolean();
        steps.add(
            Value.sequence(Value.of("get"), name, isPast ? pastRevision(random) : Value.nil()));
      } else if (key % 2 == 1 && random.nextBoolean()) {
        steps.add(Value.sequence(Value.of("delete"), name, Value.nil()));
      } else {
        steps.add(Value.sequence(Value.of("put"), name, Value.of(uniqueValue + i)));
      }
    }
    return workload.write(
        "update",
        Value.nil(),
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

  private Action read(Value revision) {
    return workload.read("read", Value.nil(), revision);
  }

  @Override
  public RevisionLoad completed(int client, Action action, Outcome outcome) {
    if (!(outcome instanceof Outcome.Ok(Value output))) {
      return this;
    }
    if (action.function().equals(COMPACT)) {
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
    return new RevisionLoad(workload, readsPast, keys, compactionRate, uniqueValue, updated);
  }

  @Override
  public Generator finalReads() {
    return Generator.each(List.of(read(Value.nil())));
  }
}
