package dev.labrys.raft;

import dev.labrys.raft.Effect.Persist;
import dev.labrys.raft.Input.MembershipRequested;
import dev.labrys.raft.Input.Proposed;
import dev.labrys.raft.Input.ReadRequested;
import dev.labrys.raft.Input.TransferRequested;
import dev.labrys.raft.RaftOptions.Reads;
import dev.labrys.raft.Response.RejectReason;
import dev.labrys.raft.Status.RoleName;

/// The role of a server in its current term. Each handler returns the server's next role.
///
/// A role receives only messages from the current term, except for pre-vote replies, which belong
/// to no term. Vote requests bypass the role: [VoteRequests] handles them.
sealed interface Role permits Follower, PreCandidate, Candidate, Leader {

  Server server();

  RoleName name();

  /// Returns the time at which [#onTimer] should be called.
  long deadline();

  /// Handles the timer, which may fire early.
  Role onTimer();

  Role onMessage(ServerId from, Message message);

  /// Called when `write` has become durable.
  default Role onPersisted(Persist write) {
    return this;
  }

  default void onProposed(Proposed request) {
    server().outbox.refuse(request.request(), RejectReason.NOT_LEADER, server().leader());
  }

  default void onRead(ReadRequested request) {
    if (server().options.reads() == Reads.LOCAL) {
      server().outbox.add(new Effect.Query(request.request(), request.query()));
    } else {
      server().outbox.refuse(request.request(), RejectReason.NOT_LEADER, server().leader());
    }
  }

  default void onMembership(MembershipRequested request) {
    server().outbox.refuse(request.request(), RejectReason.NOT_LEADER, server().leader());
  }

  default void onTransfer(TransferRequested request) {
    server().outbox.refuse(request.request(), RejectReason.NOT_LEADER, server().leader());
  }

  /// Called at the end of a step, after all of its inputs have been handled.
  default void finish() {}

  /// Leaves this role because of a message from `from`, and responds to all pending requests.
  default void resign(ServerId from) {}
}
