package dev.labrys.workload;

import dev.labrys.cluster.Action;
import dev.labrys.history.Outcome;
import dev.labrys.history.PublicApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/// An immutable generator of client actions.
///
/// A workload must run both on real threads and in the simulator, so a generator neither blocks nor
/// reads a clock. The [ClientPool] polls it for each idle client, and it answers with a [Choice]:
/// perform an action ([Act]), ask again later ([Wait]), or stop ([Done]).
///
/// A generator is a pure function of its context and the random numbers it draws: each choice
/// includes the generator to use next. The same inputs therefore produce the same actions in
/// simulated and in real time, and a run can be resumed from any point. For example:
///
/// ```java
/// Generator first = Generator.each(List.of(a, b, c)).limit(2).atMost(1);
/// ```
///
/// Polling `first` while no client is busy returns `Act(a, second)`. Polling `second` returns a
/// `Wait` while `a` is pending, and `Act(b, third)` afterward. Once `b` has completed, `third`
/// returns `Done`. The generator `first` has not changed, and would return `a` again.
///
/// Workloads are composed in this way. [#keyed] runs a script on rotating keys, [#mix] interleaves
/// several generators, and [#paced] limits the rate. A generator learns of outcomes through
/// [#completed], and [#finalReads] returns the reads that reveal whether its writes have survived.
@PublicApi
public interface Generator {

  /// Chooses the next action for the client in `context`.
  Choice next(Context context, RandomGenerator random);

  /// Returns the final reads, which run after all faults are healed and reveal any lost writes. A
  /// composite generator combines the final reads of its parts.
  default Generator finalReads() {
    return none();
  }

  /// Returns the generator to use after a client has completed an action, so that later actions can
  /// depend on its outcome. Only generators with a single source pass outcomes on.
  default Generator completed(int client, Action action, Outcome outcome) {
    return this;
  }

  /// Returns a new action that repeats one that has failed, on the same key if this generator can.
  /// By default, it is just the next one.
  default Optional<Act> retry(Action failed, Context context, RandomGenerator random) {
    return next(context, random) instanceof Act act ? Optional.of(act) : Optional.empty();
  }

  /// The result of polling a generator.
  sealed interface Choice {
    /// Returns this choice with `wrapper` applied to the generator to use next.
    default Choice wrap(UnaryOperator<Generator> wrapper) {
      return switch (this) {
        case Act(Action action, Generator rest) -> new Act(action, wrapper.apply(rest));
        case Wait(long untilNanos, Generator rest, Scope scope) ->
            new Wait(untilNanos, wrapper.apply(rest), scope);
        case Done done -> done;
      };
    }
  }

  /// Execute `action` now, then continue with `rest`.
  record Act(Action action, Generator rest) implements Choice {}

  /// No action is available yet. Poll `rest` when an operation completes or at `untilNanos`,
  /// whichever comes first.
  ///
  /// @param scope the clients that have to wait
  record Wait(long untilNanos, Generator rest, Scope scope) implements Choice {
    public Wait(long untilNanos, Generator rest) {
      this(untilNanos, rest, Scope.ALL);
    }
  }

  /// The clients that a choice applies to.
  enum Scope {
    /// All clients, so there is no need to poll for the others.
    ALL,
    /// Only the client in the context.
    ONE
  }

  /// The generator is exhausted for all clients.
  record Done() implements Choice {}

  /// The value of [Wait#untilNanos] that means: wait for a completion, with no deadline.
  long NO_TIME = Long.MAX_VALUE;

  /// Returns an empty generator.
  static Generator none() {
    return (context, random) -> new Done();
  }

  /// Returns a generator that emits `actions` once each, in order.
  static Generator each(List<Action> actions) {
    return new ActionListGenerator(List.copyOf(actions), 0);
  }

  /// Returns an endless generator that asks `next` for each action. It has no final reads; see
  /// [#keyed] for those, and for unique values.
  static Generator repeat(BiFunction<Context, RandomGenerator, Action> next) {
    return (context, random) -> new Act(next.apply(context, random), repeat(next));
  }

  /// Returns a generator that picks one of `parts` at random, by weight, for each action. A waiting
  /// part is skipped if another can act, and an exhausted part is dropped.
  static Generator mix(List<Weighted> parts) {
    return new Mix(List.copyOf(parts), List.of());
  }

  /// A part of a [mix][#mix].
  record Weighted(int weight, Generator generator) {
    public Weighted {
      if (weight < 1) {
        throw new IllegalArgumentException("weight must be at least 1, not " + weight);
      }
    }
  }

  /// Returns a generator that runs `parts` in sequence, starting each as soon as the previous one
  /// is exhausted.
  static Generator concat(List<Generator> parts) {
    return new Concat(List.copyOf(parts));
  }

  /// Returns a generator that runs `script` on keys that rotate according to `plan`.
  static Generator keyed(KeyPlan plan, KeyedScript script) {
    return KeyRotatingGenerator.of(plan, script);
  }

  /// Returns the actions of a finite generator that never waits, such as the final reads.
  default List<Action> toList() {
    List<Action> actions = new ArrayList<>();
    Context context = new Context(0, 0, 0);
    Choice choice = next(context, () -> 0);
    while (choice instanceof Act(Action action, Generator rest)) {
      actions.add(action);
      choice = rest.next(context, () -> 0);
    }
    if (choice instanceof Wait) {
      throw new IllegalStateException(
          "the generator waits after %d actions".formatted(actions.size()));
    }
    return actions;
  }

  /// Returns the first `actions` actions of this generator.
  default Generator limit(long actions) {
    if (actions < 0) {
      throw new IllegalArgumentException("limit must be at least 0, not " + actions);
    }
    return new LimitedGenerator(actions, this);
  }

  /// Returns the actions of this generator that match the predicate. It must keep matching, or end.
  default Generator only(Predicate<Action> predicate) {
    return new FilteredGenerator(predicate, this);
  }

  /// Returns a generator that is rate-limited to `pace`, with the first action due immediately.
  /// Clients that fall behind catch up on at most 100 ms of backlog.
  default Generator paced(Pace pace) {
    return new Paced(pace, 0, this);
  }

  /// Returns this generator without the limit of [#paced], if that was applied last.
  default Generator unpaced() {
    return this;
  }

  /// Returns a generator that allows at most `busy` concurrent operations.
  default Generator atMost(int busy) {
    if (busy < 1) {
      throw new IllegalArgumentException("concurrency must be at least 1, not " + busy);
    }
    return new ConcurrencyLimit(busy, this);
  }
}
