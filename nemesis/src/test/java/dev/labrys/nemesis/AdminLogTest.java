package dev.labrys.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.Seed;
import dev.labrys.history.record.Entry;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.simulator.SimCluster;
import dev.labrys.simulator.SimTimeline;
import dev.labrys.simulator.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The nemesis records admin requests that fail.
final class AdminLogTest {
  private static final long SECOND = 1_000_000_000L;

  private final Simulation simulation = Simulations.start(3, new Seed(11));
  private final UnreliableCluster cluster = new UnreliableCluster(new SimCluster(simulation));
  private final List<Entry> recorded = new ArrayList<>();

  private List<Entry.AdminRequest> attemptsOf(String schedule) {
    new Nemesis(
            cluster,
            cluster.nodes(),
            new SimTimeline(simulation),
            new Seed(12).stream("nemesis"),
            recorded::add,
            _ -> {})
        .play(Plan.parse(schedule), new Seed(1), () -> 0, () -> {});
    simulation.run(15 * SECOND);
    return recorded.stream()
        .filter(Entry.AdminRequest.class::isInstance)
        .map(Entry.AdminRequest.class::cast)
        .toList();
  }

  @Test
  void samplesRetriesOfMembershipChangeUntilSuccess() {
    cluster.refuse(30);

    List<Entry.AdminRequest> attempts = attemptsOf("5s.. remove:target=n3");

    assertThat(attempts).hasSizeBetween(6, 9);
    assertThat(attempts.getFirst().operation()).isEqualTo(Entry.AdminOperation.MEMBERSHIP_CHANGE);
    assertThat(attempts.getFirst().nodes()).containsExactly("n1", "n2");
    assertThat(attempts.getFirst().fromNanos()).isEqualTo(5 * SECOND);
    assertThat(attempts.getFirst().error()).hasValue("refused");
    assertThat(attempts.getLast().error()).isEmpty();
  }

  @Test
  void recordsOnlyFirstSuccessfulTransferAfterFailure() {
    cluster.refuse(1);

    List<Entry.AdminRequest> attempts =
        attemptsOf("5s.. transfer:target=one\n7s.. transfer:target=one\n9s.. transfer:target=one");

    assertThat(attempts)
        .allMatch(attempt -> attempt.operation() == Entry.AdminOperation.LEADERSHIP_TRANSFER)
        .extracting(Entry.AdminRequest::error)
        .containsExactly(Optional.of("refused"), Optional.empty());
  }
}
