package dev.labrys.harness.junit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.testkit.engine.EventConditions.finishedWithFailure;

import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.harness.experiment.spec.ClusterSelection;
import dev.labrys.harness.experiment.spec.LinkPlan;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;
import org.junit.platform.testkit.engine.TestExecutionResultConditions;

@Timeout(120)
final class RaftClusterTest {
  /// Runs a test of [Example] and returns its result.
  private static Events events(String test) {
    return EngineTestKit.engine("junit-jupiter")
        .selectors(selectMethod(Example.class, test, TestCluster.class))
        .execute()
        .testEvents();
  }

  @Test
  @Tag("night-clusters")
  void failsWithExplanationOnBuggyCluster() {
    events("readsOldValues")
        .assertThatEvents()
        .haveExactly(
            1,
            finishedWithFailure(
                TestExecutionResultConditions.message(message -> {
                  // Which fault appears in the explanation depends on the read that was caught: a
                  // follower can lag without any fault.
                  assertThat(message)
                      .contains(
                          "labrys-raft violated a guarantee: ",
                          ": read, called at ",
                          "Report: file:")
                      .contains("labrys replay ");
                  return true;
                })));
  }

  @Test
  @RaftCluster(deploy = "simulation")
  void simulationAdvancesWhileTestWaits(TestCluster cluster) throws IOException {
    cluster.awaitOperations(50);
    String first = cluster.leader().orElseThrow();

    cluster.kill(first);
    cluster.awaitOperations(200);

    assertThat(cluster.leader().orElseThrow()).isNotEqualTo(first);
  }

  @Test
  void selectsWhateverTheCommandLineCan() {
    assertThat(RaftCluster.class.getDeclaredMethods())
        .extracting(Method::getName)
        .containsAll(ClusterSelection.FIELDS);
    assertThat(
            ClusterExtension.selection(
                Objects.requireNonNull(Selected.class.getAnnotation(RaftCluster.class))))
        .isEqualTo(
            new ClusterSelection(
                Path.of(""),
                "etcd",
                Optional.of(Deployment.CONTAINERS),
                OptionalInt.of(4),
                Settings.of("reads=local"),
                new LinkPlan.Kernel(),
                "etcd:3",
                List.of()));
  }

  @RaftCluster(
      system = "etcd",
      deploy = "containers",
      nodes = 4,
      set = "reads=local",
      links = "kernel",
      image = "etcd:3")
  private interface Selected {}

  /// An example of a user's test.
  static final class Example {
    @Test
    @RaftCluster(set = "reads=local", rate = 1_000)
    void readsOldValues(TestCluster cluster) throws IOException {
      cluster.delay("n1", "n2", Duration.ofMillis(20));
      cluster.isolate("leader");
      cluster.awaitOperations(1_000);

      assertThat(cluster.nodes()).hasSize(3);
      assertThat(cluster.address("n1").getPort()).isPositive();
      cluster.heal();
    }
  }
}
