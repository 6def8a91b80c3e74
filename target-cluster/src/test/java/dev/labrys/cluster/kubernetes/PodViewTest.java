package dev.labrys.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.existing.PodSelection;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PodViewTest {
  private static final String POD =
      """
      metadata:
        name: kafka-0
        annotations: {kubectl.kubernetes.io/default-container: server}
        ownerReferences: [{kind: StrimziPodSet, controller: true}]
      spec:
        containers:
          - {name: sidecar, ports: [{name: client, containerPort: 1}]}
          - {name: server, ports: [{name: peer, containerPort: 2}, {name: client, containerPort: 3}]}
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      """;

  private static PodView view(String yaml) {
    return new PodView(
        new KubernetesSerialization().unmarshal(yaml, Pod.class),
        new PodSelection(
            Optional.empty(), "test", Map.of(), Optional.empty(), Optional.empty(), "", false));
  }

  @Test
  void findsTheClientPortOfTheDefaultContainer() throws IOException {
    assertThat(view(POD).clientPort()).isEqualTo(3);
    assertThatThrownBy(view(POD.replace("client", "other"))::clientPort)
        .hasMessageContaining("add 'port'");
  }

  @Test
  void allowsADeletionOnlyIfThePodReturnsWithItsData() {
    assertThat(view(POD).deletionProblem()).isEmpty();
    assertThat(view(POD.replace("controller: true", "controller: false")).deletionProblem())
        .get()
        .asString()
        .contains("no controller");
    assertThat(
            view(POD.replace("persistentVolumeClaim: {claimName: data}", "emptyDir: {}"))
                .deletionProblem())
        .get()
        .asString()
        .contains("would lose its data");
  }
}
