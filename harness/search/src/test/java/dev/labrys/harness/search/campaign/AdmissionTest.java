package dev.labrys.harness.search.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AdmissionTest {
  private double idleProcessors;

  @Test
  void beginsWithOneClusterForEveryTwoProcessors() {
    assertThat(admission(8, 1).clusters()).isEqualTo(1);
    assertThat(admission(8, 2).clusters()).isEqualTo(1);
    assertThat(admission(8, 8).clusters()).isEqualTo(4);
    assertThat(admission(8, 64).clusters()).isEqualTo(8);
  }

  @Test
  void growsAfterEachRunThatLeftProcessorsIdle() {
    assertThat(clustersAfter(admission(3, 2), 1.6, 1.2, 1.6, 1.6)).containsExactly(2, 2, 3, 3);
  }

  @Test
  void shrinksAfterEachBusyRunButKeepsOneCluster() {
    assertThat(clustersAfter(admission(8, 6), 0.9, 0, 0)).containsExactly(2, 1, 1);
  }

  private Admission admission(int maxClusters, int processors) {
    return new Admission(maxClusters, processors, () -> idleProcessors);
  }

  private List<Integer> clustersAfter(Admission admission, double... idleDuringRuns) {
    List<Integer> clusters = new ArrayList<>();
    for (double idle : idleDuringRuns) {
      idleProcessors = idle;
      admission.runFinished();
      clusters.add(admission.clusters());
    }
    return clusters;
  }
}
