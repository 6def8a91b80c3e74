package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// See [Generator#keyed].
final class KeyRotatingGenerator implements Generator {

  /// How often a retry asks the script for an action of the right kind.
  private static final int MAX_DRAWS = 200;

  private final KeyPlan plan;
  private final KeyedScript script;

  /// The active keys, grouped by client; -1 marks a slot that has not been used yet.
  private final long[] keys;

  /// The number of actions on each active key.
  private final int[] rounds;

  /// The time at which each key became active.
  private final long[] activatedNanos;

  private final long nextKey;

  private final long uniqueValue;

  private KeyRotatingGenerator(
      KeyPlan plan,
      KeyedScript script,
      long[] keys,
      int[] rounds,
      long[] activatedNanos,
      long nextKey,
      long uniqueValue) {
    this.plan = plan;
    this.script = script;
    this.keys = keys;
    this.rounds = rounds;
    this.activatedNanos = activatedNanos;
    this.nextKey = nextKey;
    this.uniqueValue = uniqueValue;
  }

  static KeyRotatingGenerator of(KeyPlan plan, KeyedScript script) {
    return new KeyRotatingGenerator(plan, script, new long[0], new int[0], new long[0], 0, 0);
  }

  @Override
  public Choice next(Context context, RandomGenerator random) {
    int first = context.client() / plan.clientsPerKey() * plan.keys();
    int slot = first + plan.skew().draw(plan.keys(), random);
    int size = Math.max(keys.length, first + plan.keys());
    long[] newKeys = Arrays.copyOf(keys, size);
    Arrays.fill(newKeys, keys.length, size, -1);
    int[] newRounds = Arrays.copyOf(rounds, size);
    long[] newActivatedNanos = Arrays.copyOf(activatedNanos, size);
    long newNext = nextKey;
    if (newKeys[slot] < 0
        || newRounds[slot] == plan.actionsPerKey()
        || newActivatedNanos[slot] < context.keysSinceNanos()
        || context.timeNanos() - newActivatedNanos[slot] >= plan.lifetimeNanos()) {
      newKeys[slot] = newNext;
      newRounds[slot] = 0;
      newActivatedNanos[slot] = context.timeNanos();
      newNext++;
    }
    KeyedScript.KeyContext keyContext =
        new KeyedScript.KeyContext(newKeys[slot], newRounds[slot], uniqueValue, context);
    Action action = script.next(keyContext, random);
    newRounds[slot]++;
    return new Act(
        action,
        new KeyRotatingGenerator(
            plan, script, newKeys, newRounds, newActivatedNanos, newNext, uniqueValue + 1));
  }

  /// Returns the final reads of all keys, active and retired.
  @Override
  public Generator finalReads() {
    return Generator.each(
        LongStream.range(0, nextKey).mapToObj(script::finalReads).flatMap(List::stream).toList());
  }

  @Override
  public Optional<Act> retry(Action failed, Context context, RandomGenerator random) {
    if (!(failed.key() instanceof Value.Int(long key))) {
      return Optional.empty();
    }
    KeyedScript.KeyContext keyContext =
        new KeyedScript.KeyContext(key, plan.actionsPerKey(), uniqueValue, context);
    return Stream.generate(() -> script.next(keyContext, random))
        .limit(MAX_DRAWS)
        .takeWhile(action -> action.model().equals(failed.model()))
        .filter(action ->
            action.function().equals(failed.function()) && action.access() == failed.access())
        .findFirst()
        .map(action ->
            new Act(
                action,
                new KeyRotatingGenerator(
                    plan, script, keys, rounds, activatedNanos, nextKey, uniqueValue + 1)));
  }
}
