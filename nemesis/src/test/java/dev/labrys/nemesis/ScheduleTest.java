package dev.labrys.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.labrys.history.Seed;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.TimeRange;
import dev.labrys.nemesis.plan.Plan;
import dev.labrys.nemesis.plan.RandomFaults;
import dev.labrys.nemesis.plan.TimedFault;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScheduleTest {
  private static final List<Fault> FAULTS =
      List.of(Fault.parse("kill:target=one"), Fault.parse("split:layout=bridge"));

  @Test
  void roundTripsThroughText() {
    String text =
        """
        5s..13s isolate:target=leader,direction=both
        8s.. kill:target=n3
        8500ms..9s pause:target=n1
        """;

    assertThat(Plan.parse(text).text()).isEqualTo(text);
  }

  @Test
  void acceptsAnyLineOrderAndComments() {
    String text =
        """
        # warm-up first

          8s..   kill:target=n3   # for good
        5s..13s pause:target=one
        """;

    assertThat(Plan.parse(text).text())
        .isEqualTo("5s..13s pause:target=one\n8s.. kill:target=n3\n");
  }

  @Test
  void repeatedEntriesAreExpanded() {
    String text = "5s..8200ms every 1s for 300ms pause:target=leader";

    assertThat(Plan.parse(text).text())
        .isEqualTo(
            """
            5s..5300ms pause:target=leader
            6s..6300ms pause:target=leader
            7s..7300ms pause:target=leader
            """);
  }

  @Test
  void rejectsExcessiveRepetitionsEarly() {
    String line = "0s..1m every 1ms for 1us kill:target=n1\n";

    assertThatIllegalArgumentException().isThrownBy(() -> Plan.parse(line.repeat(10_000)));
  }

  @Test
  void isDeterministicForSeed() {
    assertThat(drawn(1)).isEqualTo(drawn(1)).isNotEqualTo(drawn(2));
  }

  @Test
  void drawnSchedulesFollowTheTiming() {
    for (long seed = 0; seed < 200; seed++) {
      long quietSince = 0;
      for (TimedFault entry : drawn(seed).timedFaults()) {
        assertThat(entry.startNanos() - quietSince).as("seed %d", seed).isBetween(1L, 7L);
        assertThat(entry.endNanos() - entry.startNanos()).as("seed %d", seed).isBetween(2L, 5L);
        quietSince = entry.endNanos();
      }
      assertThat(quietSince).as("seed %d", seed).isBetween(985L, 999L);
    }
  }

  @Test
  void drawnSchedulesSurviveARoundTrip() {
    for (long seed = 0; seed < 200; seed++) {
      Plan schedule = drawn(seed);

      assertThat(Plan.parse(schedule.text())).as("seed %d", seed).isEqualTo(schedule);
    }
  }

  @Test
  void noFaultsGiveAnEmptySchedule() {
    assertThat(RandomFaults.draw(List.of(), new Seed(1)::stream, 0, 1_000)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "5s kill:target=n1     | line 1: expected \"start..end fault\"",
        "5s..6s                | line 1: expected \"start..end fault\"",
        "6s..6s kill:target=n1 | line 1: invalid interval 6s..6s",
        "-1s.. kill:target=n1  | line 1: invalid interval -1s..",
        "x..6s kill:target=n1  | line 1: expected a duration",
        "5s..6s explode        | line 1: \"explode\" is not a fault",
        "5s..6s each 1s for 1ms kill:target=n1 | line 1: expected",
        "5s.. every 1s for 1ms kill:target=n1 | line 1: a repeated fault needs an end",
        "5s..6s every 1s for 1s kill:target=n1 | line 1: a repeated fault needs an end",
        "5s..6s every 1s for 0s kill:target=n1 | line 1: a repeated fault needs an end",
        "0s..5h every 2ns for 1ns kill:target=n1 | line 1: the fault repeats more than 100000 times"
      })
  void reportsErrorsWithLocation(String text, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Plan.parse(text))
        .withMessageContaining(message);
  }

  @Test
  void rejectsTooManyEntries() {
    TimedFault entry = new TimedFault(0, 1, FAULTS.getFirst());

    assertThatIllegalArgumentException()
        .isThrownBy(() -> Plan.of(Collections.nCopies(Plan.MAX_FAULTS + 1, entry)))
        .withMessageContaining("100001");
    assertThatIllegalArgumentException().isThrownBy(() -> new TimeRange(5, 4));
  }

  private static Plan drawn(long seed) {
    RandomFaults any = new RandomFaults("any", FAULTS, new TimeRange(1, 7), new TimeRange(2, 5));
    return Plan.of(RandomFaults.draw(List.of(any), new Seed(seed)::stream, 0, 1_000));
  }
}
