package dev.labrys.raft;

import dev.labrys.cluster.keyvalue.wire.Bytes;
import dev.labrys.history.Seed;
import dev.labrys.raft.Message.AppendAccepted;
import dev.labrys.raft.Message.AppendEntries;
import dev.labrys.raft.Message.Campaign;
import dev.labrys.raft.Message.RequestVote;
import dev.labrys.raft.Message.VoteReply;
import dev.labrys.raft.Status.RoleName;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The server under test, n1. The test plays the other servers.
///
/// Writes are persisted immediately unless the test delays them.
final class ServerUnderTest implements TestServer.World {
  static final ServerId N1 = new ServerId(1);
  static final ServerId N2 = new ServerId(2);
  static final ServerId N3 = new ServerId(3);
  static final ServerId N4 = new ServerId(4);
  static final ServerId N5 = new ServerId(5);

  static final long MILLI = 1_000_000;

  /// Only the features of Figure 2 of the paper.
  static final RaftOptions PLAIN =
      RaftOptions.parse(
          List.of("pre-vote=false", "check-quorum=false", "no-op=false", "reads=log"));

  private final RaftOptions options;
  private final List<Effect> done = new ArrayList<>();
  private final TestServer server;

  private ServerUnderTest(RaftOptions options, PersistentState stored) {
    this.options = options;
    this.server = new TestServer(N1, options, Rules.RAFT, stored, new Seed(1), this);
    server.start();
    server.performAll();
    done.clear();
  }

  /// Returns a follower that has just started with this persistent state.
  static ServerUnderTest of(RaftOptions options, PersistentState stored) {
    return new ServerUnderTest(options, stored);
  }

  /// Returns a new server in a cluster of `servers`.
  static ServerUnderTest fresh(RaftOptions options, int servers) {
    return of(options, PersistentState.initial(Configuration.ofVoters(servers)));
  }

  /// Returns a follower in `term` that has not voted, with a log in the notation of [Logs#ofTerms].
  static ServerUnderTest follower(RaftOptions options, int servers, long term, String terms) {
    return of(options, stored(Configuration.ofVoters(servers), term, terms));
  }

  static PersistentState stored(Configuration configuration, long term, String terms) {
    return new PersistentState(
        new HardState(term, ServerId.NONE), Snapshot.initial(configuration), Logs.ofTerms(terms));
  }

  /// Returns a candidate in the term after `term` that has requested votes.
  static ServerUnderTest candidate(RaftOptions options, int servers, long term, String terms) {
    ServerUnderTest subject = follower(options, servers, term, terms);
    subject.campaign();
    return subject;
  }

  /// Returns the unanimously elected leader of the term after `term`.
  static ServerUnderTest leader(RaftOptions options, int servers, long term, String terms) {
    ServerUnderTest subject = follower(options, servers, term, terms);
    subject.win();
    return subject;
  }

  Status status() {
    return server.status();
  }

  RoleName role() {
    return status().role();
  }

  long term() {
    return status().term();
  }

  LogView log() {
    return server.replica().log();
  }

  String terms() {
    return Logs.terms(log());
  }

  PersistentState stored() {
    return server.stored();
  }

  List<String> executed() {
    return server.executed();
  }

  long nowNanos() {
    return server.nowNanos();
  }

  long timerInNanos() {
    return server.timerAtNanos() - server.nowNanos();
  }

  @Override
  public void stepped(TestServer stepped, Input input, List<Effect> effects, Status before) {}

  @Override
  public void performed(TestServer performer, Effect effect) {
    if (!(effect instanceof Effect.SetTimer)) {
      done.add(effect);
    }
  }

  /// Handles `input`, completes its writes, and returns all effects in order, except timer updates.
  List<Effect> handle(Input input) {
    server.step(input);
    return finish();
  }

  private List<Effect> finish() {
    server.performAll();
    return takeEffects();
  }

  /// Returns the effects since the last call.
  private List<Effect> takeEffects() {
    List<Effect> taken = List.copyOf(done);
    done.clear();
    return taken;
  }

  /// Handles `input` without completing writes, and returns the effects that do not depend on them.
  List<Effect> handleWithSlowDisk(Input input) {
    server.step(input);
    server.performUpToWrite();
    return takeEffects();
  }

  /// Completes pending writes, and returns the effects that waited for them.
  List<Effect> completeWrites() {
    return finish();
  }

  List<Effect> receive(ServerId from, Message message) {
    return handle(new Input.Received(from, message));
  }

  /// Returns the replies to `message` from `from`.
  List<Message> replies(ServerId from, Message message) {
    return messages(receive(from, message), from);
  }

  /// Returns the only reply to `message` from `from`.
  Message reply(ServerId from, Message message) {
    List<Message> replies = replies(from, message);
    if (replies.size() != 1) {
      throw new AssertionError("expected one reply to %s, not %s".formatted(message, replies));
    }
    return replies.getFirst();
  }

  /// Returns the messages to `to` in `effects`.
  static List<Message> messages(List<Effect> effects, ServerId to) {
    List<Message> messages = new ArrayList<>();
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Send(ServerId receiver, Message message) when receiver.equals(to) ->
            messages.add(message);
        case Effect.SendImmediately(ServerId receiver, Message message) when receiver.equals(to) ->
            messages.add(message);
        default -> {}
      }
    }
    return messages;
  }

  static <T extends Message> List<T> messages(List<Effect> effects, ServerId to, Class<T> type) {
    return messages(effects, to).stream().filter(type::isInstance).map(type::cast).toList();
  }

  static <T extends Effect> List<T> only(List<Effect> effects, Class<T> type) {
    return effects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /// Advances time to the timer's deadline, and fires it.
  List<Effect> fireTimer() {
    server.fireTimer();
    return finish();
  }

  /// Advances time, firing timers as they expire.
  List<Effect> advance(long nanos) {
    long end = server.nowNanos() + nanos;
    List<Effect> all = new ArrayList<>();
    while (server.timerAtNanos() <= end) {
      all.addAll(fireTimer());
    }
    server.advanceTo(end);
    return all;
  }

  /// Advances time until the status satisfies `wanted`.
  List<Effect> advanceUntil(Predicate<Status> wanted) {
    for (int timers = 0; timers < 100; timers++) {
      List<Effect> effects = fireTimer();
      if (wanted.test(status())) {
        return effects;
      }
    }
    throw new AssertionError("condition never reached: " + status());
  }

  /// Lets the election timeout elapse, and returns the effects of starting an election or a
  /// pre-vote.
  List<Effect> campaign() {
    long term = term();
    return advanceUntil(status -> status.role() == RoleName.PRE_CANDIDATE || status.term() > term);
  }

  /// Grants all votes, and returns the first effects of the new leader.
  List<Effect> win() {
    List<Effect> effects = campaign();
    for (int rounds = 0; rounds < 3 && role() != RoleName.LEADER; rounds++) {
      List<Effect> next = new ArrayList<>();
      for (Effect effect : effects) {
        if (effect instanceof Effect.Send(ServerId to, RequestVote request)) {
          next.addAll(receive(to, grant(request)));
        }
      }
      effects = next;
    }
    if (role() != RoleName.LEADER) {
      throw new AssertionError("not elected: " + status());
    }
    return effects;
  }

  /// Returns a granted vote from a server in the same term, or in the previous term for a pre-vote.
  static VoteReply grant(RequestVote request) {
    boolean isPre = request.campaign() == Campaign.PRE_VOTE;
    return new VoteReply(
        isPre ? request.term() - 1 : request.term(), request.term(), request.campaign(), true);
  }

  static VoteReply vote(long term, boolean isGranted) {
    return new VoteReply(term, term, Campaign.ELECTION, isGranted);
  }

  static AppendAccepted accept(AppendEntries append) {
    return new AppendAccepted(append.term(), append.round(), append.lastIndex());
  }

  /// Makes `from` accept the last AppendEntries that `effects` sends to it.
  List<Effect> acceptLast(ServerId from, List<Effect> effects) {
    return receive(from, accept(messages(effects, from, AppendEntries.class).getLast()));
  }

  /// Crashes and restarts from the persisted state.
  List<Effect> restart() {
    server.crash();
    done.clear();
    server.start();
    return finish();
  }

  RequestId nextRequest() {
    return server.nextRequest();
  }

  List<Effect> propose(String command) {
    return handle(new Input.Proposed(nextRequest(), Bytes.of(command)));
  }

  List<Effect> read(String query) {
    return handle(new Input.ReadRequested(nextRequest(), Bytes.of(query)));
  }

  RaftOptions options() {
    return options;
  }
}
