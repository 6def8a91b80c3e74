package dev.labrys.cluster.keyvalue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.Checkers;
import dev.labrys.checker.SearchBudget;
import dev.labrys.checker.Verdict;
import dev.labrys.checker.model.Models;
import dev.labrys.cluster.Action;
import dev.labrys.cluster.Reply;
import dev.labrys.cluster.SupportedOperations;
import dev.labrys.history.Operation;
import dev.labrys.history.Outcome;
import dev.labrys.history.Value;
import dev.labrys.workload.WorkloadPlan;
import dev.labrys.workload.Workloads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class KeyValueClientTest {
  private static final int ACTIONS = 2_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /// Returns the workloads except the mixed one, which is composed of the others.
  private static Stream<String> workloads() {
    return Workloads.BUILT_IN.runningOn(SupportedOperations.KEY_VALUE).names().stream()
        .map(Workloads.BUILT_IN::named)
        .filter(workload ->
            !workload.hasSeveralModels()
                && workload.emulations(SupportedOperations.KEY_VALUE).isEmpty())
        .map(WorkloadPlan::name);
  }

  private static List<Verdict> judge(WorkloadPlan workload, LossyStore store) {
    return workload.recordedChecks().stream()
        .map(judge ->
            Checkers.named(judge.checker(), Models.named(judge.model()), SearchBudget.standard())
                .check(store.history()))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void servesWorkloadDespiteMessageLoss(String name) {
    WorkloadPlan workload = Workloads.BUILT_IN.named(name);
    LossyStore store = new LossyStore(workload, IOException::new);

    store.work(ACTIONS);

    assertThat(judge(workload, store)).allMatch(Verdict.Valid.class::isInstance);
    assertThat(store.history().operations()).filteredOn(Operation::isOk).hasSizeGreaterThan(200);
    assertThat(store.history().operations())
        .extracting(Operation::outcome)
        .contains(Outcome.unknown(), Outcome.failed());
  }

  /// Shows that the test above can fail.
  @Test
  void detectsStoreThatReportsLostReplyAsFailure() {
    WorkloadPlan workload = Workloads.BUILT_IN.named("register");
    LossyStore store = new LossyStore(workload, NotDoneException::new);

    store.work(ACTIONS);

    assertThat(judge(workload, store)).hasOnlyElementsOfType(Verdict.Invalid.class);
  }

  @Test
  void registersDistinguishStringsFromNumbers() {
    KeyValueClient client =
        new KeyValueClient(new LossyStore(Workloads.BUILT_IN.named("register")));
    for (Value value : List.of(Value.of("12"), Value.of(12), Value.of("ä b"))) {
      client.invoke(new Action("register", "write", Value.of("a key"), value), TIMEOUT);

      assertThat(
              client.invoke(
                  new Action("register", "read", Value.of("a key"), Value.nil()), TIMEOUT))
          .isEqualTo(Reply.of(Outcome.ok(value)));
    }
  }

  @Test
  void reportsUnwrittenValueAsIs() {
    Reply corrupt =
        Reply.failed("key append/\"a\" has the value \"=what?\", which no client wrote")
            .asMalformed(Reply.Form.CORRUPT);
    KeyValueClient client = new KeyValueClient(new BrokenStore());

    assertThat(client.invoke(new Action("register", "read", Value.of("a"), Value.nil()), TIMEOUT))
        .isEqualTo(Reply.of(Outcome.ok(Value.of("=what?"))));
    assertThat(client.invoke(new Action("append", "read", Value.of("a"), Value.nil()), TIMEOUT))
        .isEqualTo(corrupt);
    assertThat(client.invoke(new Action("append", "append", Value.of("a"), Value.of(1)), TIMEOUT))
        .isEqualTo(corrupt);
  }

  /// A store that returns the same value for every key.
  private record BrokenStore() implements KeyValueStore {
    @Override
    public Optional<String> get(String key, Duration timeout) {
      return Optional.of("=what?");
    }

    @Override
    public void put(String key, String value, Duration timeout) {}

    @Override
    public boolean compareAndPut(
        String key, Optional<String> expected, String value, Duration timeout) {
      return false;
    }

    @Override
    public void close() {}
  }

  @Test
  void failsIfTimeoutHasAlreadyExpired() {
    KeyValueClient client =
        new KeyValueClient(new LossyStore(Workloads.BUILT_IN.named("register")));
    Action write = new Action("register", "write", Value.of(1), Value.of(1));

    assertThat(client.invoke(write, Duration.ZERO)).isEqualTo(Reply.failed("timed-out"));
  }
}
