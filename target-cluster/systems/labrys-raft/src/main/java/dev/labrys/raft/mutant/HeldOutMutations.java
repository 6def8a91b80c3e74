package dev.labrys.raft.mutant;

import static dev.labrys.raft.mutant.MutantReplica.append;

import dev.labrys.raft.Effect;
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
import java.util.List;

/// Held-out bugs that are implemented by rewriting a replica's inputs and effects. [Mutant]
/// describes each one.
final class HeldOutMutations {
  private static final Input NO_INPUT = new Input.Batch(List.of());

  private HeldOutMutations() {}

  static Input neverRetriesElection(Input input, Replica raft) {
    return input instanceof Input.TimerFired && raft.status().role() == Status.RoleName.CANDIDATE
        ? NO_INPUT
        : input;
  }

  static Input ignoresRejectedPreVotes(Input input, Replica raft) {
    return input instanceof Input.Received(ServerId _, Message.VoteReply reply)
            && reply.campaign() == Message.Campaign.PRE_VOTE
            && !reply.isGranted()
        ? NO_INPUT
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

  static Input leaderIgnoresOwnPersist(Input input, Replica raft) {
    return input instanceof Input.Persisted && raft.status().role() == Status.RoleName.LEADER
        ? NO_INPUT
        : input;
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

  static Input removedVoterNeverCampaigns(Input input, Replica raft) {
    Status status = raft.status();
    return input instanceof Input.TimerFired
            && status.role() == Status.RoleName.FOLLOWER
            && !status.configuration().isVoter(status.id())
        ? NO_INPUT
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
