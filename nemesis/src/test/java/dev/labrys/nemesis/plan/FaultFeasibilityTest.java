package dev.labrys.nemesis.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.TimeRange;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FaultFeasibilityTest {
  private static final Capabilities SOME =
      Capabilities.all()
          .without(Capability.PAUSE, "there are no signals")
          .without(Capability.CUT_LINKS, "there is no proxy");

  @Test
  void keepsSupportedFaultsAndReportsTheRest() {
    List<RandomFaults> asked = RandomFaults.parse("kill,pause,partition,kill:target=n1");

    FaultFeasibility feasible = FaultFeasibility.of(asked, SOME);

    assertThat(feasible.faults()).containsExactly(asked.getFirst(), asked.getLast());
    assertThat(feasible.unsupported())
        .extracting(FaultFeasibility.Unsupported::toString)
        .containsExactly(
            "pause: can't pause and resume a node: there are no signals",
            "partition: can't cut links between nodes: there is no proxy");
  }

  @Test
  void keepsTwoWayCutsIfOneWayCutsAreUnsupported() {
    Capabilities kernel = Capabilities.all().without(Capability.CUT_ONE_WAY, "TCP needs both");
    List<Fault> mutual =
        List.of(
            Fault.parse("isolate:target=one,direction=both"),
            Fault.parse("split:layout=halves"),
            Fault.parse("cut:links=n1<>n2+n1<>n3"),
            Fault.parse("cut-clients:target=n1"));
    List<Fault> oneWay =
        List.of(
            Fault.parse("isolate:target=one,direction=inbound"),
            Fault.parse("split:layout=majorities-ring"),
            Fault.parse("cut:links=n1<>n2+n3>n1"));

    assertThat(FaultFeasibility.unsupported(mutual, kernel)).isEmpty();
    assertThat(FaultFeasibility.unsupported(oneWay, kernel))
        .extracting(FaultFeasibility.Unsupported::name)
        .containsExactlyElementsOf(oneWay.stream().map(Fault::toString).toList());
  }

  @Test
  void keepsSupportedVariantsOfKind() {
    RandomFaults mixed =
        new RandomFaults(
            "kill",
            List.of(Fault.parse("kill:target=one"), Fault.parse("pause:target=one")),
            new TimeRange(1, 2),
            new TimeRange(1, 2));

    FaultFeasibility feasible = FaultFeasibility.of(List.of(mixed), SOME);

    assertThat(feasible.faults())
        .extracting(RandomFaults::faults)
        .containsExactly(List.of(Fault.parse("kill:target=one")));
    assertThat(feasible.unsupported())
        .extracting(FaultFeasibility.Unsupported::name)
        .containsExactly("some forms of kill");
  }

  @Test
  void aKillDoesNotStandInForAStop() {
    List<RandomFaults> all = RandomFaults.parse(RandomFaults.ALL);

    assertThat(FaultFeasibility.of(all, Capabilities.all()).unsupported()).isEmpty();
    assertThat(FaultFeasibility.of(all, Capabilities.none().with(Capability.KILL)).faults())
        .extracting(RandomFaults::name)
        .containsExactly("kill");
  }

  @Test
  void rejectsPlanThatNeedsMissingCapability() {
    Plan plan =
        Plan.parse(
            """
            plan:
              - {fault: "kill:target=n1", for: 1s}
              - {faults: pause, for: 1m}
              - {fault: "cut:links=n2>n1", for: rest-of-plan}
            """);
    List<FaultFeasibility.Unsupported> unsupported =
        FaultFeasibility.unsupported(plan.faults(), SOME);

    assertThat(unsupported)
        .extracting(FaultFeasibility.Unsupported::name)
        .contains("cut:links=n2>n1", "pause:target=one");
    assertThat(unsupported)
        .extracting(FaultFeasibility.Unsupported::name)
        .doesNotContain("kill:target=n1");
    assertThatExceptionOfType(UnsupportedOperationException.class)
        .isThrownBy(() -> FaultFeasibility.requireNone(unsupported))
        .withMessageContaining("cut:links=n2>n1: can't cut links")
        .withMessageContaining("there are no signals");
    assertThatCode(() ->
            FaultFeasibility.requireNone(
                FaultFeasibility.unsupported(plan.faults(), Capabilities.all())))
        .doesNotThrowAnyException();
  }
}
