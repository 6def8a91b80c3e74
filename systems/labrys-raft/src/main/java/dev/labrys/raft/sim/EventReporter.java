package dev.labrys.raft.sim;

import dev.labrys.raft.Configuration;
import dev.labrys.raft.Content;
import dev.labrys.raft.Effect;
import dev.labrys.raft.Entry;
import dev.labrys.raft.LogPosition;
import dev.labrys.raft.Message;
import dev.labrys.raft.PersistentState;
import dev.labrys.raft.ServerId;
import dev.labrys.raft.Snapshot;
import dev.labrys.raft.Status;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Translates the steps of a replica into the simulator's events.
final class EventReporter {
  private final Consumer<Output> out;

  /// The positions of the entries that the replica has asked to store, starting with the snapshot.
  private final ArrayDeque<LogPosition> written = new ArrayDeque<>();

  private Event.State state;
  private @Nullable Configuration configuration;

  /// Reports what a node has recovered.
  EventReporter(PersistentState stored, Consumer<Output> out) {
    this.out = out;
    written.add(LogPosition.ZERO);
    snapshot(stored.snapshot().last());
    stored.entries().forEach(this::append);
    state =
        new Event.State(
            stored.state().term(), stored.state().votedFor().number(), Event.Role.FOLLOWER, 0);
    out.accept(state);
  }

  /// Reports the changes of one step, and returns the end of the log according to its writes.
  LogPosition stepped(List<Effect> effects, Status status) {
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist write) {
        write.entries().forEach(this::append);
      } else if (effect instanceof Effect.SaveSnapshot(Snapshot snapshot)) {
        snapshot(snapshot.last());
      }
    }
    if (!status.configuration().equals(configuration)) {
      configuration = status.configuration();
      out.accept(members(status.configuration()));
    }
    Event.State next =
        new Event.State(
            status.term(), status.votedFor().number(), role(status.role()), status.commitIndex());
    if (!next.equals(state)) {
      state = next;
      out.accept(next);
    }
    return written.getLast();
  }

  private void append(Entry entry) {
    while (written.size() > 1 && written.getLast().index() >= entry.index()) {
      written.removeLast();
    }
    written.add(entry.position());
    out.accept(new Event.Entry(entry.index(), entry.term(), hash(entry)));
    if (entry.content() instanceof Content.Membership(Configuration next)) {
      out.accept(new Event.Config(entry.index(), members(next)));
    }
  }

  private void snapshot(LogPosition last) {
    while (!written.isEmpty() && !written.getFirst().equals(last)) {
      written.removeFirst();
    }
    if (written.isEmpty()) {
      written.add(last);
    }
    out.accept(new Event.Snapshot(last.index(), last.term()));
  }

  static long hash(Entry entry) {
    return Integer.toUnsignedLong(entry.content().hashCode());
  }

  private static Event.Members members(Configuration configuration) {
    return new Event.Members(numbers(configuration.voters()), numbers(configuration.outgoing()));
  }

  private static List<Integer> numbers(List<ServerId> servers) {
    return servers.stream().map(ServerId::number).toList();
  }

  private static Event.Role role(Status.RoleName role) {
    return switch (role) {
      case FOLLOWER -> Event.Role.FOLLOWER;
      case PRE_CANDIDATE -> Event.Role.PRECANDIDATE;
      case CANDIDATE -> Event.Role.CANDIDATE;
      case LEADER -> Event.Role.LEADER;
    };
  }

  static Summary summary(Message message) {
    long term = message.term();
    return switch (message) {
      case Message.RequestVote request ->
          request(
              request.campaign() == Message.Campaign.PRE_VOTE
                  ? Summary.Kind.PREVOTE_REQUEST
                  : Summary.Kind.VOTE_REQUEST,
              term,
              request.last());
      case Message.VoteReply reply ->
          new Summary(
              reply.campaign() == Message.Campaign.PRE_VOTE
                  ? Summary.Kind.PREVOTE_RESPONSE
                  : Summary.Kind.VOTE_RESPONSE,
              reply.requestTerm(),
              0,
              0,
              reply.isGranted());
      case Message.AppendEntries request ->
          request(Summary.Kind.APPEND_REQUEST, term, request.previous());
      case Message.AppendAccepted reply ->
          new Summary(Summary.Kind.APPEND_RESPONSE, term, reply.matchIndex(), 0, true);
      case Message.AppendRejected _ -> new Summary(Summary.Kind.APPEND_RESPONSE, term, 0, 0, false);
      case Message.InstallSnapshot request ->
          request(Summary.Kind.SNAPSHOT_REQUEST, term, request.last());
      case Message.SnapshotReply _ ->
          new Summary(Summary.Kind.SNAPSHOT_RESPONSE, term, 0, 0, false);
      case Message.TimeoutNow _ -> request(Summary.Kind.TIMEOUT_NOW, term, LogPosition.ZERO);
      case Message.ReadIndex _, Message.ReadIndexReply _ -> Summary.NONE;
    };
  }

  private static Summary request(Summary.Kind kind, long term, LogPosition position) {
    return new Summary(kind, term, position.index(), position.term(), false);
  }
}
