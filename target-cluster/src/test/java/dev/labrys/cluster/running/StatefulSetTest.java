package dev.labrys.cluster.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.labrys.cluster.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// `pods.json` is the abridged output of kubectl 1.34. `examples/kubernetes/test.sh` tests faults.
final class StatefulSetTest {
  private static final String TEXT =
      """
      name: staging
      system: etcd
      kubernetes: {context: my staging, namespace: db, statefulset: etcd, image: "localhost/tools:dev"}
      """;

  private static ClusterFile file(String text) {
    return ClusterFile.parse(Path.of("/etc/staging.yaml"), text);
  }

  private static StatefulSet set() {
    return file(TEXT).kubernetes().orElseThrow();
  }

  private static String recorded() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(StatefulSetTest.class.getResourceAsStream("pods.json"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static PodState pod(String output) throws IOException {
    return PodState.find(set(), "etcd-1", KubernetesObject.parse(output));
  }

  @Test
  void knowsNodesOfSavedRunWithoutKubernetes() {
    assertThat(file(TEXT).withReplicas(2).nodes().keySet())
        .containsExactly(new NodeId("etcd-0"), new NodeId("etcd-1"));
  }

  @Test
  void everyCommandNamesTheContextAndTheNamespace() {
    assertThat(set().command("get", "pods"))
        .isEqualTo("kubectl '--context=my staging' --namespace=db get pods");
  }

  @Test
  void statefulSetCannotBeCombinedWithCommands() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> file(TEXT + "local: {kill: reboot}"))
        .withMessageContaining("line 4: 'local' cannot be combined with 'kubernetes'");
  }

  @Test
  void numberOfReplicasIsValidated() throws IOException {
    assertThat(set().replicas(KubernetesObject.parse("{\"spec\": {\"replicas\": 3}}")))
        .isEqualTo(3);
    assertThatIOException()
        .isThrownBy(() -> set().replicas(List.of()))
        .withMessageContaining("no StatefulSet etcd");
    assertThatIOException()
        .isThrownBy(() -> set().replicas(KubernetesObject.parse("{\"spec\": {\"replicas\": 0}}")));
  }

  @Test
  void podIsDiscoveredDespiteWarnings() throws IOException {
    PodState pod = pod("Warning: version skew {1.30}\n" + recorded());

    assertThat(pod.isRunning()).isTrue();
    assertThat(pod.sharesProcesses()).isTrue();
    assertThat(pod.ip()).isEqualTo("10.88.0.2");
    assertThat(pod.clientPort()).isEqualTo(2379);
    assertThat(pod.containerId()).startsWith("62ffc1969dbc");
    assertThat(pod.helper()).isEqualTo("labrys-71dc3e2d-0");
  }

  @Test
  void podOfAnotherOwnerIsIgnored() throws IOException {
    PodState pod = pod(recorded().replace("StatefulSet", "ReplicaSet"));

    assertThat(pod.isGone()).isTrue();
    assertThat(pod.containerId()).isEmpty();
  }

  @Test
  void replacesExitedHelper() throws IOException {
    assertThat(pod(recorded().replace("running", "terminated")).helper())
        .isEqualTo("labrys-71dc3e2d-1");
  }

  @Test
  void doesNotGuessAmbiguousClientPort() throws IOException {
    PodState pod = pod(recorded().replace("\"client\"", "\"grpc\""));

    assertThatIOException().isThrownBy(pod::clientPort).withMessageContaining("add 'port'");
  }
}
