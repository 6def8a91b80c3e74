package dev.labrys.raft.mutant;

import dev.labrys.raft.Effect;
import dev.labrys.raft.Entry;
import dev.labrys.raft.HardState;
import dev.labrys.raft.Input;
import dev.labrys.raft.Message;
import dev.labrys.raft.Replica;
import dev.labrys.raft.ReplicaFactory;
import dev.labrys.raft.Rules;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;

/// Mistakes in elections and terms that are made between a server and its shell.
final class ElectionFlaws {

  private ElectionFlaws() {}

  /// Stores a new term without the vote, which only comes with the next write.
  static final class StoresVoteLate implements MutantReplica.EffectFlaw {
    private long storedTerm;

    StoresVoteLate(long storedTerm) {
      this.storedTerm = storedTerm;
    }

    @Override
    public List<Effect> instead(Effect effect, Replica raft) {
      if (!(effect instanceof Effect.Persist(HardState state, List<Entry> entries))
          || state.term() == storedTerm) {
        return List.of(effect);
      }
      storedTerm = state.term();
      return List.of(new Effect.Persist(new HardState(state.term(), ServerId.NOBODY), entries));
    }
  }

  /// As a leader, ignores messages of later terms.
  record IgnoresLaterTerms() implements MutantReplica.Flaw {
    @Override
    public Input told(Input input, Replica raft) {
      Status status = raft.status();
      return input instanceof Input.Received(ServerId _, Message message)
              && status.role() == Status.RoleName.LEADER
              && message.term() > status.term()
          ? new Input.TimerFired()
          : input;
    }
  }

  /// Refuses entries that don't fit its log before it has looked at their term.
  static final class AdoptsTermLate implements MutantReplica.Flaw {
    private List<Effect> refusal = List.of();

    @Override
    public Input told(Input input, Replica raft) {
      refusal = List.of();
      if (input instanceof Input.Received(ServerId from, Message.AppendEntries append)
          && append.term() > raft.status().term()
          && !Rules.RAFT.hasPrevious(raft.log(), append.previous())) {
        long index = append.previous().index();
        refusal =
            List.of(
                new Effect.Send(
                    from,
                    new Message.AppendRejected(
                        append.term(),
                        append.round(),
                        index,
                        Rules.RAFT.conflict(raft.log(), index))));
        return new Input.TimerFired();
      }
      return input;
    }

    @Override
    public List<Effect> wanted(Input input, List<Effect> effects, Replica raft) {
      List<Effect> all = new ArrayList<>(effects);
      all.addAll(refusal);
      return all;
    }
  }

  /// Returns servers that restart their election timer with each message, whoever sent it.
  static ReplicaFactory restartingTimerAlways() {
    return (id, options, stored, random) ->
        new MutantReplica(
            ReplicaFactory.RAFT.open(id, options, stored, random),
            new RestartsTimerAlways(() -> Rules.RAFT.electionTimeoutNanos(options, random)));
  }

  private static final class RestartsTimerAlways implements MutantReplica.Flaw {
    private final LongSupplier timeoutNanos;
    private long now;
    private long deadlineNanos;

    private RestartsTimerAlways(LongSupplier timeoutNanos) {
      this.timeoutNanos = timeoutNanos;
    }

    @Override
    public void at(long nowNanos) {
      now = nowNanos;
    }

    @Override
    public List<Effect> wanted(Input input, List<Effect> effects, Replica raft) {
      for (Effect effect : effects) {
        if (effect instanceof Effect.SetTimer(long atNanos)) {
          deadlineNanos = atNanos;
        }
      }
      if (!(input instanceof Input.Received) || raft.status().role() == Status.RoleName.LEADER) {
        return effects;
      }
      List<Effect> all = new ArrayList<>(effects);
      all.add(new Effect.SetTimer(Math.max(deadlineNanos, now + timeoutNanos.getAsLong())));
      return all;
    }
  }

  /// Asks a voter only after the one before has answered.
  static final class AsksOneByOne implements MutantReplica.Flaw {
    private final Deque<Effect> later = new ArrayDeque<>();

    @Override
    public List<Effect> wanted(Input input, List<Effect> effects, Replica raft) {
      List<Effect> requests = effects.stream().filter(AsksOneByOne::isRequest).toList();
      List<Effect> all = new ArrayList<>(effects);
      all.removeAll(requests);
      if (!requests.isEmpty()) {
        later.clear();
        later.addAll(requests);
      }
      boolean isNext =
          !requests.isEmpty() || input instanceof Input.Received(ServerId _, Message.VoteReply _);
      if (isNext && !later.isEmpty()) {
        all.add(later.removeFirst());
      }
      return all;
    }

    private static boolean isRequest(Effect effect) {
      return effect instanceof Effect.Send(ServerId _, Message.RequestVote _);
    }
  }
}
