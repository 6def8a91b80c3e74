package dev.labrys.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FeasibleTest {
  private static final Capabilities SOME =
      Capabilities.all()
          .without(Capability.PAUSE, "there are no signals")
          .without(Capability.CUT_LINKS, "there is no proxy");

  @Test
  void keepsSupportedFaultsAndReportsTheRest() {
    List<RandomFaults> asked = RandomFaults.parse("kill,pause,partition,kill:target=n1");

    Feasible feasible = Feasible.of(asked, SOME);

    assertThat(feasible.faults()).containsExactly(asked.getFirst(), asked.getLast());
    assertThat(feasible.unsupported())
        .extracting(Feasible.Unsupported::toString)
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

    assertThat(Feasible.unsupported(mutual, kernel)).isEmpty();
    assertThat(Feasible.unsupported(oneWay, kernel))
        .extracting(Feasible.Unsupported::name)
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

    Feasible feasible = Feasible.of(List.of(mixed), SOME);

    assertThat(feasible.faults())
        .extracting(RandomFaults::faults)
        .containsExactly(List.of(Fault.parse("kill:target=one")));
    assertThat(feasible.unsupported())
        .extracting(Feasible.Unsupported::name)
        .containsExactly("kill in part");
  }

  @Test
  void aKillDoesNotStandInForAStop() {
    List<RandomFaults> all = RandomFaults.parse(RandomFaults.ALL);

    assertThat(Feasible.of(all, Capabilities.all()).unsupported()).isEmpty();
    assertThat(Feasible.of(all, Capabilities.none().with(Capability.KILL)).faults())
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
    List<Feasible.Unsupported> unsupported = Feasible.unsupported(plan.faults(), SOME);

    assertThat(unsupported)
        .extracting(Feasible.Unsupported::name)
        .contains("cut:links=n2>n1", "pause:target=one");
    assertThat(unsupported).extracting(Feasible.Unsupported::name).doesNotContain("kill:target=n1");
    assertThatExceptionOfType(UnsupportedOperationException.class)
        .isThrownBy(() -> Feasible.requireNone(unsupported))
        .withMessageContaining("cut:links=n2>n1: can't cut links")
        .withMessageContaining("there are no signals");
    assertThatCode(
            () -> Feasible.requireNone(Feasible.unsupported(plan.faults(), Capabilities.all())))
        .doesNotThrowAnyException();
  }
}
