package dev.labrys.raft;

import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.InstallSnapshot;
import dev.labrys.raft.Message.VoteReply;
import dev.labrys.raft.Status.RoleName;
import java.util.Set;
import java.util.TreeSet;

/// A server whose election timeout has expired, and that checks whether it could win an election
/// before it disrupts the cluster with a new term (thesis §9.6).
final class PreCandidate implements Role {
  private final Server server;
  private final Set<ServerId> votes = new TreeSet<>();

  private PreCandidate(Server server) {
    this.server = server;
  }

  /// Starts a pre-vote, or goes straight to an election if pre-vote is disabled or there is no
  /// other voter.
  static Role start(Server server) {
    if (!server.options.hasPreVote()) {
      return Candidate.start(server, Campaign.ELECTION);
    }
    server.forgetLeader();
    server.restartElectionTimer();
    PreCandidate role = new PreCandidate(server);
    role.votes.add(server.id);
    if (role.hasQuorum()) {
      return Candidate.start(server, Campaign.ELECTION);
    }
    VoteRequests.requestVotes(server, server.term() + 1, Campaign.PRE_VOTE);
    return role;
  }

  private boolean hasQuorum() {
    return server.rules.isElected(server.memberships.current(), votes::contains);
  }

  @Override
  public Server server() {
    return server;
  }

  @Override
  public RoleName name() {
    return RoleName.PRE_CANDIDATE;
  }

  @Override
  public long deadline() {
    return server.electionDeadline();
  }

  @Override
  public Role onTimer() {
    return server.now() >= deadline() ? start(server) : this;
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
    boolean isForThisPreVote =
        reply.campaign() == Campaign.PRE_VOTE && reply.requestTerm() == server.term() + 1;
    if (isForThisPreVote && reply.isGranted()) {
      votes.add(from);
    }
    return hasQuorum() ? Candidate.start(server, Campaign.ELECTION) : this;
  }
}
