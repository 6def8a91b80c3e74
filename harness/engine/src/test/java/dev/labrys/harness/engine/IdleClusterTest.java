package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.result.Violation;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.plan.Plan;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests that a cluster without clients commits its pending entries.
final class IdleClusterTest {
  private static final String CUT_OFF = "{fault: 'cut-clients:target=all', at: 1s, for: 10s}";
  private static final String RESTART = "{fault: 'kill:target=all', at: 1s, for: 1s}";

  @Test
  void detectsLeaderWithoutNoOp() throws IOException {
    assertThat(violations("no-op=false", RESTART, CUT_OFF)).containsExactly("replicas");
  }

  @Test
  void clientRequestsMaskMissingNoOp() throws IOException {
    assertThat(violations("no-op=false", RESTART)).isEmpty();
  }

  @Test
  void acceptsLeaderWithNoOp() throws IOException {
    assertThat(violations("no-op=true", RESTART, CUT_OFF)).isEmpty();
  }

  @Test
  void nodeWithAnotherFaultNeedNotCatchUp() throws IOException {
    String isolated = "{fault: 'isolate:target=n1,direction=both', for: 11s}";

    assertThat(violations("no-op=true", RESTART, CUT_OFF, isolated)).isEmpty();
  }

  @Test
  void secondCutOnlyRestartsTheClock() throws IOException {
    String second = "{fault: 'cut-clients:target=n1', at: 3s, for: 1500ms}";

    assertThat(violations("no-op=false", RESTART, CUT_OFF, second)).containsExactly("replicas");
  }

  @Test
  void delayedMessagesMayOutlastTheirFault() throws IOException {
    String late = "{fault: 'latency:target=n2,delay=11s,direction=inbound', at: 500ms, for: 1s}";

    assertThat(violations("no-op=true", CUT_OFF, late)).isEmpty();
  }

  private static List<String> violations(String option, String... faults) throws IOException {
    String plan = "plan:\n  - together: [%s]\n".formatted(String.join(", ", faults));
    Experiment.NemesisPlan nemesis =
        new Experiment.NemesisPlan(
            Plan.parse(plan), Duration.ofSeconds(5), Experiment.Demand.IDLE_PERIODS);
    Experiment experiment = Samples.simulated("register", nemesis, 1, option, "reads=log");
    return SimulatedRun.inMemory(experiment).violations().stream()
        .map(Violation::property)
        .toList();
  }
}
