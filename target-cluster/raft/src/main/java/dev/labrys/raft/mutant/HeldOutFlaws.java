package dev.labrys.raft.mutant;

import dev.labrys.raft.Effect;
import dev.labrys.raft.HardState;
import dev.labrys.raft.Input;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.Message;
import dev.labrys.raft.Replica;
import dev.labrys.raft.ReplicaFactory;
import dev.labrys.raft.RequestId;
import dev.labrys.raft.Response;
import dev.labrys.raft.Rules;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Snapshot;
import dev.labrys.raft.Status;
import dev.labrys.raft.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/// Held-out mistakes that are made between a server and its shell. [Mutant] describes each.
final class HeldOutFlaws {
  private static final Input NOTHING = new Input.Together(List.of());

  private HeldOutFlaws() {}

  /// Returns servers that are told other inputs.
  static ReplicaFactory hearing(BiFunction<Input, Status, Input> wrong) {
    return MutantReplica.with(() ->
        new MutantReplica.Flaw() {
          @Override
          public Input told(Input input, Replica raft) {
            return wrong.apply(input, raft.status());
          }
        });
  }

  /// Returns servers that have other effects.
  static ReplicaFactory doing(MutantReplica.EffectFlaw wrong) {
    return MutantReplica.with(() -> wrong);
  }

  /// Returns servers that misread their disk when they start.
  static ReplicaFactory recovering(UnaryOperator<Stored> wrong) {
    return (id, options, stored, random) ->
        ReplicaFactory.RAFT.open(id, options, wrong.apply(stored), random);
  }

  static Input standsOnce(Input input, Status status) {
    return input instanceof Input.TimerFired && status.role() == Status.RoleName.CANDIDATE
        ? NOTHING
        : input;
  }

  static Input ignoresRefusedPreVotes(Input input, Status status) {
    return input instanceof Input.Received(ServerId _, Message.VoteReply reply)
            && reply.campaign() == Message.Campaign.PRE_VOTE
            && !reply.isGranted()
        ? NOTHING
        : input;
  }

  static Input followsOldLeaders(Input input, Status status) {
    return input instanceof Input.Received(ServerId from, Message.AppendEntries old)
            && status.role() == Status.RoleName.FOLLOWER
            && old.term() < status.term()
        ? new Input.Received(
            from,
            new Message.AppendEntries(
                status.term(), old.previous(), old.entries(), old.commitIndex(), old.round()))
        : input;
  }

  static Input forgetsOwnCopy(Input input, Status status) {
    return input instanceof Input.Persisted && status.role() == Status.RoleName.LEADER
        ? NOTHING
        : input;
  }

  static Input readsBeforeApplying(Input input, Status status) {
    return input instanceof Input.Received(ServerId from, Message.ReadIndexReply reply)
            && reply.index() > status.lastApplied()
        ? new Input.Received(from, new Message.ReadIndexReply(reply.term(), reply.read(), 0))
        : input;
  }

  static Input mislabelsSnapshots(Input input, Status status) {
    return input instanceof Input.SnapshotTaken taken
        ? new Input.SnapshotTaken(status.lastApplied(), taken.state())
        : input;
  }

  static Input leavesEarly(Input input, Status status) {
    return input instanceof Input.TimerFired
            && status.role() == Status.RoleName.FOLLOWER
            && !status.configuration().isVoter(status.id())
        ? NOTHING
        : input;
  }

  static List<Effect> sendsNoSnapshots(Effect effect, Replica raft) {
    return effect instanceof Effect.Send(ServerId _, Message.InstallSnapshot _)
        ? List.of()
        : List.of(effect);
  }

  static List<Effect> savesLatestMembers(Effect effect, Replica raft) {
    return List.of(
        effect instanceof Effect.SaveSnapshot(Snapshot right)
            ? new Effect.SaveSnapshot(
                new Snapshot(right.last(), raft.status().configuration(), right.state()))
            : effect);
  }

  static List<Effect> deniesOpenRequests(Effect effect, Replica raft) {
    return List.of(
        effect instanceof Effect.Answer(RequestId request, Response.Refused refused)
                && !refused.refusal().isDefinite()
            ? new Effect.Answer(
                request, new Response.Refused(Response.Refusal.NOT_LEADER, refused.leader()))
            : effect);
  }

  static Stored losesVoteWithLog(Stored stored) {
    LogPosition last = stored.snapshot().last();
    return last.index() > 0 && stored.entries().isEmpty()
        ? new Stored(new HardState(last.term(), ServerId.NOBODY), stored.snapshot(), List.of())
        : stored;
  }

  static Stored dropsLastEntry(Stored stored) {
    int kept = Math.max(0, stored.entries().size() - 1);
    return new Stored(stored.state(), stored.snapshot(), stored.entries().subList(0, kept));
  }

  static Stored losesSnapshotTerm(Stored stored) {
    Snapshot right = stored.snapshot();
    LogPosition last = new LogPosition(right.last().index(), 0);
    return new Stored(
        stored.state(), new Snapshot(last, right.configuration(), right.state()), stored.entries());
  }

  /// Compares a candidate's log with its own without the entries that are being written.
  static final class VotesByStoredLog implements MutantReplica.Flaw {
    private LogPosition stored = LogPosition.ZERO;

    @Override
    public Input told(Input input, Replica raft) {
      if (input instanceof Input.Started) {
        stored = raft.log().last();
      } else if (input instanceof Input.Persisted(Effect.Persist write)
          && !write.entries().isEmpty()) {
        stored = write.entries().getLast().position();
      }
      return input instanceof Input.Received(ServerId from, Message.RequestVote asked)
              && asked.last().compareTo(stored) >= 0
              && asked.last().compareTo(raft.log().snapshot()) >= 0
          ? new Input.Received(
              from, new Message.RequestVote(asked.term(), raft.log().last(), asked.campaign()))
          : input;
    }
  }

  /// Starts as if a leader had said that its whole log is committed.
  record CommitsAtStart() implements MutantReplica.EffectFlaw {
    @Override
    public Input told(Input input, Replica raft) {
      if (!(input instanceof Input.Started)) {
        return input;
      }
      LogPosition last = raft.log().last();
      Message all =
          new Message.AppendEntries(raft.status().term(), last, List.of(), last.index(), 0);
      return new Input.Together(List.of(input, new Input.Received(ServerId.NOBODY, all)));
    }

    @Override
    public List<Effect> instead(Effect effect, Replica raft) {
      return effect instanceof Effect.Send send && send.to().equals(ServerId.NOBODY)
          ? List.of()
          : List.of(effect);
    }
  }

  /// Accepts a message that brings nothing to write without waiting for earlier writes.
  record AcceptsFromMemory() implements MutantReplica.Flaw {
    @Override
    public List<Effect> wanted(Input input, List<Effect> effects, Replica raft) {
      List<Effect> wrong = new ArrayList<>(effects);
      if (!wrong.isEmpty()
          && wrong.getFirst() instanceof Effect.Send(ServerId to, Message.AppendAccepted reply)) {
        wrong.set(0, new Effect.SendAtOnce(to, reply));
      }
      return wrong;
    }
  }

  /// As a leader that knows what is committed, answers reads without asking whether it still leads.
  record LeaderReadsAlone() implements MutantReplica.Flaw {
    @Override
    public Input told(Input input, Replica raft) {
      return input instanceof Input.ReadRequested && isReady(raft) ? NOTHING : input;
    }

    @Override
    public List<Effect> wanted(Input input, List<Effect> effects, Replica raft) {
      return input instanceof Input.ReadRequested read && isReady(raft)
          ? and(effects, new Effect.Query(read.request(), read.query()))
          : effects;
    }

    private static boolean isReady(Replica raft) {
      Status status = raft.status();
      return status.role() == Status.RoleName.LEADER
          && Rules.RAFT.knowsCommitted(raft.log(), status.commitIndex(), status.term());
    }
  }

  /// Tells another server to take over and goes on as before, so that it keeps its lease.
  record KeepsLease() implements MutantReplica.Flaw {
    @Override
    public Input told(Input input, Replica raft) {
      return input instanceof Input.TransferRequested asked && isPossible(asked, raft.status())
          ? new Input.TransferRequested(asked.request(), raft.status().id())
          : input;
    }

    @Override
    public List<Effect> wanted(Input input, List<Effect> effects, Replica raft) {
      return input instanceof Input.TransferRequested asked && isPossible(asked, raft.status())
          ? and(
              effects,
              new Effect.Send(asked.target(), new Message.TimeoutNow(raft.status().term())))
          : effects;
    }

    private static boolean isPossible(Input.TransferRequested asked, Status status) {
      return status.role() == Status.RoleName.LEADER
          && !asked.target().equals(status.id())
          && status.configuration().isVoter(asked.target());
    }
  }

  private static List<Effect> and(List<Effect> effects, Effect last) {
    List<Effect> all = new ArrayList<>(effects);
    all.add(last);
    return all;
  }
}
