package dev.labrys.harness.explain.story;

import dev.labrys.checker.run.excuse.ContinuationPastViolation;
import dev.labrys.checker.run.raft.RaftInvariantChecker;
import dev.labrys.checker.run.raft.Waivers;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.Envelope;
import dev.labrys.history.record.node.Observer;
import dev.labrys.history.record.node.ViolationException;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import dev.labrys.simulator.ReplicaState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The recorded events of a run, grouped into [Moment]s that are linked by their [Message]s.
///
/// The events also pass through the invariants again, which shows where each was violated. A second
/// set of invariants checks the adapter's estimates, which proves nothing, but may point to a step
/// closer to the bug.
final class ReplayedExecution implements Observer {
  /// If there are more moments, the older half is discarded.
  private static final int MAX_MOMENTS = 400_000;

  private static final int MAX_RECEIPTS = 1_000;

  private final Set<Feature> features;

  /// The names of the nodes that are not initial voters.
  final Set<String> newNodes = new TreeSet<>();

  /// What a server lacks when it starts after a power loss.
  final Map<Moment, String> losses = new LinkedHashMap<>();

  private final List<Moment> moments = new ArrayList<>();
  private final List<NodeCursor> nodes;
  private final Map<Long, Message> messages = new HashMap<>();

  /// The requests of each client call, by the time of the end.
  private final Map<Long, List<Long>> completions = new HashMap<>();

  private final Set<Long> membershipRequests = new HashSet<>();
  private final AdapterEstimateFilter estimates;
  private final Check reported;
  private final Check estimated;
  private @Nullable Moment lastActive;
  private @Nullable Envelope arriving;

  private long order;
  private long steps;
  private long sends;
  private long deliveries;
  private long endNanos;

  /// A violation, and the moment that revealed it.
  ///
  /// @param read the last read that the node had served in that moment; 0 for none
  record Breach(ViolationException violation, Moment moment, long read) {}

  /// Where a node is in the recording.
  private static final class NodeCursor {
    private final UnansweredPeerRequests requests = new UnansweredPeerRequests();

    /// The writes that each pending sync covers, and those that are not synced.
    private final Deque<List<Moment.Write>> syncs = new ArrayDeque<>();

    private final List<Moment.Write> unsynced = new ArrayList<>();

    /// The most recent messages and requests, by their position since the node started.
    private final TreeMap<Long, Moment> receipts = new TreeMap<>();

    private @Nullable Moment current;
    private String fields = "";
    private Output.@Nullable Fsync fsync;
    private long step;
    private boolean hasPanicked;

    /// Returns the writes that no completed sync covers.
    ///
    /// @param file empty for all files
    private List<Moment.Write> pendingWrites(String file) {
      unsynced.removeIf(Moment.Write::isSynced);
      return unsynced.stream().filter(write -> file.isEmpty() || file.equals(write.file)).toList();
    }
  }

  /// Checks invariants up to their first violation.
  private final class Check {
    private @Nullable RaftInvariantChecker invariants;

    /// The first violation of each property.
    private final Map<String, Breach> breaches = new LinkedHashMap<>();

    private void accept(Consumer<Observer> event) {
      try {
        if (invariants != null) {
          event.accept(invariants);
        }
      } catch (ViolationException e) {
        invariants = ContinuationPastViolation.isPossible(e.property()) ? invariants : null;
        if (this == reported && lastActive != null) {
          lastActive.breaksRule |= has(Feature.PROCESS) || !lastActive.isEventful();
        }
        lastActive()
            .ifPresent(
                moment -> breaches.putIfAbsent(e.property(), new Breach(e, moment, moment.read)));
      } catch (AdapterException _) {
        invariants = null;
      }
    }
  }

  ReplayedExecution(
      Set<Feature> features, int size, AdapterEstimateFilter estimates, Waivers waivers) {
    this.estimates = estimates;
    List<Integer> members = IntStream.rangeClosed(1, size).boxed().toList();
    this.features = features;
    this.nodes = members.stream().map(_ -> new NodeCursor()).toList();
    this.reported = new Check();
    this.estimated = new Check();
    reported.invariants =
        new RaftInvariantChecker(
            features, members, members.stream().map(node -> "n" + node).toList(), waivers);
    if (estimates.includeLogs()) {
      Set<Feature> assumed = EnumSet.of(Feature.STATE, Feature.LOG);
      features.stream().filter(Feature.MESSAGES::equals).forEach(assumed::add);
      estimated.invariants = new RaftInvariantChecker(assumed, members, size);
    }
  }

  @Override
  public void received(long nanos, Envelope envelope) {
    arriving = envelope;
    check(observer -> observer.received(nanos, envelope));
  }

  @Override
  public void input(long nanos, int node, Input input) {
    NodeCursor cursor = nodes.get(node - 1);
    cursor.step = ++steps;
    Moment moment = begin(nanos, node, input);
    lastActive = moment;
    Message message = arriving == null ? null : messages.get(arriving.number());
    arriving = null;
    if (input instanceof Input.Start start) {
      cursor.receipts.clear();
      if (!start.members().isEmpty() && !start.members().contains(node)) {
        newNodes.add("n" + node);
      }
    } else if (input instanceof Input.Message || input instanceof Input.Request) {
      cursor.receipts.put(cursor.receipts.isEmpty() ? 1 : cursor.receipts.lastKey() + 1, moment);
      cursor.receipts.headMap(cursor.receipts.lastKey() - MAX_RECEIPTS).clear();
    }
    if (input instanceof Input.SetMembers change) {
      membershipRequests.add(change.id());
    }
    if (message != null) {
      moment.received = message;
      moment.deliveries = ++deliveries;
      // Real nodes don't identify their messages, so equal ones can't be told apart.
      moment.isDuplicate = message.receiver != null && !has(Feature.UNORDERED);
      message.receiver = Objects.requireNonNullElse(message.receiver, moment);
      if (message.summary.isRequest()) {
        cursor.requests.add(message);
      }
    } else if (input instanceof Input.Synced(long id)
        && id != Input.Synced.FAILED
        && !cursor.syncs.isEmpty()) {
      cursor.syncs.remove().forEach(write -> write.syncAt(nanos));
    }
    check(observer -> observer.input(nanos, node, input));
  }

  private Moment begin(long nanos, int node, @Nullable Input input) {
    NodeCursor cursor = nodes.get(node - 1);
    order += 2;
    Moment moment =
        new Moment(
            order,
            nanos,
            node,
            input,
            cursor.current == null ? ReplicaState.INITIAL : cursor.current.after);
    moment.deliveries = deliveries;
    moment.step = cursor.step;
    cursor.current = moment;
    if (moments.size() == MAX_MOMENTS) {
      discard(moments.subList(0, MAX_MOMENTS / 2));
    }
    moments.add(moment);
    return moment;
  }

  private void discard(List<Moment> old) {
    long end = old.getLast().order;
    messages.values().removeIf(message -> message.sender.order <= end);
    // Otherwise, a chain of messages would keep them all in memory.
    for (Moment moment : old) {
      moment.received = null;
      moment.sent.clear();
    }
    old.clear();
  }

  @Override
  public void output(long nanos, int node, Output output) {
    NodeCursor cursor = resume(nanos, node);
    Moment moment = Objects.requireNonNull(cursor.current);
    switch (output) {
      case Output.Send send -> send(nanos, cursor, moment, send);
      // An adapter refuses a membership request until it is done, which says nothing.
      case Output.Reply reply when membershipRequests.remove(reply.id()) -> {}
      case Output.Reply reply -> moment.replies.add(reply);
      case Output.Source(String location) -> moment.source = location;
      case Output.Fields(String text) when has(Feature.PROCESS) -> losses.put(moment, text);
      case Output.Fields(String text) -> cursor.fields = text;
      case Output.Cause(long input) -> attribute(nanos, cursor, moment, input);
      case Output.Write write -> {
        moment.writes.add(new Moment.Write(write.file(), nanos));
        cursor.unsynced.add(moment.writes.getLast());
      }
      case Output.Sync sync -> cursor.syncs.add(cursor.pendingWrites(sync.file()));
      case Output.Fsync sync -> cursor.fsync = sync;
      case Output.Estimate(Event estimate) ->
          estimates
              .credible(estimate)
              .ifPresent(event -> {
                moment.after = moment.after.after(event);
                estimated.accept(observer -> observer.output(nanos, node, withoutVote(event)));
              });
      case Output.Crash _ -> {
        cursor.hasPanicked = true;
        moment.panics = true;
      }
      // A state that is reported only at startup would soon be outdated, and voters are only
      // proposed.
      case Event.State _, Event.Members _ when has(Feature.VOTES) && !has(Feature.STATE) -> {}
      case Event event -> record(moment, event);
      case Output.SetTimer _,
          Output.CancelTimer _,
          Output.Print _,
          Output.Probe _,
          Output.InjectedError _,
          Output.Ran _,
          Output.Abort _,
          Output.Via _,
          Output.Close _ -> {}
    }
    reported.accept(observer -> observer.output(nanos, node, output));
    if (output instanceof Output.Send) {
      estimated.accept(observer -> observer.output(nanos, node, output));
    }
  }

  /// Starts a new moment within a step, and moves the input that causes it there.
  private void attribute(long nanos, NodeCursor cursor, Moment current, long number) {
    Moment receipt = cursor.receipts.get(number);
    // The current moment may already be that of this input. But if the node has acted before its
    // first Output.Cause in this step, a timer caused that, and the input needs a new moment.
    if (current.equals(receipt) && (current.isAttributed || !current.hasActed())) {
      current.isAttributed = true;
      return;
    }
    Moment next = begin(nanos, current.node, new Input.Timer(0));
    next.isAttributed = true;
    lastActive = next;
    if (receipt == null) {
      return;
    }
    next.input = receipt.input;
    next.received = receipt.received;
    next.isDuplicate = receipt.isDuplicate;
    cursor.receipts.put(number, next);
    // Unless a node attributes all of its changes, any since the arrival may be due to this input.
    next.isContinuation =
        receipt.isAttributed
            && (receipt.hasActed()
                || receipt.isContinuation
                || (!hasEstimates() && !receipt.after.equals(next.before)));
    if (!next.isContinuation) {
      receipt.input = new Input.Timer(0);
      receipt.received = null;
      if (next.received != null) {
        next.received.receiver = next;
      }
    }
  }

  /// Notes that a node is executing, and therefore no longer waits for an `fsync`.
  private NodeCursor resume(long nanos, int node) {
    endNanos = nanos;
    NodeCursor cursor = nodes.get(node - 1);
    if (cursor.current == null) {
      throw new IllegalArgumentException("n%d acts before it has started".formatted(node));
    }
    if (cursor.fsync != null) {
      cursor.pendingWrites(cursor.fsync.file()).forEach(write -> write.syncAt(nanos));
      cursor.fsync = null;
    }
    cursor.current.endNanos = nanos;
    lastActive = cursor.current;
    return cursor;
  }

  /// Votes are checked on messages only, because a candidate may safely give up its own.
  private static Event withoutVote(Event event) {
    return event instanceof Event.State(long term, _, Event.Role role, long commit)
        ? new Event.State(term, Event.State.UNKNOWN_VOTE, role, commit)
        : event;
  }

  private void record(Moment moment, Event event) {
    switch (event) {
      case Event.Apply apply -> moment.deliver(apply.index(), false);
      case Event.Restore(long index) -> moment.deliver(index, true);
      case Event.Config config -> moment.configs.add(config.index());
      case Event.Read(long request, _) -> {
        moment.read = request;
        moment.reads++;
      }
      default -> {}
    }
    // An estimated state says more than a reported one, but may not show an election yet.
    ReplicaState known = moment.after;
    if (!hasEstimates() || !(event instanceof Event.State state)) {
      moment.after = known.after(event);
    } else if (state.role() == Event.Role.LEADER && state.term() == known.term()) {
      moment.after =
          known.after(
              new Event.State(state.term(), known.vote(), state.role(), known.commitIndex()));
    }
  }

  private void send(long nanos, NodeCursor cursor, Moment moment, Output.Send send) {
    Message message = new Message(moment, nanos, send, cursor.fields, moment.source);
    cursor.fields = "";
    moment.source = "";
    moment.sent.add(message);
    messages.put(++sends, message);
    cursor.requests.match(message);
  }

  @Override
  public void stepped(long nanos, int node) {
    resume(nanos, node);
    check(observer -> observer.stepped(nanos, node));
  }

  @Override
  public void dropped(long nanos, Envelope envelope) {
    Message message = messages.get(envelope.number());
    if (message != null) {
      message.isDropped = true;
    }
  }

  @Override
  public void crashed(long nanos, int node) {
    NodeCursor cursor = nodes.get(node - 1);
    Moment crash = begin(nanos, node, null);
    crash.writes.addAll(cursor.pendingWrites(""));
    crash.isPanic = cursor.hasPanicked;
    cursor.hasPanicked = false;
    cursor.fsync = null;
    cursor.requests.clear();
    cursor.syncs.clear();
    cursor.unsynced.clear();
    check(observer -> observer.crashed(nanos, node));
  }

  @Override
  public void completed(long nanos, int node, long request) {
    completions.computeIfAbsent(nanos, _ -> new ArrayList<>(1)).add(request);
  }

  private void check(Consumer<Observer> event) {
    reported.accept(event);
    estimated.accept(event);
  }

  /// Returns whether the nodes report something, or estimate it.
  boolean has(Feature feature) {
    return features.contains(feature) || (estimates.includeLogs() && feature == Feature.LOG);
  }

  boolean hasEstimates() {
    return estimates.exist();
  }

  /// Returns the numbers of the nodes.
  Stream<Integer> nodes() {
    return IntStream.rangeClosed(1, nodes.size()).boxed();
  }

  /// Returns all moments, in order.
  List<Moment> moments() {
    return moments;
  }

  /// Returns the eventful moments up to and including `end`, the latest first.
  Stream<Moment> until(Moment end) {
    return moments.reversed().stream()
        .filter(moment -> moment.order <= end.order && moment.isEventful());
  }

  /// Returns the last moment in which a node executed. A violation ends a simulation there.
  Optional<Moment> lastActive() {
    return Optional.ofNullable(lastActive)
        .flatMap(last -> until(last).filter(moment -> moment.node == last.node).findFirst());
  }

  /// Returns the time at which a node last executed.
  long endNanos() {
    return endNanos;
  }

  Optional<Breach> breach(String property) {
    return Optional.ofNullable(reported.breaches.get(property));
  }

  /// Returns the first violation according to the adapter's estimates, if it concerns the logs.
  /// Roles are estimated too roughly.
  Optional<Breach> estimatedBreach() {
    return estimated.breaches.values().stream()
        .findFirst()
        .filter(breach -> !breach.violation().indexes().isEmpty());
  }

  /// Returns the IDs of the attempts of the client call that ended at a time.
  List<Long> requestsCompletedAt(long nanos) {
    return completions.getOrDefault(nanos, List.of());
  }

  /// Returns the moments of a node in the term in which `end` begins, the latest first.
  Stream<Moment> inTerm(Moment end) {
    return until(end)
        .filter(moment -> moment.node == end.node)
        .takeWhile(moment -> moment.equals(end) || moment.after.term() == end.before.term());
  }

  /// Returns the responses to vote requests that a new leader has received in its term.
  List<Moment> ballots(Moment elected) {
    return until(elected)
        .filter(moment -> moment.node == elected.node)
        .takeWhile(moment -> moment.before.term() == elected.after.term())
        .filter(moment -> moment.receives(Summary.Kind.VOTE_RESPONSE))
        .toList()
        .reversed();
  }

  /// Returns the last acknowledgment from each follower that a leader has received in its term.
  List<Moment> acknowledgments(Moment commit) {
    Set<Integer> followers = new HashSet<>();
    return until(commit)
        .filter(moment -> moment.node == commit.node)
        .takeWhile(moment -> moment.before.role() == Event.Role.LEADER && !moment.isStart())
        .filter(moment ->
            moment.received != null
                && moment.received.isAcknowledgment()
                && followers.add(moment.received.from()))
        .toList();
  }
}
