package dev.labrys.simulator;

import static dev.labrys.cluster.Tactic.Kind.HELD_REPLIES;
import static dev.labrys.cluster.Tactic.Kind.HELD_VOTES;
import static dev.labrys.cluster.Tactic.Kind.LATE_REQUESTS;
import static dev.labrys.cluster.Tactic.Kind.OLD_APPENDS;
import static dev.labrys.cluster.Tactic.Kind.REPLAYS;
import static dev.labrys.cluster.Tactic.Kind.SLOW_SNAPSHOTS;

import dev.labrys.cluster.Tactic;
import dev.labrys.history.record.node.Envelope;
import dev.labrys.sdk.node.Summary;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The messages that the [Adversary] holds back. Times are in election timeouts.
final class HeldMessages {
  private static final double SPACING = 0.002;

  private final Tactics tactics;
  private final Set<Held> held = new LinkedHashSet<>();

  /// Whether the votes of each term pass unhindered, so that some elections succeed.
  private final Map<Long, Boolean> calmTerms = new HashMap<>();

  /// The last append request of each node, by its receiver.
  private final Map<Integer, Map<Integer, Runnable>> lastAppends = new HashMap<>();

  private record Held(long number, int receiver, long index, Tactic.Kind tactic, Runnable pass) {
    Held(Envelope envelope, Tactic.Kind tactic, Runnable pass) {
      this(
          envelope.number(),
          envelope.message().to(),
          envelope.message().summary().index(),
          tactic,
          pass);
    }
  }

  HeldMessages(Tactics tactics) {
    this.tactics = tactics;
  }

  void route(Envelope envelope, Runnable pass, Runnable drop, Runnable reset) {
    Summary message = envelope.message().summary();
    int receiver = envelope.message().to();
    if (message.isRequest() && message.index() > 0 && tactics.takes(SLOW_SNAPSHOTS)) {
      // The receiver gets this request while it is still installing the snapshot.
      to(receiver, SLOW_SNAPSHOTS).forEach(this::release);
    }
    if (message.kind() == Summary.Kind.APPEND_RESPONSE && message.isOk()) {
      to(envelope.from(), LATE_REQUESTS).stream()
          .filter(request -> request.index() < message.index() && tactics.chance(30))
          .forEach(this::release);
    }
    boolean isVote =
        message.kind() == Summary.Kind.VOTE_REQUEST || message.kind() == Summary.Kind.VOTE_RESPONSE;
    if (isVote
        && !calmTerms.computeIfAbsent(message.term(), _ -> tactics.chance(25))
        && tactics.takes(HELD_VOTES)) {
      holdVote(new Held(envelope, HELD_VOTES, pass));
    } else if (isLate(message)) {
      reset.run();
      hold(new Held(envelope, LATE_REQUESTS, pass), 4, 8);
    } else if (message.kind() == Summary.Kind.SNAPSHOT_REQUEST && tactics.takes(SLOW_SNAPSHOTS)) {
      hold(new Held(envelope, SLOW_SNAPSHOTS, tactics.chance(25) ? drop : pass), 0, 2);
    } else if (tactics.takes(HELD_REPLIES) && (!message.isRequest() || tactics.chance(25))) {
      hold(new Held(envelope, HELD_REPLIES, pass), 0, message.isRequest() ? 2 : 6);
    } else {
      pass.run();
      if (message.kind() == Summary.Kind.APPEND_REQUEST) {
        lastAppends.computeIfAbsent(envelope.from(), _ -> new TreeMap<>()).put(receiver, pass);
      } else if (!message.isRequest() && tactics.takes(REPLAYS)) {
        Held copy = new Held(envelope, REPLAYS, pass);
        held.add(copy);
        tactics.after(1, 4, () -> held.remove(copy));
      }
    }
  }

  /// Draws whether to deliver a request late. Appends get a lower chance, because they are far more
  /// frequent than snapshots.
  private boolean isLate(Summary message) {
    return switch (message.kind()) {
      case SNAPSHOT_REQUEST -> tactics.takes(LATE_REQUESTS);
      case APPEND_REQUEST ->
          message.index() > 0 && tactics.takes(LATE_REQUESTS) && tactics.chance(10);
      default -> false;
    };
  }

  /// Holds a vote message until a deadline, or until it can race with another vote message to the
  /// same node.
  private void holdVote(Held vote) {
    hold(vote, 0.05, 1);
    List<Held> rivals = to(vote.receiver(), HELD_VOTES);
    if (rivals.size() > 1 && tactics.chance(50)) {
      double spread = 1.0 / tactics.any(10, 100, 1_000, 10_000);
      rivals.forEach(each -> tactics.after(0, spread, () -> release(each)));
    }
  }

  private void hold(Held message, double min, double max) {
    held.add(message);
    tactics.after(min, max, () -> release(message));
  }

  /// Delivers the replies and copies for a node, in roughly their original order.
  void releaseReplies(int receiver) {
    List<Held> replies =
        held.stream()
            .filter(each ->
                each.receiver() == receiver
                    && (each.tactic() == HELD_REPLIES || each.tactic() == REPLAYS))
            .toList();
    for (int i = 0; i < replies.size(); i++) {
      Held reply = replies.get(i);
      tactics.after(i * SPACING, i * SPACING, () -> release(reply));
    }
  }

  /// Repeats the requests that a new leader sent in an earlier term. The answers carry its current
  /// term, so it can't discard them as outdated.
  void repeatAppends(int leader) {
    for (Runnable pass : lastAppends.getOrDefault(leader, Map.of()).values()) {
      if (tactics.takes(OLD_APPENDS)) {
        pass.run();
      }
    }
  }

  void releaseDisabled() {
    held.stream().filter(each -> !tactics.has(each.tactic())).toList().forEach(this::release);
  }

  private List<Held> to(int receiver, Tactic.Kind tactic) {
    return held.stream()
        .filter(each -> each.receiver() == receiver && each.tactic() == tactic)
        .toList();
  }

  private void release(Held message) {
    if (held.remove(message)) {
      message.pass().run();
    }
  }
}
