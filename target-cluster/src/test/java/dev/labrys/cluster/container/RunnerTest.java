package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.ProcessIdentity;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RunnerTest {

  @Test
  void labelsIdentifyRunner() {
    Run run = Run.begin();

    assertThat(Run.runner(run.labels())).contains(ProcessIdentity.self());
    assertThat(Run.runner(Map.of())).isEmpty();
    assertThat(Run.runner(Map.of(Run.PLACE, "a", Run.PID, "b", Run.STARTED, "c"))).isEmpty();
  }

  @Test
  void runIdsAreUnique() {
    Run one = Run.begin();
    Run other = Run.begin();

    assertThat(one.id()).hasSize(10).isNotEqualTo(other.id());
    assertThat(one.labels()).containsEntry(Run.LABEL, one.id());
    assertThat(one.labels("n1")).containsEntry("dev.labrys.node", "n1");
  }
}
