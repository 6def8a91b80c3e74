package dev.labrys.raft.sim;

import dev.labrys.raft.Configuration;
import dev.labrys.raft.Content;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Entry;
import dev.labrys.raft.HardState;
import dev.labrys.raft.Input;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.Message;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Snapshot;
import dev.labrys.raft.Status;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Checks rules that labrys-raft follows, but that another correct Raft need not.
final class DesignRules {
  private final ServerId id;
  private final Consumer<Output> out;

  /// The configuration that is in force from each applied index on.
  private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

  private HardState durable;
  private long appliedIndex;

  DesignRules(ServerId id, PersistentState stored, Consumer<Output> out) {
    this.id = id;
    this.out = out;
    this.durable = stored.state();
  }

  private void violated(String property, String evidence) {
    out.accept(new Event.Violation(property, evidence));
  }

  void stepped(Input input, List<Effect> effects, Status status) {
    if (input instanceof Input.Received(ServerId from, Message message)) {
      if (message instanceof Message.RequestVote request
          && request.campaign() != Message.Campaign.PRE_VOTE) {
        checkVote(status, from, request, effects);
      }
      checkStaleMessage(status, from, message, effects);
    }
  }

  /// A node that has not voted grants its vote if, and only if, the candidate is up to date.
  private void checkVote(
      Status status, ServerId candidate, Message.RequestVote request, List<Effect> effects) {
    boolean isFree = status.term() == request.term() && status.votedFor().equals(ServerId.NONE);
    boolean isUpToDate = request.last().compareTo(status.last()) >= 0;
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send(_, Message.VoteReply reply)
          && (reply.isGranted() ? !isUpToDate : isFree && isUpToDate)) {
        violated(
            "Vote Granting",
            "%s, whose log ends at %s, %s %s, whose log ends at %s, in term %d"
                .formatted(
                    id,
                    status.last(),
                    reply.isGranted() ? "voted for" : "had not voted but refused",
                    candidate,
                    request.last(),
                    status.term()));
      }
    }
  }

  /// A message from an earlier term commits nothing, confirms no read and delays no election.
  private void checkStaleMessage(
      Status status, ServerId from, Message message, List<Effect> effects) {
    // A node that grants a pre-vote may stay in an earlier term, and TimeoutNow starts a new one.
    if (message.term() >= status.term()
        || message instanceof Message.TimeoutNow
        || (message instanceof Message.VoteReply reply
            && reply.campaign() == Message.Campaign.PRE_VOTE)) {
      return;
    }
    // The timer also drives heartbeats and request timeouts.
    boolean isElectionTimer =
        status.role() != Status.RoleName.LEADER
            && effects.stream().noneMatch(Effect.Respond.class::isInstance);
    for (Effect effect : effects) {
      String reaction =
          switch (effect) {
            case Effect.Apply apply -> "committed entry " + apply.entry().position();
            case Effect.Query _ -> "served a read";
            case Effect.SetTimer _ when isElectionTimer -> "reset its election timer";
            default -> "";
          };
      if (!reaction.isEmpty()) {
        violated(
            "Stale Term Rejection",
            "%s, in term %d, %s because of a message that %s sent in term %d"
                .formatted(id, status.term(), reaction, from, message.term()));
      }
    }
  }

  /// Every change of the log in memory is also written.
  void checkLog(LogPosition inMemory, LogPosition written) {
    if (!inMemory.equals(written)) {
      violated(
          "Log Durability",
          "the log of %s ends at %s in memory, but its writes end at %s"
              .formatted(id, inMemory, written));
    }
  }

  /// A stored vote does not change within its term.
  void persisted(HardState state) {
    if (state.term() < durable.term()) {
      violated(
          "Monotone Term",
          "%s stored term %d after term %d".formatted(id, state.term(), durable.term()));
    } else if (state.term() == durable.term()
        && !durable.votedFor().equals(ServerId.NONE)
        && !durable.votedFor().equals(state.votedFor())) {
      violated(
          "Vote Durability",
          "%s replaced its stored vote for %s in term %d with %s"
              .formatted(id, durable.votedFor(), state.term(), state.votedFor()));
    }
    durable = state;
  }

  /// The term and vote are durable before any message depends on them.
  void sending(ServerId to, Message message) {
    ServerId candidate =
        switch (message) {
          case Message.RequestVote request when request.campaign() != Message.Campaign.PRE_VOTE ->
              id;
          case Message.VoteReply reply
              when reply.isGranted() && reply.campaign() != Message.Campaign.PRE_VOTE ->
              to;
          default -> ServerId.NONE;
        };
    boolean isPreVote = message instanceof Message.RequestVote && candidate.equals(ServerId.NONE);
    if (!isPreVote && message.term() > durable.term()) {
      violated(
          "Monotone Term",
          "%s sent a message in term %d, but has stored only term %d"
              .formatted(id, message.term(), durable.term()));
    } else if (!candidate.equals(ServerId.NONE)
        && message.term() == durable.term()
        && !durable.votedFor().equals(candidate)) {
      violated(
          "Vote Durability",
          "%s voted for %s in term %d, but has stored a vote for %s"
              .formatted(id, candidate, message.term(), durable.votedFor()));
    }
  }

  void applied(Entry entry) {
    appliedIndex = entry.index();
    if (entry.content() instanceof Content.Membership(Configuration configuration)) {
      configurations.put(entry.index(), configuration);
    }
  }

  void restored(Snapshot snapshot) {
    appliedIndex = snapshot.last().index();
    configurations.put(appliedIndex, snapshot.configuration());
  }

  /// A snapshot records the configuration as of its last entry.
  void saving(Snapshot snapshot) {
    Map.Entry<Long, Configuration> expected = configurations.floorEntry(snapshot.last().index());
    if (snapshot.last().index() <= appliedIndex
        && expected != null
        && !expected.getValue().equals(snapshot.configuration())) {
      violated(
          "State Machine Safety",
          "the snapshot of %s at entry %s has the members %s instead of %s"
              .formatted(id, snapshot.last(), snapshot.configuration(), expected.getValue()));
    }
  }

  /// A command is answered with the result of its own entry.
  void answering(ClientRequest request, Entry entry) {
    if (!(entry.content() instanceof Content.Command command)
        || !command.bytes().equals(request.bytes())) {
      violated(
          "Answers Match Requests",
          "%s answered a request with the result of entry %s, which holds another command"
              .formatted(id, entry.position()));
    }
  }
}
