package dev.labrys.repro;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.Deployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/// The sleep stall in containers: once with each kind of stall, and with the cure that cures it.
@Tag("full")
@EnabledIfSystemProperty(named = "nightly", matches = "containers")
@Timeout(600)
@ResourceLock("container engine")
final class StallOnContainersTest {
  @TempDir private Path folder;

  @Test
  void theCommandIsNeverCommittedWithoutANoOp() throws IOException, InterruptedException {
    StallSeries series =
        new StallSeries(Deployment.CONTAINERS, folder, folder.resolve("registry"), _ -> {});
    StallPlan plan = new StallPlan(2);

    List<StallOutcome> outcomes = series.play(plan.batches());
    List<StallOutcome> cured =
        series.play(List.of(List.of(StallSetting.of(Stall.FREEZE).with(Mitigation.NO_OP))));

    assertThat(outcomes)
        .extracting(each -> each.setting().stall())
        .containsExactly(Stall.SLEEP, Stall.FREEZE);
    assertThat(outcomes)
        .extracting(StallOutcome::text)
        .allMatch(text ->
            text.contains(
                "(leader without commit: entries of an earlier term are uncommitted (missing"
                    + " no-op)"));
    assertThat(cured.getFirst().recoveryNanos()).as(cured.getFirst().text()).isPresent();
    assertThat(folder.resolve("cluster-1/nodes/n1.log")).isNotEmptyFile();
  }
}
