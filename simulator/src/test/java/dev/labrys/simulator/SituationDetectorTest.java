package dev.labrys.simulator;

import static dev.labrys.simulator.ScriptedSystem.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.record.node.Situation;
import dev.labrys.sdk.node.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SituationDetectorTest {
  private final ScriptedSystem system = new ScriptedSystem(1);

  private static Event leader(long term, long commit) {
    return new Event.State(term, 0, Event.Role.LEADER, commit);
  }

  private static Event follower(long term) {
    return new Event.State(term, 0, Event.Role.FOLLOWER, 0);
  }

  private static Event entry(long index, long term) {
    return new Event.Entry(index, term, 0);
  }

  @Test
  void healthyTermReachesOnlyAnElection() {
    system.emit(1, leader(1, 0), entry(1, 1), entry(2, 1));
    system.emit(2, follower(1), entry(1, 1), entry(2, 1));
    system.emit(1, leader(1, 2));
    system.emit(2, new Event.Snapshot(1, 1));

    assertThat(system.simulation.reached()).isEqualTo(Map.of("new-leader", 1L));
  }

  @Test
  void countsTheStagesOfFigure8() {
    system.emit(1, leader(2, 0), entry(1, 2));
    system.emit(1, follower(3));
    system.emit(3, leader(3, 0), entry(1, 3));
    system.emit(3, follower(4));
    system.emit(1, leader(4, 0));
    system.emit(2, follower(4), entry(1, 2));
    system.emit(3, entry(1, 2));

    assertThat(system.simulation.reached())
        .isEqualTo(
            Map.of(
                "new-leader",
                3L,
                "divergent-tail",
                2L,
                "inherited-entries",
                1L,
                "old-term-on-majority",
                1L,
                "truncation",
                1L));
  }

  @Test
  void namesTheNodesOfAnAwaitedSituationOnce() {
    List<String> calls = new ArrayList<>();
    system.cluster.afterNext(
        Optional.of(Situation.READ_AT_DEPOSED_LEADER),
        (actor, peer) -> calls.add(actor + " " + peer));
    system.emit(1, leader(1, 0));
    system.simulation.situations().readArrives(1, 99);
    system.emit(2, leader(2, 0));
    system.emit(3, leader(3, 0));
    system.run(MILLI);

    assertThat(calls).containsExactly("n1 n2");
  }

  @Test
  void aCandidateIsBlockedOnlyIfItNeedsTheFormerVoter() {
    system.emit(1, follower(1), entry(1, 1), new Event.Members(List.of(2), List.of()));
    system.emit(
        2,
        new Event.Members(List.of(2), List.of(1, 2, 3)),
        new Event.State(2, 2, Event.Role.CANDIDATE, 0));
    assertThat(system.simulation.reached()).doesNotContainKey("blocked-candidate");

    system.emit(
        2,
        new Event.Members(List.of(2), List.of(1, 2)),
        new Event.State(3, 2, Event.Role.CANDIDATE, 0));
    assertThat(system.simulation.reached()).containsEntry("blocked-candidate", 1L);
  }
}
