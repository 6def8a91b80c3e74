package dev.labrys.simulator;

import static dev.labrys.cluster.Tactic.Kind.CHOSEN_CANDIDATES;
import static dev.labrys.cluster.Tactic.Kind.HANDOVERS;
import static dev.labrys.cluster.Tactic.Kind.HELD_REPLIES;
import static dev.labrys.cluster.Tactic.Kind.HELD_VOTES;
import static dev.labrys.cluster.Tactic.Kind.HIDDEN_COMMITS;
import static dev.labrys.cluster.Tactic.Kind.LATE_FOLLOWERS;
import static dev.labrys.cluster.Tactic.Kind.LEADER_RESTARTS;
import static dev.labrys.cluster.Tactic.Kind.LOST_CHANGES;
import static dev.labrys.cluster.Tactic.Kind.PARTIAL_REPLICATION;
import static dev.labrys.cluster.Tactic.Kind.RACING_REQUESTS;
import static dev.labrys.cluster.Tactic.Kind.REQUESTS;
import static dev.labrys.cluster.Tactic.Kind.SHORT_TERMS;
import static dev.labrys.cluster.Tactic.Kind.STALE_FOLLOWERS;
import static dev.labrys.cluster.Tactic.Kind.STALE_LEADERS;
import static dev.labrys.cluster.Tactic.Kind.VOTER_RESTARTS;

import dev.labrys.cluster.Tactic;
import dev.labrys.history.record.node.Envelope;
import dev.labrys.history.record.node.Situation;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Summary;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Steers a simulated cluster into rare states, by deciding the fate of each message and when
/// leaders change.
///
/// Some bugs need several leaders in a row to fail at exactly the right moment, which faults at
/// random times rarely achieve. The adversary reacts to the protocol instead. The network passes
/// messages between nodes to [#route], which delivers them, drops them, or leaves them in
/// [HeldMessages]. At the first append or snapshot of a new term, the adversary draws which
/// followers that leader will reach, how many writes it gets, and when it is deposed.
///
/// Each behavior is a [Tactic] that a fault enables, and [Tactics] draws the choices from the seed,
/// so these runs replay and shrink like any others. For example, four tactics together can produce
/// the conflicting logs of Figure 8 in the Raft paper:
///
/// 1. `REQUESTS` sends a write to the leader n1, and `PARTIAL_REPLICATION` keeps the entry from a
///    majority.
/// 2. `SHORT_TERMS` deposes n1 by dropping all its appends.
/// 3. `CHOSEN_CANDIDATES` speeds up the clock of n5, which times out first and is elected. It gets
///    another entry at the same index, and is deposed in the same way.
/// 4. The adversary now prefers a candidate that can win and would overwrite that entry, such as
///    n1.
///
/// The adversary does only what Raft must tolerate: it drops, delays, repeats and reorders
/// messages, restarts nodes, sends requests for a key of its own, asks for transfers, and changes
/// the rates of clocks. It knows nodes only by their message summaries and events. Times in this
/// class are in election timeouts.
final class Adversary {
  private static final String KEY = "adversary";

  // The clock rates of a leader, the next candidate, and a leader that must not notice its
  // successor.
  private static final int LEADER_SPEED = 3;
  private static final int CANDIDATE_SPEED = 8;
  private static final double STALE_SPEED = 0.1;

  /// Twice the longest latency of a healthy link.
  private static final int RACE_NANOS = 2_000_000;

  private final Simulation simulation;
  private final SituationDetector situations;
  private final Tactics tactics;
  private final HeldMessages held;
  private final boolean canRequest;
  private final List<Integer> nodes;
  private final TreeMap<Long, Reign> reigns = new TreeMap<>();
  private final Map<Long, Set<Integer>> candidates = new HashMap<>();

  /// The last term that each node may hear of, while later ones are hidden from it.
  private final Map<Integer, Long> horizons = new HashMap<>();

  /// The term in which each node is left behind. It hears nothing until that leader has stepped
  /// down.
  private final Map<Integer, Reign> staleFollowers = new HashMap<>();

  /// The nodes that are cut off during a membership change.
  private final Set<Integer> cutOff = new HashSet<>();

  private boolean isChangeLost;
  private IntConsumer onRestart = _ -> {};
  private long writes;

  /// The term of one leader.
  private static final class Reign {
    private final int leader;
    private final long term;
    private List<Integer> unreachable = List.of();
    private List<Integer> late = List.of();
    private boolean hidesCommit;
    private boolean isDeposed;

    private Reign(int leader, long term) {
      this.leader = leader;
      this.term = term;
    }
  }

  /// @param canRequest whether nodes understand `get` and `put`
  Adversary(Simulation simulation, SituationDetector situations, boolean canRequest) {
    this.simulation = simulation;
    this.situations = situations;
    this.canRequest = canRequest;
    this.tactics = new Tactics(simulation);
    this.held = new HeldMessages(tactics);
    this.nodes = IntStream.rangeClosed(1, simulation.size()).boxed().toList();
    challengeAt(Situation.NEW_LEADER);
    challengeAt(Situation.SUPERSEDED_LEADER);
  }

  /// Whenever a situation is reached, sends a read to its leader, followed by the replies that were
  /// held.
  private void challengeAt(Situation situation) {
    situations.afterNext(
        Optional.of(situation),
        (leader, _) -> {
          challengeAt(situation);
          read(leader);
          held.releaseReplies(leader);
        });
  }

  /// Replaces the tactics, and ends the effects of those that are no longer among them.
  void set(List<Tactic> next, IntConsumer restartListener) {
    onRestart = restartListener;
    tactics.set(next);
    held.releaseDisabled();
    if (!tactics.has(CHOSEN_CANDIDATES)) {
      nodes.forEach(node -> simulation.node(node).clock().setSpeed(1));
    }
    if (!tactics.has(STALE_LEADERS)) {
      horizons.clear();
    }
    if (tactics.isEmpty()) {
      reigns.clear();
    }
  }

  /// Decides the fate of a message, and calls either `pass` or `drop`, now or later.
  ///
  /// @param connection the connection of the message, if it has one
  void route(Envelope envelope, @Nullable SimConnection connection, Runnable pass, Runnable drop) {
    Summary message = envelope.message().summary();
    if (message.kind() == Summary.Kind.VOTE_REQUEST) {
      tactics.sawCampaign();
    }
    if (tactics.isEmpty() || envelope.from() == envelope.message().to()) {
      pass.run();
      return;
    }
    observe(envelope.from(), message);
    if (isCutOff(envelope) || isBlocked(envelope.message().to(), message)) {
      drop.run();
    } else {
      raceWithStepDown(envelope.message().to(), message);
      held.route(envelope, pass, drop, connection == null ? () -> {} : connection::reset);
    }
  }

  /// May send a write and a read to a leader just as it hears of a later term. A leader that is
  /// stepping down must neither act on a request in the new term, nor forget it.
  private void raceWithStepDown(int receiver, Summary message) {
    ReplicaState state = situations.state(receiver);
    if (state.isLeader() && message.term() > state.term() && tactics.takes(RACING_REQUESTS)) {
      simulation.after(tactics.below(RACE_NANOS), () -> write(receiver));
      simulation.after(tactics.below(RACE_NANOS), () -> read(receiver));
    }
  }

  /// Interferes with a membership change. It may let the change reach nobody, only the nodes that
  /// it concerns, or only the others, before its leader is replaced. A prompt retry would repair
  /// whatever that leaves behind, so requests are withheld for a while.
  void beforeMembershipChange(int leader, List<Integer> voters) {
    if (!tactics.takes(LOST_CHANGES)) {
      return;
    }
    isChangeLost = true;
    if (tactics.chance(33)) {
      cutOff.add(leader);
    } else {
      ReplicaState state = situations.state(leader);
      boolean reachesSubjects = tactics.chance(50);
      nodes.stream()
          .filter(node -> node != leader)
          .filter(node -> reachesSubjects == (state.hasVoter(node) == voters.contains(node)))
          .forEach(cutOff::add);
      tactics.after(0.05, 0.5, () -> cutOff.add(leader));
    }
    tactics.after(2, 3, cutOff::clear);
    tactics.after(4, 5, () -> isChangeLost = false);
  }

  boolean withholdsChanges() {
    return isChangeLost && tactics.has(LOST_CHANGES);
  }

  private boolean isCutOff(Envelope envelope) {
    return withholdsChanges()
        && (cutOff.contains(envelope.from()) || cutOff.contains(envelope.message().to()));
  }

  private void observe(int sender, Summary message) {
    long term = message.term();
    if (isReplication(message) && (reigns.isEmpty() || term > reigns.lastKey())) {
      begin(new Reign(sender, term));
    } else if (message.kind() == Summary.Kind.VOTE_REQUEST) {
      candidates.computeIfAbsent(term, _ -> new HashSet<>()).add(sender);
      setSpeed(sender, 1);
    } else if (message.kind() == Summary.Kind.VOTE_RESPONSE
        && message.isOk()
        && candidates.getOrDefault(term, Set.of()).size() > 1) {
      simulation.after(0, () -> restart(sender, VOTER_RESTARTS));
    }
  }

  private boolean isBlocked(int receiver, Summary message) {
    Reign last = staleFollowers.get(receiver);
    if (last != null && tactics.has(STALE_FOLLOWERS)) {
      return message.term() != last.term || situations.state(last.leader).term() == last.term;
    }
    if (message.term() > horizons.getOrDefault(receiver, Long.MAX_VALUE)) {
      return true;
    }
    Reign reign = isReplication(message) ? reigns.get(message.term()) : null;
    if (reign != null && isWithheld(receiver, reign)) {
      return true;
    }
    if (reign == null || horizons.containsKey(receiver)) {
      return false;
    }
    // A follower in a later term only rejects the message, and its answer is worth delivering.
    boolean isAnswered =
        tactics.has(HELD_REPLIES) && situations.state(receiver).term() > reign.term;
    return !isAnswered
        && ((reign.isDeposed && tactics.has(SHORT_TERMS))
            || (tactics.has(PARTIAL_REPLICATION) && reign.unreachable.contains(receiver)));
  }

  private boolean isWithheld(int receiver, Reign reign) {
    return situations.state(reign.leader).hasCommittedInTerm()
        ? reign.hidesCommit && tactics.has(HIDDEN_COMMITS)
        : reign.late.contains(receiver) && tactics.has(LATE_FOLLOWERS);
  }

  private static boolean isReplication(Summary message) {
    return message.kind() == Summary.Kind.APPEND_REQUEST
        || message.kind() == Summary.Kind.SNAPSHOT_REQUEST;
  }

  /// Decides whom a leader reaches, how many entries it gets, and how long it lasts.
  private void begin(Reign reign) {
    reigns.put(reign.term, reign);
    held.repeatAppends(reign.leader);
    // Followers with conflicting entries come last, so that those survive.
    List<Integer> followers =
        others(
            reign.leader, Comparator.comparing(node -> log(node).conflictsWith(log(reign.leader))));
    int reached =
        tactics.takes(PARTIAL_REPLICATION)
            ? tactics.any(
                0,
                0,
                0,
                nodes.size() / 2,
                nodes.size() / 2,
                nodes.size() / 2,
                tactics.below(nodes.size()))
            : followers.size();
    reign.unreachable = followers.subList(reached, followers.size());
    if (tactics.takes(LATE_FOLLOWERS)) {
      reign.late =
          followers.stream().filter(node -> hasOtherEntries(node, reign.leader)).limit(1).toList();
    }
    reign.hidesCommit = reign.late.isEmpty() && tactics.takes(HIDDEN_COMMITS);
    nodes.forEach(node -> setSpeed(node, node == reign.leader ? LEADER_SPEED : 1));
    double length =
        (reached == 0 ? 0.15 : 1.2) / (tactics.has(CHOSEN_CANDIDATES) ? LEADER_SPEED : 1);
    for (int count = tactics.any(0, 0, 0, 0, 1, 1, 1, 2, 4, 8); count > 0; count--) {
      tactics.after(0, length / 3, () -> write(reign.leader));
    }
    tactics.after(0, length / 2, () -> read(1 + tactics.below(nodes.size())));
    tactics.after(length / 10, length, () -> depose(reign));
  }

  private void depose(Reign reign) {
    if (!tactics.takes(SHORT_TERMS)) {
      if (isLatest(reign)) {
        tactics.after(0.1, 1, () -> depose(reign));
      }
      return;
    }
    reign.isDeposed = true;
    if (isLatest(reign)) {
      boolean handsOver = tactics.takes(HANDOVERS);
      if (!handsOver && tactics.chance(30)) {
        write(reign.leader);
      }
      if (horizons.isEmpty() && tactics.takes(STALE_LEADERS)) {
        hideSuccessors(reign);
      } else {
        restart(reign.leader, LEADER_RESTARTS);
      }
      if (horizons.isEmpty() && staleFollowers.isEmpty() && tactics.takes(STALE_FOLLOWERS)) {
        leaveFollowerBehind(reign);
      }
      if (handsOver) {
        handOver(reign.leader);
      }
      chooseCandidates(reign);
    }
  }

  private void leaveFollowerBehind(Reign reign) {
    int follower =
        others(
                reign.leader,
                Comparator.comparing(node -> situations.state(node).term() != reign.term))
            .getFirst();
    staleFollowers.put(follower, reign);
    write(reign.leader);
    tactics.after(1.5, 3, staleFollowers::clear);
  }

  private boolean isStale(int node) {
    return horizons.containsKey(node) || staleFollowers.containsKey(node);
  }

  /// Starts the next election without waiting for a timeout, and so within the leader's lease.
  private void handOver(int leader) {
    if (simulation.features().contains(Feature.TRANSFER)) {
      others(leader, Comparator.comparing(node -> log(node).isBehind(log(leader)))).stream()
          .filter(node -> !isStale(node) && situations.state(leader).hasVoter(node))
          .findFirst()
          .ifPresent(target ->
              simulation.node(leader).call(id -> new Input.Transfer(id, target), _ -> {}));
    }
  }

  private boolean isLatest(Reign reign) {
    return !reigns.isEmpty() && reigns.lastEntry().getValue().equals(reign);
  }

  /// Leaves a leader with nodes that the others don't need for a quorum.
  private void hideSuccessors(Reign reign) {
    ReplicaState state = situations.state(reign.leader);
    List<Integer> others = others(reign.leader, Comparator.comparing(state::hasVoter));
    int quorum = (int) nodes.stream().filter(state::hasVoter).count() / 2 + 1;
    if (others.size() >= quorum) {
      horizons.put(reign.leader, reign.term);
      others
          .subList(0, tactics.any(0, others.size() - quorum))
          .forEach(node -> horizons.put(node, reign.term));
      tactics.after(1, 3, horizons::clear);
    }
  }

  /// Until there is a new leader, makes one or two nodes time out first. A node that can win, and
  /// would overwrite the last leader's entries, is preferred.
  private void chooseCandidates(Reign last) {
    if (!isLatest(last) || !tactics.has(CHOSEN_CANDIDATES)) {
      return;
    }
    boolean isPicky = tactics.takes(CHOSEN_CANDIDATES);
    List<Integer> ranking =
        others(
            last.leader,
            Comparator.<Integer, Boolean>comparing(
                    node -> isStale(node) || situations.state(node).isLeader())
                .thenComparing(node -> isPicky && !canWin(node))
                .thenComparing(node -> isPicky && !hasOtherEntries(node, last.leader)));
    int rivals = tactics.has(HELD_VOTES) ? tactics.any(1, 2, 2) : 1;
    List<Integer> chosen = ranking.stream().limit(rivals).toList();
    nodes.forEach(node -> setSpeed(node, chosen.contains(node) ? CANDIDATE_SPEED : 1));
    tactics.after(0.3, 0.8, () -> chooseCandidates(last));
  }

  private boolean hasOtherEntries(int node, int leader) {
    return log(node).commonPrefix(log(leader)) < log(node).lastIndex();
  }

  private boolean canWin(int node) {
    return 2 * nodes.stream().filter(voter -> !log(node).isBehind(log(voter))).count()
        > nodes.size();
  }

  /// Returns all nodes but one, with ties in random order.
  private List<Integer> others(int excluded, Comparator<Integer> order) {
    return tactics.shuffled(nodes).stream().filter(node -> node != excluded).sorted(order).toList();
  }

  private ReplicaState.Log log(int node) {
    return situations.state(node).log();
  }

  private void setSpeed(int node, double factor) {
    if (tactics.has(CHOSEN_CANDIDATES)) {
      simulation.node(node).clock().setSpeed(isStale(node) ? STALE_SPEED : factor);
    }
  }

  private void restart(int number, Tactic.Kind tactic) {
    SimNode node = simulation.node(number);
    if (node.isUp() && !node.isPaused() && tactics.takes(tactic)) {
      onRestart.accept(number);
      node.restart();
    }
  }

  private void write(int node) {
    request(node, _ -> "put %s %d".formatted(KEY, ++writes));
  }

  /// Sends a read to a node. The read is not part of the history, but the invariants check it if
  /// the node reports when it is served.
  private void read(int node) {
    // A read that goes through the log would give every leader an entry of its own term.
    if (situations.areReadsReported()) {
      request(
          node,
          id -> {
            situations.readArrives(node, id);
            return "get " + KEY;
          });
    }
  }

  private void request(int node, LongFunction<String> command) {
    if (canRequest && tactics.takes(REQUESTS)) {
      simulation
          .node(node)
          .call(
              id -> new Input.Request(id, command.apply(id).getBytes(StandardCharsets.US_ASCII)),
              _ -> {});
    }
  }
}
