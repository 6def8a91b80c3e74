package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.RunTag;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RunLabelsTest {

  @Test
  void labelsIdentifyRunner() {
    RunLabels run = RunLabels.begin();

    assertThat(RunLabels.ownerIn(run.labels()).flatMap(RunTag::runner))
        .contains(ProcessHandle.current());
    assertThat(RunLabels.ownerIn(Map.of())).isEmpty();
    assertThat(RunLabels.ownerIn(Map.of(RunLabels.OWNER, "a"))).isEmpty();
  }

  @Test
  void runIdsAreUnique() {
    RunLabels one = RunLabels.begin();
    RunLabels other = RunLabels.begin();

    assertThat(one.id()).hasSize(10).isNotEqualTo(other.id());
    assertThat(one.labels()).containsEntry(RunLabels.LABEL, one.id());
    assertThat(one.labels("n1")).containsEntry("dev.labrys.node", "n1");
  }
}
