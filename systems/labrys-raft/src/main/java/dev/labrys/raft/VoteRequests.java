package dev.labrys.raft;

import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.RequestVote;
import dev.labrys.raft.Message.VoteReply;

/// Sends and handles vote requests, independently of the role.
final class VoteRequests {

  private VoteRequests() {}

  /// Returns whether `request` must be ignored because the cluster has a leader. A partitioned or
  /// removed server must not depose the leader (§6, thesis §4.2.3 and §9.6).
  static boolean isDisruptive(Role role, RequestVote request) {
    Server server = role.server();
    boolean hasLeader = role instanceof Leader || server.isInLease();
    return hasLeader
        && switch (request.campaign()) {
          case PRE_VOTE -> true;
          case ELECTION -> server.options.hasCheckQuorum();
          case TRANSFER -> false;
        };
  }

  /// Handles a vote request from the current or an earlier term.
  static Role vote(Role role, ServerId from, RequestVote request) {
    Server server = role.server();
    boolean isGranted =
        request.term() == server.term()
            && server.rules.grantsVote(
                server.outbox.state(), server.log.last(), from, request.last());
    if (isGranted && !server.votedFor().equals(from)) {
      server.vote(from);
    }
    reply(server, from, request, isGranted);
    if (!isGranted) {
      return role;
    }
    server.restartElectionTimer();
    return role instanceof Follower ? role : new Follower(server);
  }

  /// Handles a pre-vote request, which changes no state (thesis §9.6).
  static void preVote(Role role, ServerId from, RequestVote request) {
    Server server = role.server();
    boolean isGranted =
        request.term() > server.term()
            && !isDisruptive(role, request)
            && request.last().compareTo(server.log.last()) >= 0;
    reply(server, from, request, isGranted);
  }

  private static void reply(Server server, ServerId from, RequestVote request, boolean isGranted) {
    server.outbox.send(
        from, new VoteReply(server.term(), request.term(), request.campaign(), isGranted));
  }

  /// Requests the votes of all other voters.
  static void requestVotes(Server server, long term, Campaign campaign) {
    RequestVote request = new RequestVote(term, server.log.last(), campaign);
    for (ServerId member : server.memberships.current().members()) {
      if (!member.equals(server.id) && server.memberships.current().isVoter(member)) {
        server.outbox.send(member, request);
      }
    }
  }
}
