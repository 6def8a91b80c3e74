package dev.labrys.nemesis.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.config.Durations;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.TimeRange;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class RandomFaultsTest {
  private static final long SECOND = 1_000_000_000L;

  private static RandomFaults one(String text) {
    List<RandomFaults> read = RandomFaults.parse(text);
    assertThat(read).hasSize(1);
    return read.getFirst();
  }

  private static List<String> texts(String text) {
    return one(text).faults().stream().map(Fault::toString).toList();
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"CUT", "FLAP"})
  void selectsEveryFaultByName(FaultKind kind) {
    RandomFaults faults = one(kind.toString());

    assertThat(faults.name()).isEqualTo(kind.toString());
    assertThat(faults.faults())
        .isNotEmpty()
        .allSatisfy(fault -> assertThat(Fault.parse(fault.toString())).isEqualTo(fault));
  }

  @Test
  void allIncludesEveryStandardFault() {
    assertThat(RandomFaults.parse(RandomFaults.ALL))
        .flatExtracting(RandomFaults::faults)
        .extracting(Fault::kind)
        .containsAll(
            EnumSet.complementOf(
                EnumSet.of(
                    FaultKind.BANDWIDTH,
                    FaultKind.COMMAND,
                    FaultKind.DELETE_POD,
                    FaultKind.UPGRADE,
                    FaultKind.DOWNGRADE,
                    FaultKind.CUT,
                    FaultKind.FLAP,
                    FaultKind.CRASH,
                    FaultKind.DELAY_CLIENTS,
                    FaultKind.RETIRE,
                    FaultKind.CRASH_POINT,
                    FaultKind.STALL_SLEEP,
                    FaultKind.DEMOTE,
                    FaultKind.CAMPAIGN,
                    FaultKind.ADVERSARY,
                    FaultKind.SNAPSHOT,
                    FaultKind.CORRUPT,
                    FaultKind.WIPE,
                    FaultKind.ROLL_BACK)));
  }

  @Test
  void optionsApplyToPrecedingName() {
    List<RandomFaults> all =
        RandomFaults.parse("partition,interval=5s,duration=2s..8s,pause,kill:target=n1+n2");

    assertThat(all).extracting(RandomFaults::name).containsExactly("partition", "pause", "kill");
    assertThat(all.getFirst().interval()).isEqualTo(TimeRange.parse("5s"));
    assertThat(all.getFirst().duration()).isEqualTo(TimeRange.parse("2s..8s"));
    assertThat(all.getLast().faults()).containsExactly(Fault.parse("kill:target=n1+n2"));
  }

  @Test
  void optionsOfAGroupSelectTheFaultsThatHaveThem() {
    assertThat(texts("partition:layout=bridge")).containsExactly("split:layout=bridge");
    assertThat(texts("partition:target=n1"))
        .containsExactly(
            "isolate:target=n1,direction=both",
            "isolate:target=n1,direction=inbound",
            "isolate:target=n1,direction=outbound");
    assertThat(texts("partition"))
        .contains("split:layout=halves", "isolate:target=leader,direction=both");
    assertThat(texts("clock:period=2s,target=one"))
        .containsExactly("clock-strobe:target=one,offset=5s,period=2s");
  }

  @Test
  void singleLinksCanBeNamedInPlaceOfATarget() {
    assertThat(texts("latency:links=n1>n2,delay=1s"))
        .containsExactly("latency:links=n1>n2,delay=1s,jitter=10ms");
  }

  @ParameterizedTest
  @CsvSource({"150ms, 1s..5s", "2s, 1s..5s", "4s, 2s..10s"})
  void scalesDurationsWithElectionTimeout(String election, String duration) {
    Duration timeout = Duration.ofNanos(Durations.parse(election));

    List<RandomFaults> all = RandomFaults.parse("kill,pause:duration=1s", timeout);

    assertThat(all.getFirst().duration()).hasToString(duration);
    assertThat(all.getLast().duration()).hasToString("1s");
  }

  @Test
  void omittedOptionsAreDrawnFromTheirDefaults() {
    assertThat(texts("lose-packets:target=one"))
        .containsExactly(
            "lose-packets:target=one,drop=2%,direction=outbound",
            "lose-packets:target=one,drop=20%,direction=outbound",
            "lose-packets:target=one,drop=50%,direction=outbound");
    assertThat(texts("disk"))
        .contains("disk-error:target=leader", "disk-slow:target=one,delay=200ms");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                      | "" is not a fault; faults are partition, clock
          chaos                   | "chaos" is not a fault
          kill:chaos              | kill: expected a fault or option=value, not "chaos"
          kill:target=Lead        | kill: target=Lead: expected nodes such as n1+n3
          kill:interval=5         | kill: interval=5: expected a duration
          kill:interval=5s..1s    | kill: interval=5s..1s: expected a duration or a range
          kill:duration=0s        | kill: duration=0s: expected a positive duration
          kill:target=n1,target=n2| kill: the option target is given twice
          kill:delay=1s           | kill has no option delay; it has interval, duration, target
          cut                     | cut: the option links is missing
          latency:delay=0s        | latency: delay=0s: expected a positive duration
          """)
  void errorsNameTheInvalidPart(String text, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RandomFaults.parse(text))
        .withMessageContaining(message);
  }

  @Test
  void keepsOnlySupportedFaults() {
    RandomFaults kill = one("kill");
    RandomFaults pause = one("pause");

    assertThat(
            FaultFeasibility.of(List.of(kill), Capabilities.none().with(Capability.KILL)).faults())
        .containsExactly(kill);
    assertThat(pause.faults()).allMatch(fault -> fault.needs().equals(Set.of(Capability.PAUSE)));
    assertThat(FaultFeasibility.of(List.of(pause), Capabilities.none()).faults()).isEmpty();
    assertThat(
            FaultFeasibility.of(List.of(pause), Capabilities.none().with(Capability.PAUSE))
                .faults())
        .containsExactly(pause);
  }

  @Test
  void addingFaultDoesNotChangeOtherTimes() {
    Seed seed = new Seed(5);
    String killing = "kill:interval=1s..4s";
    List<TimedFault> kills =
        RandomFaults.draw(RandomFaults.parse(killing), seed::stream, 0, 60 * SECOND);
    List<TimedFault> both =
        RandomFaults.draw(RandomFaults.parse("pause," + killing), seed::stream, 0, 60 * SECOND);

    assertThat(kills).hasSizeGreaterThan(5);
    assertThat(both).hasSizeGreaterThan(kills.size());
    assertThat(both).containsAll(kills);
    assertThat(both).allMatch(entry -> entry.endNanos() < 60 * SECOND);
    assertThat(
            RandomFaults.draw(RandomFaults.parse("pause," + killing), seed::stream, 0, 60 * SECOND))
        .isEqualTo(both);
  }

  @Test
  void shortRunStillHasAFaultOfFullLength() {
    List<TimedFault> drawn =
        RandomFaults.draw(RandomFaults.parse("kill,pause"), new Seed(5)::stream, 0, SECOND / 2);

    assertThat(drawn)
        .singleElement()
        .matches(each ->
            each.startNanos() < SECOND / 2 && each.endNanos() - each.startNanos() >= SECOND);
  }

  @Test
  void duplicateKindsHaveIndependentTimes() {
    List<TimedFault> twice =
        RandomFaults.draw(RandomFaults.parse("kill,kill"), new Seed(5)::stream, 0, 60 * SECOND);

    assertThat(twice).doesNotHaveDuplicates();
  }
}
