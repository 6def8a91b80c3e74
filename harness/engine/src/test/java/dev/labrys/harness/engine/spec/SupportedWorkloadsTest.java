package dev.labrys.harness.engine.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.Action;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.Settings;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.cluster.existing.ClusterFile;
import dev.labrys.history.Outcome;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.history.record.Setup;
import dev.labrys.workload.Context;
import dev.labrys.workload.Generator;
import dev.labrys.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SupportedWorkloadsTest {
  @ParameterizedTest
  @CsvSource({"set, set", "queue:keys=2, queue", "fencing, fenced-mutex"})
  void doesNotEmulateSetsQueuesOrLocks(String workload, String model) {
    assertThat(models("labrys-raft", workload)).containsExactly(model);
    assertThat(models("labrys-raft", "mixed")).contains(model);

    assertThat(models("etcd", "mixed:keys=2"))
        .contains("register", "list-append")
        .doesNotContain(model);
    assertThatThrownBy(() -> of("etcd").require(workload))
        .hasMessageContainingAll("etcd", workload, "use one of: register, ");
  }

  @Test
  void systemWithoutKeysRunsOnlyItsOwnWorkloads() {
    SupportedWorkloads supported =
        new SupportedWorkloads(
            "x", SupportedOperations.of(List.of("queue")), Workloads.BUILT_IN, Optional.empty());

    assertThat(supported.own()).containsExactly("queue");
    assertThat(supported.contains("register")).isFalse();
    assertThat(supported.require("mixed").models()).containsExactly("queue");
  }

  @Test
  void misspelledOperationsAreAnError() {
    assertThatThrownBy(
            new SupportedWorkloads(
                    "x",
                    SupportedOperations.of(List.of("quue")),
                    Workloads.BUILT_IN,
                    Optional.empty())
                ::names)
        .hasMessageStartingWith("unknown entry 'quue' under 'operations'");
  }

  @Test
  void misspelledWorkloadIsAnError() {
    assertThatThrownBy(() -> of("etcd").require("quue"))
        .hasMessageStartingWith("unknown workload 'quue'");
  }

  private static List<String> models(String system, String workload) {
    return of(system).require(workload).recordedChecks().stream()
        .map(Setup.ModelCheck::model)
        .toList();
  }

  private static SupportedWorkloads of(String system) {
    return SupportedWorkloads.of(new ClusterPlan(system, Deployment.PROCESSES, 3, Settings.NONE));
  }

  @Test
  void neverCompactsAnExistingCluster(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            "name: x\nsystem: etcd\nnodes:\n  n1: {client: '127.0.0.1:1'}\n");

    assertThat(functions(ClusterPlan.of(ClusterFile.read(file), Settings.NONE)))
        .containsOnly("read", "update");
    assertThat(functions(new ClusterPlan("etcd", Deployment.PROCESSES, 3, Settings.NONE)))
        .contains("compact");
  }

  /// Returns the functions that the workload `revision` uses once it has seen a revision.
  private static Set<String> functions(ClusterPlan cluster) {
    Generator load =
        Experiment.builder(cluster)
            .workload("revision")
            .build()
            .workload()
            .load()
            .completed(
                0,
                new Action("revision", "read", Value.nil(), Value.of(1)),
                Outcome.ok(Value.object("revision", Value.of(9))));
    RandomGenerator random = new Seed(1).stream("workload");
    Set<String> functions = new TreeSet<>();
    for (int i = 0; i < 2_000; i++) {
      Generator.Act act = (Generator.Act) load.next(new Context(0, 0, 0), random);
      functions.add(act.action().function());
      load = act.rest();
    }
    return functions;
  }
}
