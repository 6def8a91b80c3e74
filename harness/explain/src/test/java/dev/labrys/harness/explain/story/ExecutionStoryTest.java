package dev.labrys.harness.explain.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.run.raft.Waivers;
import dev.labrys.history.record.node.Envelope;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the facts, causes and wording of single steps, from scripted events.
final class ExecutionStoryTest {
  private final ReplayedExecution execution =
      new ReplayedExecution(
          Set.of(Feature.STATE, Feature.LOG), 2, new AdapterEstimateFilter(), Waivers.NONE);
  private long nanos;
  private long messages;

  @BeforeEach
  void start() {
    for (int node = 1; node <= 2; node++) {
      step(
          node,
          new Input.Start(node, 0, List.of(1, 2), Map.of(), new TreeMap<>()),
          state(1, Event.Role.FOLLOWER));
    }
  }

  @Test
  void writeIsNotSyncedUntilAnEventShowsIt() {
    Moment append =
        step(
            2,
            new Input.Timer(0),
            new Event.Entry(1, 1, 0),
            new Output.Append("log", new byte[1]),
            new Output.Sync(7, "log"));
    assertThat(sentence(append))
        .isEqualTo("n2 appends entry 1 (term 1) and writes to 'log' (not synced).");

    step(2, new Input.Synced(7));

    assertThat(sentence(append)).endsWith("(synced within 1 ms).");
  }

  @Test
  void syncOfAnotherFileDoesNotCount() {
    Moment append =
        step(
            2,
            new Input.Timer(0),
            new Event.Entry(1, 1, 0),
            new Output.Append("log", new byte[1]),
            new Output.Sync(7, "vote"));

    step(2, new Input.Synced(7));

    assertThat(sentence(append)).endsWith("(not synced).");
  }

  @Test
  void timerIsATimeoutOnlyIfNothingHasPromptedTheElection() {
    Moment request = step(1, new Input.Campaign(1));
    Moment prompted = step(1, new Input.Timer(0), state(2, Event.Role.CANDIDATE));
    Moment spontaneous = step(2, new Input.Timer(0), state(2, Event.Role.CANDIDATE));

    assertThat(NodeActionDeriver.of(execution, prompted)).containsExactly(Action.Change.ROLE);
    assertThat(causes(prompted)).containsExactly(request);
    assertThat(sentence(spontaneous)).isEqualTo("n2 times out and becomes a candidate in term 2.");
  }

  @Test
  void lateAppendIsCausedByItsRequestAndNotByAHeartbeat() {
    step(2, new Input.Timer(0), new Event.Entry(1, 1, 0));
    Moment request = deliver(Summary.Kind.APPEND_REQUEST, 1);
    deliver(Summary.Kind.APPEND_REQUEST, 0);

    assertThat(causes(step(2, new Input.Timer(0), new Event.Entry(2, 1, 0))))
        .containsExactly(request);
  }

  @Test
  void installedSnapshotIsCausedByItsMessage() {
    Moment request = deliver(Summary.Kind.SNAPSHOT_REQUEST, 5);

    Moment installation =
        step(2, new Input.Timer(0), new Event.Snapshot(5, 1), new Event.Restore(5));

    assertThat(NodeActionDeriver.of(execution, installation))
        .contains(Action.Change.SNAPSHOT_INSTALLED)
        .doesNotContain(Action.Change.SNAPSHOT_TAKEN);
    assertThat(causes(installation)).containsExactly(request);
  }

  @ParameterizedTest
  @CsvSource({"4, true", "5, false"})
  void commitDependsOnSnapshotThatMayHaveDiscardedAnAcknowledgedEntry(
      long snapshot, boolean isShown) {
    step(1, new Input.Timer(0), state(1, Event.Role.LEADER));
    Output.Send ack =
        new Output.Send(1, new byte[0], new Summary(Summary.Kind.APPEND_RESPONSE, 1, 5, 1, true));
    step(2, new Input.Timer(0), ack);
    execution.received(nanos, new Envelope(++messages, 2, ack));
    step(1, new Input.Message(2, new byte[0]), new Event.State(1, 0, Event.Role.LEADER, 5));
    Moment installation = step(2, new Input.Timer(0), new Event.Restore(snapshot));
    Moment end = step(1, new Input.Timer(0), state(2, Event.Role.FOLLOWER));
    CausalSlice slice = new CausalSlice(execution);

    slice.explain(end, List.of(), List.of(5L), CandidateLine.PROOF);

    assertThat(slice.ranks().containsKey(installation)).isEqualTo(isShown);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true", "3, false"})
  void truncationDiscardsOnlyTheEntriesThatItRemoves(long index, boolean isDiscarded) {
    step(2, new Input.Timer(0), new Event.Entry(1, 1, 0), new Event.Entry(2, 1, 0));

    Moment replacement =
        step(2, new Input.Timer(0), new Event.Entry(2, 2, 0), new Event.Entry(3, 2, 0));

    assertThat(replacement.mayDiscard(index)).isEqualTo(isDiscarded);
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "2, 1"})
  void snapshotLowersDurableIndexOnlyIfItReplacesTheLog(long term, long durable) {
    Input timer = new Input.Timer(0);
    step(2, timer, new Event.Entry(1, 1, 0), new Event.Entry(2, 1, 0), new Event.Durable(2, 1));

    Moment snapshot = step(2, timer, new Event.Snapshot(1, term), new Event.Durable(1, term));

    assertThat(snapshot.after.durable()).isEqualTo(durable);
  }

  @Test
  void repeatedRestoreIsMergedOnlyAtStartup() {
    Input start = new Input.Start(2, 0, List.of(1, 2), Map.of(), new TreeMap<>());
    Event restore = new Event.Restore(5);

    assertThat(step(2, start, restore, restore).delivered).hasSize(1);
    assertThat(step(2, new Input.Timer(0), restore, restore).delivered).hasSize(2);
  }

  @Test
  void newVotersAreCausedByTheAdminRequest() {
    Event.Members members = new Event.Members(List.of(1), List.of());
    step(1, new Input.Timer(0), state(1, Event.Role.LEADER));
    Moment request = step(1, new Input.SetMembers(1, List.of(1), List.of()));
    Output[] change = {new Event.Entry(1, 1, 0), new Event.Config(1, members), members};
    step(1, new Input.Timer(0), change);
    step(1, new Input.SetMembers(2, List.of(2), List.of()));

    assertThat(causes(step(2, new Input.Timer(0), change))).containsExactly(request);
  }

  private static Event state(long term, Event.Role role) {
    return new Event.State(term, 0, role, 0);
  }

  private Moment step(int node, Input input, Output... outputs) {
    nanos += 1_000_000;
    execution.input(nanos, node, input);
    Stream.of(outputs).forEach(output -> execution.output(nanos, node, output));
    execution.stepped(nanos, node);
    return execution.moments().getLast();
  }

  /// Sends a request from n1 to n2, and returns its receipt.
  private Moment deliver(Summary.Kind kind, long index) {
    Output.Send send = new Output.Send(2, new byte[0], new Summary(kind, 1, index, 1, false));
    step(1, new Input.Timer(0), send);
    execution.received(nanos, new Envelope(++messages, 1, send));
    return step(2, new Input.Message(1, new byte[0]));
  }

  private List<Moment> causes(Moment moment) {
    return new MomentCauseFinder(execution).of(moment).toList();
  }

  private String sentence(Moment moment) {
    return new FactWording(2, true)
        .of(new Fact.Step(moment, NodeActionDeriver.of(execution, moment), List.of()));
  }

  @Test
  void queuedReplyIsAttributedToItsOnlyPossibleRequest() {
    Moment request = deliver(Summary.Kind.APPEND_REQUEST, 2);
    step(2, new Input.Timer(0), acknowledgment(3));

    assertThat(sentence(request)).endsWith("later acknowledges entry 3.");
  }

  @Test
  void queuedRepliesToSeveralRequestsAreAttributedToNone() {
    Moment snapshot = deliver(Summary.Kind.SNAPSHOT_REQUEST, 3);
    Moment append = deliver(Summary.Kind.APPEND_REQUEST, 2);
    Moment flush = step(2, new Input.Timer(0), acknowledgment(3), acknowledgment(4));

    assertThat(sentence(snapshot) + sentence(append)).doesNotContain("acknowledges");
    assertThat(flush.sent).map(message -> message.origin).containsOnly(snapshot);
  }

  private static Output.Send acknowledgment(long index) {
    return new Output.Send(
        1, new byte[0], new Summary(Summary.Kind.APPEND_RESPONSE, 1, index, 0, true));
  }
}
