package dev.labrys.harness.explain.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import dev.labrys.sdk.node.Summary;
import dev.labrys.simulator.ReplicaState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class AdapterEstimateFilterTest {
  private final AdapterEstimateFilter estimates = new AdapterEstimateFilter();

  private static Event leader(long commitIndex) {
    return new Event.State(2, 1, Event.Role.LEADER, commitIndex);
  }

  private void estimate(Event event) {
    estimates.output(0, 1, new Output.Estimate(event));
  }

  private void sendAfterEntryOfTerm(long term) {
    estimates.output(
        0,
        1,
        new Output.Send(
            2, new byte[0], new Summary(Summary.Kind.APPEND_REQUEST, 2, 1, term, false)));
  }

  @Test
  void dropsCommitIndexesThatAreRelativeToASnapshot() {
    estimate(leader(10));
    estimates.output(0, 1, new Event.Apply(10, 0));
    assertThat(estimates.credible(leader(10))).contains(leader(10));

    estimate(leader(0));
    assertThat(estimates.credible(leader(10))).contains(leader(Event.State.UNKNOWN_COMMIT));
  }

  @Test
  void dropsLogsThatAMessageContradicts() {
    Event entry = new Event.Entry(1, 2, 0);
    estimate(entry);
    estimate(leader(0));
    sendAfterEntryOfTerm(2);
    assertThat(estimates.credible(entry)).isPresent();

    sendAfterEntryOfTerm(1);
    assertThat(estimates.credible(entry)).isEmpty();
  }

  @Test
  void saysNothingAboutAStateThatIsNotKnownYet() {
    Moment restart =
        new Moment(
            0,
            0,
            1,
            new Input.Start(1, 0, List.of(), Map.of(), new TreeMap<>()),
            ReplicaState.INITIAL.after(leader(3)));

    assertThat(new RaftWording(restart).describe(List.of(), true))
        .startsWith("n1 restarts. Before the crash, it had term 2");
  }
}
