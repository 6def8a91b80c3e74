package dev.labrys.raft.mutant;

import dev.labrys.raft.Effect;
import dev.labrys.raft.Input;
import dev.labrys.raft.LogView;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.Raft;
import dev.labrys.raft.Replica;
import dev.labrys.raft.ReplicaFactory;
import dev.labrys.raft.Rules;
import dev.labrys.raft.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A correct replica wrapped in a planted bug that rewrites its inputs and effects.
final class MutantReplica implements Replica {
  private final Replica raft;
  private final Mutation mutation;

  /// The writes that the disk has not yet confirmed, as Raft originally requested them.
  private final Deque<Effect.Persist> writes = new ArrayDeque<>();

  MutantReplica(Replica raft, Mutation mutation) {
    this.raft = raft;
    this.mutation = mutation;
  }

  /// A planted bug. Each incarnation of a server has its own instance.
  interface Mutation {

    /// Sets the time of the next step.
    default void at(long nowNanos) {}

    /// Returns the input that the replica receives instead of `input`.
    default Input rewriteInput(Input input, Replica raft) {
      return input;
    }

    /// Returns the effects to perform instead of `effects`. The number and order of writes must not
    /// change.
    default List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      return effects;
    }
  }

  /// A mutation that rewrites effects one at a time.
  interface EffectMutation extends Mutation {
    List<Effect> rewrite(Effect effect, Replica raft);

    @Override
    default List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      return effects.stream().flatMap(effect -> rewrite(effect, raft).stream()).toList();
    }
  }

  /// Returns a factory for replicas with a mutation.
  static ReplicaFactory with(Supplier<Mutation> mutations) {
    return withStored(_ -> mutations.get());
  }

  /// Returns a factory for replicas with a mutation that depends on the stored state.
  static ReplicaFactory withStored(Function<PersistentState, Mutation> mutations) {
    return (id, options, stored, random) ->
        new MutantReplica(
            ReplicaFactory.RAFT.open(id, options, stored, random), mutations.apply(stored));
  }

  /// Returns a factory for replicas whose inputs are rewritten.
  static ReplicaFactory onInput(BiFunction<Input, Replica, Input> bug) {
    return with(() ->
        new Mutation() {
          @Override
          public Input rewriteInput(Input input, Replica raft) {
            return bug.apply(input, raft);
          }
        });
  }

  /// Returns a factory for replicas whose effects are rewritten.
  static ReplicaFactory onEffect(EffectMutation bug) {
    return with(() -> bug);
  }

  /// Returns a factory for replicas whose stored state is rewritten at startup.
  static ReplicaFactory onRecovery(UnaryOperator<PersistentState> bug) {
    return (id, options, stored, random) ->
        ReplicaFactory.RAFT.open(id, options, bug.apply(stored), random);
  }

  /// Returns a factory for replicas with stateful rules.
  static ReplicaFactory withStatefulRules(Supplier<Rules> rules) {
    return (id, options, stored, random) -> Raft.open(id, options, rules.get(), stored, random);
  }

  /// Returns a factory for replicas that consider their writes durable as soon as they are
  /// requested.
  static ReplicaFactory withEagerPersist() {
    return (id, options, stored, random) ->
        new EagerPersist(ReplicaFactory.RAFT.open(id, options, stored, random));
  }

  /// Returns `effects` followed by `more`.
  static List<Effect> append(List<Effect> effects, List<? extends Effect> more) {
    return Stream.concat(effects.stream(), more.stream()).toList();
  }

  /// Confirms writes before the disk does.
  private record EagerPersist(Replica raft) implements Replica {
    @Override
    public List<Effect> step(long nowNanos, Input input) {
      if (input instanceof Input.Batch(List<Input> inputs)) {
        return inputs.stream().flatMap(batched -> step(nowNanos, batched).stream()).toList();
      }
      if (input instanceof Input.Persisted) {
        return List.of();
      }
      List<Effect> all = new ArrayList<>(raft.step(nowNanos, input));
      for (int i = 0; i < all.size(); i++) {
        if (all.get(i) instanceof Effect.Persist write) {
          all.addAll(raft.step(nowNanos, new Input.Persisted(write)));
        }
      }
      return all;
    }

    @Override
    public Status status() {
      return raft.status();
    }

    @Override
    public LogView log() {
      return raft.log();
    }
  }

  @Override
  public List<Effect> step(long nowNanos, Input input) {
    if (input instanceof Input.Batch(List<Input> inputs)) {
      return inputs.stream().flatMap(batched -> step(nowNanos, batched).stream()).toList();
    }
    mutation.at(nowNanos);
    Input original =
        input instanceof Input.Persisted ? new Input.Persisted(writes.removeFirst()) : input;
    List<Effect> effects = raft.step(nowNanos, mutation.rewriteInput(original, raft));
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist write) {
        writes.addLast(write);
      }
    }
    return mutation.rewriteEffects(original, effects, raft);
  }

  @Override
  public Status status() {
    return raft.status();
  }

  @Override
  public LogView log() {
    return raft.log();
  }
}
