package dev.labrys.harness.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.engine.spec.Experiment;
import dev.labrys.nemesis.plan.Plan;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FaultPlanTest {
  private static final Capabilities NO_DELAYS =
      Capabilities.all().without(Capability.DELAY_LINKS, "the kernel can't");

  private static final Capabilities TWO_WAY =
      Capabilities.all().without(Capability.CUT_ONE_WAY, "TCP needs both directions");

  @Test
  void injectsSupportedSubsetOnRequest() {
    Experiment strict = Samples.simulated("register", "kill,latency", 1);
    Experiment lenient = Samples.simulated("register", "auto:kill,latency", 1);

    FaultPlan plan = FaultPlan.of(lenient, NO_DELAYS);

    assertThat(plan.omitted())
        .containsExactly("left out: latency: can't delay traffic between nodes: the kernel can't");
    assertThat(plan.plan().faults())
        .isNotEmpty()
        .allMatch(fault -> fault.toString().startsWith("kill:"));
    assertThatExceptionOfType(UnsupportedOperationException.class)
        .isThrownBy(() -> FaultPlan.of(strict, NO_DELAYS));
    assertThat(FaultPlan.of(lenient, Capabilities.all()))
        .isEqualTo(FaultPlan.of(strict, Capabilities.all()));
  }

  @Test
  void faultsThatASystemDoesNotTolerateAreInjectedOnlyIfNamed() {
    FaultPlan automatic = FaultPlan.of(ofMaelstrom("auto:kill,pause"), Capabilities.all());
    FaultPlan named = FaultPlan.of(ofMaelstrom("kill"), Capabilities.all());

    assertThat(automatic.omitted())
        .containsExactly("left out: kill: maelstrom does not tolerate it");
    assertThat(automatic.plan().text()).contains("pause:").doesNotContain("kill:");
    assertThat(named.plan().text()).contains("kill:");
  }

  private static Experiment ofMaelstrom(String faults) {
    Experiment sample = Samples.simulated("register", faults, 1);
    return new Experiment(
        sample.name(),
        sample.seed(),
        new ClusterPlan("maelstrom", Deployment.PROCESSES, 3, Settings.of("bin=node")),
        sample.load(),
        sample.nemesis());
  }

  @Test
  void faultsLastLongEnoughForASlowElection() {
    String[] slow = {"election-min=4s", "election-max=8s"};
    String plan = "plan:\n  - {faults: kill, for: 20s}\n";

    FaultPlan drawn =
        FaultPlan.of(Samples.simulated("register", "kill", 1, slow), Capabilities.all());
    FaultPlan planned =
        FaultPlan.of(
            Samples.simulated(
                "register",
                new Experiment.NemesisPlan(
                    Plan.parse(plan, Duration.ofSeconds(8)), Duration.ofSeconds(5)),
                1,
                slow),
            Capabilities.all());

    for (FaultPlan fitted : List.of(drawn, planned)) {
      Plan.Task.Random task = (Plan.Task.Random) fitted.plan().steps().getFirst().task();
      assertThat(task.faults().getFirst().duration().minNanos()).isEqualTo(4_000_000_000L);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"partition", "isolate:target=leader", "split"})
  void cutsAreTwoWayWhereOneWayCutsAreNotPossible(String faults) {
    FaultPlan drawn = FaultPlan.of(Samples.simulated("register", faults, 1), TWO_WAY);
    FaultPlan planned = FaultPlan.of(planned(faults), TWO_WAY);

    assertThat(drawn.plan().faults())
        .isNotEmpty()
        .noneMatch(fault -> fault.needs().contains(Capability.CUT_ONE_WAY));
    assertThat(planned.plan().faults()).isEqualTo(drawn.plan().faults());
  }

  @ParameterizedTest
  @ValueSource(strings = {"partition:direction=inbound", "split:layout=majorities-ring"})
  void rejectsExplicitOneWayCutIfUnsupported(String faults) {
    for (Experiment experiment :
        List.of(Samples.simulated("register", faults, 1), planned(faults))) {
      assertThatExceptionOfType(UnsupportedOperationException.class)
          .isThrownBy(() -> FaultPlan.of(experiment, TWO_WAY))
          .withMessageContaining("TCP needs both directions");
    }
  }

  private static Experiment planned(String faults) {
    String plan =
        "plan: [{mix: [{together: [{steps: [{faults: '%s', for: 20s}]}]}]}]".formatted(faults);
    return Samples.simulated(
        "register", new Experiment.NemesisPlan(Plan.parse(plan), Duration.ofSeconds(5)), 1);
  }
}
