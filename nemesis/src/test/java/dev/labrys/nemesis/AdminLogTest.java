package dev.labrys.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.Event;
import dev.labrys.history.Seed;
import dev.labrys.history.io.Recorder;
import dev.labrys.sim.SimCluster;
import dev.labrys.sim.SimTimeline;
import dev.labrys.sim.Simulation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The nemesis records admin requests that fail.
final class AdminLogTest {
  private static final long SECOND = 1_000_000_000L;

  private final Simulation simulation = Simulations.start(3, new Seed(11));
  private final UnreliableCluster cluster = new UnreliableCluster(new SimCluster(simulation));
  private final Recorder recorder = Recorder.inMemory(simulation::nowNanos);

  private List<AdminAttempt> attemptsOf(String schedule) {
    new Nemesis(
            cluster,
            cluster.nodes(),
            new SimTimeline(simulation, 0),
            new Seed(12).stream("nemesis"),
            recorder,
            _ -> {})
        .play(Schedule.parse(schedule));
    simulation.run(15 * SECOND);
    return recorder.history().annotations().stream()
        .filter(Event.Note.class::isInstance)
        .flatMap(note -> AdminAttempt.read((Event.Note) note).stream())
        .toList();
  }

  @Test
  void samplesRetriesOfMembershipChangeUntilSuccess() {
    cluster.refuse(30);

    List<AdminAttempt> attempts = attemptsOf("5s.. remove:target=n3");

    assertThat(attempts).hasSizeBetween(6, 9);
    assertThat(attempts.getFirst().kind()).isEqualTo(AdminAttempt.Kind.MEMBERSHIP_CHANGE);
    assertThat(attempts.getFirst().nodes()).containsExactly("n1", "n2");
    assertThat(attempts.getFirst().fromNanos()).isEqualTo(5 * SECOND);
    assertThat(attempts.getFirst().error()).hasValue("refused");
    assertThat(attempts.getLast().error()).isEmpty();
  }

  @Test
  void recordsOnlyFirstSuccessfulTransferAfterFailure() {
    cluster.refuse(1);

    List<AdminAttempt> attempts =
        attemptsOf("5s.. transfer:target=one\n7s.. transfer:target=one\n9s.. transfer:target=one");

    assertThat(attempts)
        .allMatch(attempt -> attempt.kind() == AdminAttempt.Kind.LEADERSHIP_TRANSFER)
        .extracting(AdminAttempt::error)
        .containsExactly(Optional.of("refused"), Optional.empty());
  }
}
