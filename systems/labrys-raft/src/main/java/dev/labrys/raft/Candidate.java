package dev.labrys.raft;

import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.InstallSnapshot;
import dev.labrys.raft.Message.VoteReply;
import dev.labrys.raft.Status.RoleName;
import java.util.Set;
import java.util.TreeSet;

/// A server that has started an election in a new term and is counting its votes (§5.2).
final class Candidate implements Role {
  private final Server server;
  private final Set<ServerId> votes = new TreeSet<>();

  private Candidate(Server server) {
    this.server = server;
  }

  /// Starts an election. Like any other vote, the server's own counts only once it is persisted.
  static Role start(Server server, Campaign campaign) {
    server.startNextTerm();
    server.restartElectionTimer();
    VoteRequests.requestVotes(server, server.term(), campaign);
    return new Candidate(server);
  }

  @Override
  public Server server() {
    return server;
  }

  @Override
  public RoleName name() {
    return RoleName.CANDIDATE;
  }

  @Override
  public long deadline() {
    return server.electionDeadline();
  }

  @Override
  public Role onTimer() {
    return server.now() >= deadline() ? PreCandidate.start(server) : this;
  }

  @Override
  public Role onPersisted(Persist write) {
    boolean isOwnVote =
        write.state().term() == server.term() && write.state().votedFor().equals(server.id);
    return isOwnVote ? count(server.id) : this;
  }

  @Override
  public Role onMessage(ServerId from, Message message) {
    return switch (message) {
      case AppendEntries _, InstallSnapshot _ -> new Follower(server).onMessage(from, message);
      case VoteReply reply -> onReply(from, reply);
      default -> this;
    };
  }

  private Role onReply(ServerId from, VoteReply reply) {
    boolean isForThisElection =
        reply.campaign() != Campaign.PRE_VOTE && reply.requestTerm() == server.term();
    return isForThisElection && reply.isGranted() ? count(from) : this;
  }

  private Role count(ServerId voter) {
    votes.add(voter);
    return server.rules.isElected(server.memberships.current(), votes::contains)
        ? Leader.start(server)
        : this;
  }
}
