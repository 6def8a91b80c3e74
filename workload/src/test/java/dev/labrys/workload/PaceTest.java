package dev.labrys.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.labrys.cluster.Action;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PaceTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Action READ = new Action("register", "read", Value.nil(), Value.nil());

  @Test
  void fixedPaceIsUniform() {
    assertThat(times(Pace.fixed(4), 5)).containsExactly(0L, 250L, 500L, 750L, 1_000L);
  }

  @Test
  void poissonPaceKeepsItsMean() {
    assertThat(times(Pace.poisson(1_000), 20_000).getLast()).isBetween(19_000L, 21_000L);
  }

  /// In a Poisson process, 1/e of the gaps are longer than the mean.
  @Test
  void poissonGapsAreExponential() {
    List<Long> times = times(Pace.poisson(1), 20_000);

    long longer =
        LongStream.range(1, times.size())
            .filter(i -> times.get((int) i) - times.get((int) i - 1) > 1_000)
            .count();

    assertThat(longer).isBetween(7_000L, 7_700L);
  }

  @ParameterizedTest
  @CsvSource({"5, 1", "20, 2", "200, 5"})
  void burstsKeepTheRateAndGrowWithIt(double rate, double size) {
    List<Long> times = times(Pace.bursts(rate), 20_000);

    assertThat(1_000.0 * times.size() / times.getLast()).isCloseTo(rate, withinPercentage(10));
    assertThat((double) times.size() / times.stream().distinct().count())
        .isCloseTo(size, withinPercentage(10));
  }

  @Test
  void lateClientsCatchUpOnABoundedBacklog() {
    Generator paced = new Always(_ -> READ).paced(Pace.fixed(1_000));
    Generator.Act first = (Generator.Act) paced.next(new Context(0, 0, 0), new Seed(1).stream("x"));
    Generator rest = first.rest();
    int atOnce = 0;
    while (rest.next(new Context(10 * SECOND, 0, 0), new Seed(1).stream("x"))
        instanceof Generator.Act(Action _, Generator after)) {
      rest = after;
      atOnce++;
    }

    assertThat(atOnce).isEqualTo(101);
  }

  @Test
  void rejectsInvalidRates() {
    assertThatIllegalArgumentException().isThrownBy(() -> Pace.fixed(0));
    assertThatIllegalArgumentException().isThrownBy(() -> Pace.poisson(Double.NaN));
  }

  /// In milliseconds.
  private static List<Long> times(Pace pace, int actions) {
    return GeneratorDriver.of(3, 1).given(new Always(_ -> READ).paced(pace), actions).stream()
        .map(given -> given.timeNanos() / 1_000_000)
        .toList();
  }
}
