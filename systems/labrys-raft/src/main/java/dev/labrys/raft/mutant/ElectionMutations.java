package dev.labrys.raft.mutant;

import static dev.labrys.raft.mutant.MutantReplica.append;

import dev.labrys.raft.Effect;
import dev.labrys.raft.Entry;
import dev.labrys.raft.HardState;
import dev.labrys.raft.Input;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.Message;
import dev.labrys.raft.PersistentState;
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

/// Planted bugs in elections and terms, implemented by rewriting a replica's inputs and effects.
final class ElectionMutations {

  private ElectionMutations() {}

  /// Persists a new term without the vote, which follows only with the next write.
  static final class StoresVoteLate implements MutantReplica.EffectMutation {
    private long storedTerm;

    StoresVoteLate(PersistentState stored) {
      this.storedTerm = stored.state().term();
    }

    @Override
    public List<Effect> rewrite(Effect effect, Replica raft) {
      if (!(effect instanceof Effect.Persist(HardState state, List<Entry> entries))
          || state.term() == storedTerm) {
        return List.of(effect);
      }
      storedTerm = state.term();
      return List.of(new Effect.Persist(new HardState(state.term(), ServerId.NONE), entries));
    }
  }

  /// As leader, ignores messages from later terms.
  static Input ignoresLaterTerms(Input input, Replica raft) {
    Status status = raft.status();
    return input instanceof Input.Received(ServerId _, Message message)
            && status.role() == Status.RoleName.LEADER
            && message.term() > status.term()
        ? new Input.TimerFired()
        : input;
  }

  /// Rejects entries that do not match its log before it checks their term.
  static final class ChecksLogBeforeTerm implements MutantReplica.Mutation {
    private List<Effect> rejection = List.of();

    @Override
    public Input rewriteInput(Input input, Replica raft) {
      rejection = List.of();
      if (input instanceof Input.Received(ServerId from, Message.AppendEntries append)
          && append.term() > raft.status().term()
          && !Rules.RAFT.hasPrevious(raft.log(), append.previous())) {
        long index = append.previous().index();
        rejection =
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
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      return append(effects, rejection);
    }
  }

  /// Returns a factory for replicas that reset their election timer on every message, regardless of
  /// the sender.
  static ReplicaFactory alwaysResetsElectionTimer() {
    return (id, options, stored, random) ->
        new MutantReplica(
            ReplicaFactory.RAFT.open(id, options, stored, random),
            new RestartsTimerAlways(() -> Rules.RAFT.electionTimeoutNanos(options, random)));
  }

  private static final class RestartsTimerAlways implements MutantReplica.Mutation {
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
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      for (Effect effect : effects) {
        if (effect instanceof Effect.SetTimer(long atNanos)) {
          deadlineNanos = atNanos;
        }
      }
      if (!(input instanceof Input.Received) || raft.status().role() == Status.RoleName.LEADER) {
        return effects;
      }
      long postponed = Math.max(deadlineNanos, now + timeoutNanos.getAsLong());
      return append(effects, List.of(new Effect.SetTimer(postponed)));
    }
  }

  /// Requests votes sequentially, waiting for each reply.
  static final class RequestsVotesSequentially implements MutantReplica.Mutation {
    private final Deque<Effect> unsent = new ArrayDeque<>();

    @Override
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      List<Effect> requests =
          effects.stream().filter(RequestsVotesSequentially::isRequest).toList();
      List<Effect> all = new ArrayList<>(effects);
      all.removeAll(requests);
      if (!requests.isEmpty()) {
        unsent.clear();
        unsent.addAll(requests);
      }
      boolean isNext =
          !requests.isEmpty() || input instanceof Input.Received(ServerId _, Message.VoteReply _);
      if (isNext && !unsent.isEmpty()) {
        all.add(unsent.removeFirst());
      }
      return all;
    }

    private static boolean isRequest(Effect effect) {
      return effect instanceof Effect.Send(ServerId _, Message.RequestVote _);
    }
  }

  static Input neverRetriesElection(Input input, Replica raft) {
    return input instanceof Input.TimerFired && raft.status().role() == Status.RoleName.CANDIDATE
        ? Mutations.NO_INPUT
        : input;
  }

  static Input ignoresRejectedPreVotes(Input input, Replica raft) {
    return input instanceof Input.Received(ServerId _, Message.VoteReply reply)
            && reply.campaign() == Message.Campaign.PRE_VOTE
            && !reply.isGranted()
        ? Mutations.NO_INPUT
        : input;
  }

  static Input acceptsStaleLeaders(Input input, Replica raft) {
    Status status = raft.status();
    return input instanceof Input.Received(ServerId from, Message.AppendEntries old)
            && status.role() == Status.RoleName.FOLLOWER
            && old.term() < status.term()
        ? new Input.Received(
            from,
            new Message.AppendEntries(
                status.term(), old.previous(), old.entries(), old.commitIndex(), old.round()))
        : input;
  }

  static Input removedVoterNeverCampaigns(Input input, Replica raft) {
    Status status = raft.status();
    return input instanceof Input.TimerFired
            && status.role() == Status.RoleName.FOLLOWER
            && !status.configuration().isVoter(status.id())
        ? Mutations.NO_INPUT
        : input;
  }

  /// Ignores entries that are still being written when it compares a candidate's log with its own.
  static final class VotesByStoredLog implements MutantReplica.Mutation {
    private LogPosition stored = LogPosition.ZERO;

    @Override
    public Input rewriteInput(Input input, Replica raft) {
      if (input instanceof Input.Started) {
        stored = raft.log().last();
      } else if (input instanceof Input.Persisted(Effect.Persist write)
          && !write.entries().isEmpty()) {
        stored = write.entries().getLast().position();
      }
      return input instanceof Input.Received(ServerId from, Message.RequestVote request)
              && request.last().compareTo(stored) >= 0
              && request.last().compareTo(raft.log().snapshot()) >= 0
          ? new Input.Received(
              from, new Message.RequestVote(request.term(), raft.log().last(), request.campaign()))
          : input;
    }
  }
}
