package dev.labrys.raft.mutant;

import static dev.labrys.raft.mutant.MutantReplica.append;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.raft.Content;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Entry;
import dev.labrys.raft.HardState;
import dev.labrys.raft.Input;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.Message;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.Replica;
import dev.labrys.raft.RequestId;
import dev.labrys.raft.Response;
import dev.labrys.raft.Rules;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Snapshot;
import dev.labrys.raft.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Planted bugs that are implemented by rewriting a replica's inputs and effects.
final class Mutations {

  static final Input NO_INPUT = new Input.Batch(List.of());

  private Mutations() {}

  /// Stores the term, but not the vote.
  static List<Effect> forgetsVote(Effect effect, Replica raft) {
    return effect instanceof Effect.Persist(HardState state, List<Entry> entries)
        ? List.of(new Effect.Persist(new HardState(state.term(), ServerId.NONE), entries))
        : List.of(effect);
  }

  /// Stores entries, but neither term nor vote.
  static MutantReplica.EffectMutation forgetsTerm(PersistentState stored) {
    return (effect, _) ->
        effect instanceof Effect.Persist(HardState _, List<Entry> entries)
            ? List.of(new Effect.Persist(stored.state(), entries))
            : List.of(effect);
  }

  /// Stores term and vote, but no entries.
  static List<Effect> forgetsLog(Effect effect, Replica raft) {
    return effect instanceof Effect.Persist(HardState state, List<Entry> _)
        ? List.of(new Effect.Persist(state, List.of()))
        : List.of(effect);
  }

  /// Truncates its log in memory, but only ever appends on disk.
  static final class TruncatesMemoryOnly implements MutantReplica.EffectMutation {
    private long lastStored;

    TruncatesMemoryOnly(PersistentState stored) {
      List<Entry> entries = stored.entries();
      lastStored = entries.isEmpty() ? stored.snapshot().last().index() : entries.getLast().index();
    }

    @Override
    public List<Effect> rewrite(Effect effect, Replica raft) {
      if (!(effect instanceof Effect.Persist(HardState state, List<Entry> entries))) {
        return List.of(effect);
      }
      List<Entry> added = entries.stream().filter(entry -> entry.index() > lastStored).toList();
      if (!added.isEmpty()) {
        lastStored = added.getLast().index();
      }
      return List.of(new Effect.Persist(state, added));
    }
  }

  /// Replies before it has persisted its state.
  record RepliesBeforePersisting() implements MutantReplica.Mutation {
    @Override
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      List<Effect> rewritten = new ArrayList<>();
      effects.stream().filter(effect -> effect instanceof Effect.Send).forEach(rewritten::add);
      effects.stream().filter(effect -> !(effect instanceof Effect.Send)).forEach(rewritten::add);
      return rewritten;
    }
  }

  /// Counts every vote reply as a granted vote.
  static Input countsRejectedVotes(Input input, Replica raft) {
    return input instanceof Input.Received(ServerId from, Message.VoteReply reply)
        ? new Input.Received(
            from, new Message.VoteReply(reply.term(), reply.requestTerm(), reply.campaign(), true))
        : input;
  }

  /// Counts votes from earlier terms toward the current election.
  static Input countsStaleVotes(Input input, Replica raft) {
    long term = raft.status().term();
    return input instanceof Input.Received(ServerId from, Message.VoteReply reply)
            && reply.campaign() != Message.Campaign.PRE_VOTE
            && reply.requestTerm() < term
        ? new Input.Received(
            from, new Message.VoteReply(term, term, reply.campaign(), reply.isGranted()))
        : input;
  }

  /// Counts a duplicate vote as a vote from another server.
  static final class CountsVotesTwice implements MutantReplica.Mutation {
    private Input last = new Input.Started();

    @Override
    public Input rewriteInput(Input input, Replica raft) {
      if (!(input instanceof Input.Received(ServerId from, Message.VoteReply reply))) {
        return input;
      }
      boolean isDuplicate = input.equals(last);
      last = input;
      return isDuplicate ? new Input.Received(other(from, raft.status()), reply) : input;
    }

    private static ServerId other(ServerId voter, Status status) {
      return status.configuration().members().stream()
          .filter(member -> !member.equals(voter) && !member.equals(status.id()))
          .findFirst()
          .orElse(voter);
    }
  }

  /// Assumes that a follower that accepts any message has the whole log.
  static Input overestimatesMatchIndex(Input input, Replica raft) {
    return input instanceof Input.Received(ServerId from, Message.AppendAccepted reply)
            && raft.status().role() == Status.RoleName.LEADER
        ? new Input.Received(
            from,
            new Message.AppendAccepted(reply.term(), reply.round(), raft.log().last().index()))
        : input;
  }

  /// Treats every reply as a reply to the latest message, no matter how old it is.
  static final class TrustsStaleReplies implements MutantReplica.Mutation {
    private final Map<ServerId, Long> rounds = new HashMap<>();

    @Override
    public Input rewriteInput(Input input, Replica raft) {
      return input instanceof Input.Received(ServerId from, Message.AppendAccepted reply)
          ? new Input.Received(
              from,
              new Message.AppendAccepted(
                  reply.term(), rounds.getOrDefault(from, reply.round()), reply.matchIndex()))
          : input;
    }

    @Override
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      for (Effect effect : effects) {
        switch (effect) {
          case Effect.Send(ServerId to, Message.AppendEntries sent) -> rounds.put(to, sent.round());
          case Effect.SendImmediately(ServerId to, Message.AppendEntries sent) ->
              rounds.put(to, sent.round());
          default -> {}
        }
      }
      return effects;
    }
  }

  /// Sends heartbeats with its new term after it has been deposed.
  static final class HeartbeatsAfterDeposed implements MutantReplica.Mutation {
    private List<Effect> heartbeats = List.of();

    @Override
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      List<Effect> sent = effects.stream().filter(HeartbeatsAfterDeposed::isHeartbeat).toList();
      heartbeats = sent.isEmpty() ? heartbeats : sent;
      if (raft.status().role() == Status.RoleName.LEADER || heartbeats.isEmpty()) {
        return effects;
      }
      List<Effect> rewritten = new ArrayList<>(effects);
      heartbeats.forEach(
          heartbeat -> rewritten.add(withCurrentTerm(heartbeat, raft.status().term())));
      heartbeats = List.of();
      return rewritten;
    }

    private static boolean isHeartbeat(Effect effect) {
      return effect instanceof Effect.SendImmediately(ServerId _, Message.AppendEntries _);
    }

    private static Effect withCurrentTerm(Effect effect, long term) {
      return effect instanceof Effect.SendImmediately(ServerId to, Message.AppendEntries append)
          ? new Effect.Send(
              to,
              new Message.AppendEntries(
                  term, append.previous(), append.entries(), append.commitIndex(), append.round()))
          : effect;
    }
  }

  /// Occasionally applies an entry twice.
  static List<Effect> appliesTwice(Effect effect, Replica raft) {
    return effect instanceof Effect.Apply(Entry entry, RequestId _) && entry.index() % 50 == 0
        ? List.of(effect, new Effect.Apply(entry, RequestId.NONE))
        : List.of(effect);
  }

  /// Occasionally skips an entry that no client is waiting for.
  static List<Effect> skipsEntries(Effect effect, Replica raft) {
    return effect instanceof Effect.Apply(Entry entry, RequestId request)
            && request.equals(RequestId.NONE)
            && entry.index() % 50 == 0
        ? List.of()
        : List.of(effect);
  }

  /// Starts with an empty state machine instead of restoring the snapshot.
  record ForgetsSnapshot() implements MutantReplica.Mutation {
    @Override
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      return input instanceof Input.Started
          ? effects.stream().filter(effect -> !(effect instanceof Effect.Restore)).toList()
          : effects;
    }
  }

  /// Serves reads from local state in any role, bypassing Raft.
  record ServesReadsLocally() implements MutantReplica.Mutation {
    @Override
    public Input rewriteInput(Input input, Replica raft) {
      return input instanceof Input.ReadRequested ? new Input.TimerFired() : input;
    }

    @Override
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      return input instanceof Input.ReadRequested(RequestId request, Bytes query)
          ? append(effects, List.of(new Effect.Query(request, query)))
          : effects;
    }
  }

  /// Matches pending requests by index alone, so a request gets the result of whichever entry is
  /// committed there.
  static final class MatchesRequestsByIndex implements MutantReplica.Mutation {
    private final Map<Long, RequestId> waiting = new HashMap<>();

    @Override
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      long last = raft.log().last().index();
      if (input instanceof Input.Proposed(RequestId request, Bytes command)
          && last > raft.log().snapshot().index()
          && raft.log().at(last).content().equals(new Content.Command(command))) {
        waiting.put(last, request);
      }
      List<Effect> rewritten = new ArrayList<>();
      for (Effect effect : effects) {
        if (effect instanceof Effect.Apply(Entry entry, RequestId _)) {
          RequestId request = waiting.remove(entry.index());
          rewritten.add(new Effect.Apply(entry, request == null ? RequestId.NONE : request));
        } else if (!isLeadershipLoss(effect)) {
          rewritten.add(effect);
        }
      }
      return rewritten;
    }

    private static boolean isLeadershipLoss(Effect effect) {
      return effect instanceof Effect.Respond(RequestId _, Response.Rejected refused)
          && refused.refusal() == Response.RejectReason.LEADERSHIP_LOST;
    }
  }

  /// Sends its current term as the term of the previous entry.
  static List<Effect> sendsWrongPreviousTerm(Effect effect, Replica raft) {
    return effect instanceof Effect.SendImmediately(ServerId to, Message.AppendEntries append)
            && append.previous().index() > 0
        ? List.of(
            new Effect.SendImmediately(
                to,
                new Message.AppendEntries(
                    append.term(),
                    new LogPosition(append.previous().index(), append.term()),
                    append.entries(),
                    append.commitIndex(),
                    append.round())))
        : List.of(effect);
  }

  /// Counts acknowledgments from an earlier term, although the entries may have been overwritten
  /// since.
  static final class CountsStaleAcks implements MutantReplica.Mutation {
    private final TrustsStaleReplies rounds = new TrustsStaleReplies();

    @Override
    public Input rewriteInput(Input input, Replica raft) {
      Status status = raft.status();
      return input instanceof Input.Received(ServerId from, Message.AppendAccepted reply)
              && status.role() == Status.RoleName.LEADER
              && reply.term() < status.term()
          ? rounds.rewriteInput(
              new Input.Received(
                  from,
                  new Message.AppendAccepted(status.term(), reply.round(), reply.matchIndex())),
              raft)
          : input;
    }

    @Override
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      return rounds.rewriteEffects(input, effects, raft);
    }
  }

  /// Sends every message twice, which is correct.
  static List<Effect> sendsTwice(Effect effect, Replica raft) {
    return effect instanceof Effect.Send || effect instanceof Effect.SendImmediately
        ? List.of(effect, effect)
        : List.of(effect);
  }

  static Input readsBeforeApplying(Input input, Replica raft) {
    return input instanceof Input.Received(ServerId from, Message.ReadIndexReply reply)
            && reply.index() > raft.status().lastApplied()
        ? new Input.Received(from, new Message.ReadIndexReply(reply.term(), reply.read(), 0))
        : input;
  }

  static Input snapshotsWithWrongIndex(Input input, Replica raft) {
    return input instanceof Input.SnapshotTaken taken
        ? new Input.SnapshotTaken(raft.status().lastApplied(), taken.state())
        : input;
  }

  static List<Effect> sendsNoSnapshots(Effect effect, Replica raft) {
    return effect instanceof Effect.Send(ServerId _, Message.InstallSnapshot _)
        ? List.of()
        : List.of(effect);
  }

  static List<Effect> snapshotsUncommittedConfig(Effect effect, Replica raft) {
    return List.of(
        effect instanceof Effect.SaveSnapshot(Snapshot original)
            ? new Effect.SaveSnapshot(
                new Snapshot(original.last(), raft.status().configuration(), original.state()))
            : effect);
  }

  static List<Effect> reportsIndeterminateAsFailed(Effect effect, Replica raft) {
    return List.of(
        effect instanceof Effect.Respond(RequestId request, Response.Rejected refused)
                && !refused.refusal().isDefinite()
            ? new Effect.Respond(
                request, new Response.Rejected(Response.RejectReason.NOT_LEADER, refused.leader()))
            : effect);
  }

  static PersistentState losesVoteWithLog(PersistentState stored) {
    LogPosition last = stored.snapshot().last();
    return last.index() > 0 && stored.entries().isEmpty()
        ? new PersistentState(
            new HardState(last.term(), ServerId.NONE), stored.snapshot(), List.of())
        : stored;
  }

  static PersistentState dropsLastEntry(PersistentState stored) {
    int retainedCount = Math.max(0, stored.entries().size() - 1);
    return new PersistentState(
        stored.state(), stored.snapshot(), stored.entries().subList(0, retainedCount));
  }

  static PersistentState losesSnapshotTerm(PersistentState stored) {
    Snapshot original = stored.snapshot();
    LogPosition last = new LogPosition(original.last().index(), 0);
    return new PersistentState(
        stored.state(),
        new Snapshot(last, original.configuration(), original.state()),
        stored.entries());
  }

  /// Treats its whole log as committed at startup.
  record CommitsAtStart() implements MutantReplica.EffectMutation {
    @Override
    public Input rewriteInput(Input input, Replica raft) {
      if (!(input instanceof Input.Started)) {
        return input;
      }
      LogPosition last = raft.log().last();
      Message combined =
          new Message.AppendEntries(raft.status().term(), last, List.of(), last.index(), 0);
      return new Input.Batch(List.of(input, new Input.Received(ServerId.NONE, combined)));
    }

    @Override
    public List<Effect> rewrite(Effect effect, Replica raft) {
      return effect instanceof Effect.Send send && send.to().equals(ServerId.NONE)
          ? List.of()
          : List.of(effect);
    }
  }

  /// Acknowledges a message that adds no entries without waiting for earlier writes.
  record AcksUnsyncedEntries() implements MutantReplica.Mutation {
    @Override
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      List<Effect> rewritten = new ArrayList<>(effects);
      if (!rewritten.isEmpty()
          && rewritten.getFirst()
              instanceof Effect.Send(ServerId to, Message.AppendAccepted reply)) {
        rewritten.set(0, new Effect.SendImmediately(to, reply));
      }
      return rewritten;
    }
  }

  /// As leader with an up-to-date commit index, serves reads without confirming its leadership.
  record LeaderReadsWithoutQuorum() implements MutantReplica.Mutation {
    @Override
    public Input rewriteInput(Input input, Replica raft) {
      return input instanceof Input.ReadRequested && isReady(raft) ? NO_INPUT : input;
    }

    @Override
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      return input instanceof Input.ReadRequested read && isReady(raft)
          ? append(effects, List.of(new Effect.Query(read.request(), read.query())))
          : effects;
    }

    private static boolean isReady(Replica raft) {
      Status status = raft.status();
      return status.role() == Status.RoleName.LEADER
          && Rules.RAFT.hasCommittedInCurrentTerm(raft.log(), status.commitIndex(), status.term());
    }
  }

  /// Sends TimeoutNow without recording the transfer, and so keeps its lease.
  record KeepsLease() implements MutantReplica.Mutation {
    @Override
    public Input rewriteInput(Input input, Replica raft) {
      return input instanceof Input.TransferRequested request
              && isValidTransfer(request, raft.status())
          ? new Input.TransferRequested(request.request(), raft.status().id())
          : input;
    }

    @Override
    public List<Effect> rewriteEffects(Input input, List<Effect> effects, Replica raft) {
      return input instanceof Input.TransferRequested request
              && isValidTransfer(request, raft.status())
          ? append(
              effects,
              List.of(
                  new Effect.Send(request.target(), new Message.TimeoutNow(raft.status().term()))))
          : effects;
    }

    private static boolean isValidTransfer(Input.TransferRequested request, Status status) {
      return status.role() == Status.RoleName.LEADER
          && !request.target().equals(status.id())
          && status.configuration().isVoter(request.target());
    }
  }
}
