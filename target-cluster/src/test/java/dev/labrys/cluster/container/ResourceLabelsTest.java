package dev.labrys.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.host.OwnerTag;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ResourceLabelsTest {

  @Test
  void labelsIdentifyRunner() {
    ResourceLabels run = ResourceLabels.begin();

    assertThat(ResourceLabels.ownerIn(run.labels()).flatMap(OwnerTag::runner))
        .contains(ProcessHandle.current());
    assertThat(ResourceLabels.ownerIn(Map.of())).isEmpty();
    assertThat(ResourceLabels.ownerIn(Map.of(ResourceLabels.OWNER, "a"))).isEmpty();
  }

  @Test
  void runIdsAreUnique() {
    ResourceLabels one = ResourceLabels.begin();
    ResourceLabels other = ResourceLabels.begin();

    assertThat(one.id()).hasSize(10).isNotEqualTo(other.id());
    assertThat(one.labels()).containsEntry(ResourceLabels.LABEL, one.id());
    assertThat(one.labels("n1")).containsEntry("dev.labrys.node", "n1");
  }
}
