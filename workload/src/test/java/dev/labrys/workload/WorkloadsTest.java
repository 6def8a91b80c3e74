package dev.labrys.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.labrys.cluster.Action;
import dev.labrys.history.Seed;
import dev.labrys.history.Value;
import dev.labrys.history.record.Setup;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class WorkloadsTest {
  private static Stream<String> names() {
    return Workloads.BUILT_IN.names().stream();
  }

  @ParameterizedTest
  @MethodSource("names")
  void isDeterministicForSeed(String name) {
    assertThat(actions(name, 7)).isEqualTo(actions(name, 7));
    assertThat(actions(Workloads.DEFAULT, 7)).isNotEqualTo(actions(Workloads.DEFAULT, 8));
  }

  private static List<GeneratorDriver.Given> actions(String name, long seed) {
    return GeneratorDriver.of(5, seed).given(Workloads.BUILT_IN.named(name).load(), 500);
  }

  @ParameterizedTest
  @MethodSource("names")
  void everyActionHasCheckedModel(String name) {
    WorkloadPlan workload = Workloads.BUILT_IN.named(name);

    assertThat(actions(name, 7))
        .hasSize(500)
        .extracting(given -> given.action().model())
        .isSubsetOf(workload.recordedChecks().stream().map(Setup.ModelCheck::model).toList());
    assertThat(workload.name()).isEqualTo(name);
    assertThat(workload.summary()).isNotBlank().doesNotEndWith(".");
  }

  @Test
  void workloadsHaveFinalReads() {
    Generator.Act act =
        (Generator.Act)
            Workloads.BUILT_IN.named("register").load().next(new Context(0, 0, 0), random());

    assertThat(GeneratorDriver.of(1, 1).given(act.rest().finalReads(), 10))
        .extracting(GeneratorDriver.Given::action)
        .singleElement()
        .satisfies(action -> assertThat(action.function()).isEqualTo("read"))
        .extracting(Action::key)
        .isEqualTo(act.action().key());
  }

  @Test
  void limitedLoadKeepsItsFinalReads() {
    Generator load = Workloads.BUILT_IN.named("set").load().limit(50);
    RandomGenerator random = new Seed(1).stream("workload");
    for (int i = 0; i < 50; i++) {
      load = ((Generator.Act) load.next(new Context(0, i % 4, 0), random)).rest();
    }

    assertThat(GeneratorDriver.of(4, 1).given(load.finalReads(), 100)).hasSize(3);
  }

  @Test
  void onlyMixturesNeedLabels() {
    assertThat(Workloads.BUILT_IN.all())
        .filteredOn(WorkloadPlan::hasSeveralModels)
        .extracting(WorkloadPlan::name)
        .containsExactly(Workloads.DEFAULT);
  }

  @Test
  void optionsOverrideDefaults() {
    WorkloadOptions options =
        WorkloadOptions.parse("keys=2,clients-per-key=9,ops-per-key=5,values=3,skew=0.5");
    WorkloadPlan workload = Workloads.BUILT_IN.named("cas-register:keys=2,ops-per-key=5");

    assertThat(GeneratorDriver.of(3, 1).given(workload.load(), 50))
        .extracting(given -> given.action().key())
        .doesNotContainNull()
        .hasSizeGreaterThan(9);
    assertThat(options.applyTo(KeyPlan.of(1, 1, 1)))
        .extracting(KeyPlan::keys, KeyPlan::clientsPerKey, KeyPlan::actionsPerKey)
        .containsExactly(2, 9, 5);
  }

  @Test
  void optionsMayFollowTheName() {
    WorkloadPlan workload = Workloads.BUILT_IN.named("set:keys=1,ops-per-key=4");

    assertThat(workload.name()).isEqualTo("set");
    assertThat(GeneratorDriver.of(1, 1).given(workload.load(), 8))
        .extracting(given -> given.action().key())
        .containsExactly(key(0), key(0), key(0), key(0), key(1), key(1), key(1), key(1));
  }

  private static Value key(long number) {
    return Value.of(number);
  }

  @Test
  void reportsInvalidOptions() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Workloads.BUILT_IN.named("registre"))
        .withMessageContaining("cas-register");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> WorkloadOptions.parse("keys=0"))
        .withMessageContaining("'0'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> WorkloadOptions.parse("kees=1"))
        .withMessageContaining("ops-per-key");
    assertThatIllegalArgumentException().isThrownBy(() -> WorkloadOptions.parse("keys"));
    assertThatIllegalArgumentException().isThrownBy(() -> WorkloadOptions.parse("skew=11"));
    assertThat(WorkloadOptions.parse("")).isEqualTo(WorkloadOptions.NONE);
  }

  private static RandomGenerator random() {
    return new Seed(1).stream("workload");
  }
}
