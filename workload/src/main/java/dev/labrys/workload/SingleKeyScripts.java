package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.Value;
import java.util.List;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/// Scripts whose actions each operate on a single key.
final class SingleKeyScripts {
  private SingleKeyScripts() {}

  private record Simple(
      String model, BiFunction<KeyedScript.KeyContext, RandomGenerator, Action> next, Action read)
      implements KeyedScript {
    @Override
    public Action next(KeyContext context, RandomGenerator random) {
      Action sample = next.apply(context, random);
      return new Action(model, sample.function(), Value.of(context.key()), sample.input());
    }

    @Override
    public List<Action> finalReads(long key) {
      return List.of(new Action(model, read.function(), Value.of(key), read.input()));
    }
  }

  private static KeyedScript simple(
      String model, String read, BiFunction<KeyedScript.KeyContext, RandomGenerator, Action> next) {
    return new Simple(model, next, action(read));
  }

  private static Action action(String function) {
    return action(function, Value.nil());
  }

  /// Creates an action without a model and key, which are filled in later.
  private static Action action(String function, Value input) {
    return new Action("-", function, Value.nil(), input);
  }

  private static Value unique(KeyedScript.KeyContext context) {
    return Value.of(context.uniqueValue());
  }

  private static boolean chance(int percent, RandomGenerator random) {
    return random.nextInt(100) < percent;
  }

  /// Returns the script for a register.
  ///
  /// @param reads the percentage of reads
  static KeyedScript register(int reads) {
    return simple(
        "register",
        "read",
        (context, random) ->
            chance(reads, random) ? action("read") : action("write", unique(context)));
  }

  static KeyedScript casRegister(int values) {
    return simple(
        "cas-register",
        "read",
        (context, random) -> {
          Value value = Value.of(random.nextInt(values));
          return switch (random.nextInt(4)) {
            case 0 -> action("write", value);
            case 1 -> action("cas", Value.sequence(value, Value.of(random.nextInt(values))));
            default -> action("read");
          };
        });
  }

  static KeyedScript kv() {
    return simple(
        "kv",
        "get",
        (context, random) -> {
          int sample = random.nextInt(100);
          if (sample < 50) {
            return action("get");
          }
          Value text = Value.of(Long.toString(context.uniqueValue()));
          if (sample < 80) {
            return action("put", text);
          }
          return sample < 92
              ? action("append", Value.of("." + context.uniqueValue()))
              : action("delete");
        });
  }

  static KeyedScript counter() {
    return simple(
        "counter",
        "read",
        (context, random) ->
            chance(50, random) ? action("read") : action("add", Value.of(random.nextInt(1, 10))));
  }

  static KeyedScript set() {
    return simple(
        "set",
        "read",
        (context, random) -> chance(40, random) ? action("read") : action("add", unique(context)));
  }

  static KeyedScript list(String model, int percentReads) {
    return simple(
        model,
        "read",
        (context, random) ->
            chance(percentReads, random) ? action("read") : action("append", unique(context)));
  }

  /// Returns the script for a log. Some reads are slightly past the end.
  static KeyedScript log() {
    return new KeyedScript() {

      @Override
      public Action next(KeyContext context, RandomGenerator random) {
        boolean isRead = chance(50, random);
        Value input = isRead ? Value.of(random.nextInt(context.round() / 2 + 2)) : unique(context);
        return new Action("log", isRead ? "read" : "append", Value.of(context.key()), input);
      }

      @Override
      public List<Action> finalReads(long key) {
        return List.of(new Action("log", "read", Value.of(key), Value.of(0)));
      }
    };
  }

  /// Returns the script for a queue. It keeps the queue mostly non-empty, because empty results are
  /// expensive to check when dequeues have unknown outcomes.
  static KeyedScript queue() {
    return new KeyedScript() {

      private static final int INITIAL_PUTS = 4;

      @Override
      public Action next(KeyContext context, RandomGenerator random) {
        return context.round() < INITIAL_PUTS || chance(55, random)
            ? new Action("queue", "enqueue", Value.of(context.key()), unique(context))
            : new Action("queue", "dequeue", Value.of(context.key()), Value.nil());
      }

      @Override
      public List<Action> finalReads(long key) {
        return List.of(new Action("queue", "dequeue", Value.of(key), Value.nil()));
      }
    };
  }

  /// Returns the script for a lock. Owners are clients rather than processes, so that a client can
  /// still release a lock after an acquisition with an unknown outcome.
  static KeyedScript fencedLock() {
    return new KeyedScript() {
      @Override
      public Action next(KeyContext context, RandomGenerator random) {
        Value owner = Value.of("c" + context.clientContext().client());
        return new Action(
            "fenced-mutex",
            chance(50, random) ? "acquire" : "release",
            Value.of(context.key()),
            owner);
      }

      @Override
      public List<Action> finalReads(long key) {
        return List.of();
      }
    };
  }
}
