package dev.labrys.raft;

import dev.labrys.raft.Input.MembershipRequested;
import dev.labrys.raft.Response.Done;
import dev.labrys.raft.Response.RejectReason;
import java.util.List;
import java.util.TreeSet;

/// A leader's membership change by joint consensus: first both configurations must agree, then only
/// the new one (§6).
///
/// A new leader that finds a joint configuration in its log completes the change.
final class MembershipChange {
  private final Server server;
  private RequestId request = RequestId.NONE;

  MembershipChange(Server server) {
    this.server = server;
  }

  /// Starts the requested change, or rejects it. Even a change to the current membership goes
  /// through the log, because a deposed leader may not know of later changes and must not report
  /// success.
  void begin(MembershipRequested change) {
    Configuration current = server.memberships.current();
    if (!server.hasCommittedInCurrentTerm()) {
      reject(change, RejectReason.NOT_READY);
    } else if (!isDone()) {
      reject(change, RejectReason.CHANGE_IN_PROGRESS);
    } else if (!isValid(change)) {
      reject(change, RejectReason.IMPOSSIBLE);
    } else {
      Configuration target = new Configuration(change.voters(), List.of(), change.learners());
      request = change.request();
      boolean isSingleStep = target.voters().equals(current.voters());
      server.append(
          new Content.Membership(
              isSingleStep
                  ? target
                  : new Configuration(target.voters(), current.voters(), target.learners())));
    }
  }

  private static boolean isValid(MembershipRequested change) {
    TreeSet<ServerId> overlap = new TreeSet<>(change.voters());
    overlap.retainAll(change.learners());
    return !change.voters().isEmpty()
        && overlap.isEmpty()
        && !change.voters().contains(ServerId.NONE)
        && !change.learners().contains(ServerId.NONE);
  }

  private void reject(MembershipRequested change, RejectReason refusal) {
    server.outbox.refuse(change.request(), refusal, server.id);
  }

  /// Returns whether the current configuration is committed and not joint.
  boolean isDone() {
    return server.memberships.currentIndex() <= server.commitIndex()
        && !server.memberships.current().isJoint();
  }

  /// Takes the next step if the commit index allows it.
  ///
  /// @return whether a new configuration has taken effect
  boolean onCommit() {
    Configuration current = server.memberships.current();
    if (server.memberships.currentIndex() > server.commitIndex()) {
      return false;
    }
    if (current.isJoint()) {
      server.append(new Content.Membership(current.afterChange()));
      return true;
    }
    if (!request.equals(RequestId.NONE)) {
      server.outbox.add(new Effect.Respond(request, new Done()));
      request = RequestId.NONE;
    }
    return false;
  }

  /// Reports to the client that the outcome of its change is unknown.
  void abandon() {
    if (!request.equals(RequestId.NONE)) {
      server.outbox.refuse(request, RejectReason.LEADERSHIP_LOST, server.leader());
      request = RequestId.NONE;
    }
  }
}
