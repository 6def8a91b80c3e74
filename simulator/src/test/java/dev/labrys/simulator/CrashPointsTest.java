package dev.labrys.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.sdk.node.Output;
import dev.labrys.simulator.os.file.Change;
import dev.labrys.simulator.os.file.Journal;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CrashPointsTest {
  private static final int DATA = 2;
  private static final int LOG = 5;
  private static final Change APPEND = new Change.Write(LOG, 0, new byte[1]);

  private final CrashPoints points = new CrashPoints();

  private boolean isPoint(Change change) {
    points.output(0, 1, new Output.Append(NodeDevices.JOURNAL, Journal.encode(List.of(change))));
    return points.isAtPoint();
  }

  @Test
  void routineAppendsCountAgainAfterARareOperation() {
    isPoint(new Change.Link(DATA, "log", LOG, false));

    assertThat(Stream.of(APPEND, APPEND, APPEND).map(this::isPoint))
        .containsExactly(true, true, false);
    assertThat(Stream.of(new Change.Unlink(DATA, "snapshot"), APPEND).map(this::isPoint))
        .containsExactly(true, true);
  }

  @Test
  void numbersInNamesMakeNoNewPoint() {
    isPoint(new Change.Link(DATA, "0001-00af.snap", 5, false));
    isPoint(new Change.Link(DATA, "0002-01c3.snap", 6, false));

    assertThat(points.seen()).containsExactly("the creation of *-*.snap");
  }
}
