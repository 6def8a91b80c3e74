package dev.labrys.harness.cli.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.Status;
import dev.labrys.checker.model.Call;
import dev.labrys.checker.model.Model;
import dev.labrys.checker.run.review.Check;
import dev.labrys.cluster.Action;
import dev.labrys.cluster.Client;
import dev.labrys.cluster.Deployment;
import dev.labrys.cluster.NodeFault;
import dev.labrys.harness.api.RaftTest;
import dev.labrys.harness.cli.terminal.CommandLineResult;
import dev.labrys.harness.systemfile.settings.TestSetting;
import dev.labrys.history.Value;
import dev.labrys.sdk.node.Node;
import dev.labrys.workload.Emulation;
import dev.labrys.workload.Generator;
import dev.labrys.workload.KeyPlan;
import dev.labrys.workload.KeyedScript;
import dev.labrys.workload.Workload;
import dev.labrys.workload.WorkloadOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(600)
final class OwnTestExampleTest {
  @TempDir private Path folder;

  /// Counters that can also be doubled, with a model for the linearizability checker.
  record Doubling(int modulus) implements Workload, KeyedScript, Model<Long> {
    @Override
    public String name() {
      return "doubling";
    }

    @Override
    public Generator generator(WorkloadOptions options) {
      return Generator.keyed(KeyPlan.of(1, 3, 30), this);
    }

    @Override
    public Action next(KeyContext context, RandomGenerator random) {
      return random.nextBoolean()
          ? write("double", Value.of(context.key()), Value.nil())
          : finalReads(context.key()).getFirst();
    }

    @Override
    public List<Action> finalReads(long key) {
      return List.of(read("peek", Value.of(key), Value.nil()));
    }

    @Override
    public Optional<Emulation> emulation() {
      return Optional.of((action, store) -> {
        Value old = store.get(action.key());
        long value = old.isNil() ? initial() : old.asLong();
        return action.isWrite()
            ? Value.of(store.compareAndSet(action.key(), old, Value.of(2 * value % modulus)))
            : Value.of(value);
      });
    }

    @Override
    public Check check() {
      return Check.linearizable(this);
    }

    @Override
    public Set<String> functions() {
      return Set.of("double", "peek");
    }

    @Override
    public Long initial() {
      return 1L;
    }

    @Override
    public List<Long> step(Long state, Call call) {
      if (call.function().equals("peek")) {
        return call.mayReturn(Value.of(state)) ? List.of(state) : List.of();
      }
      return List.of(call.mayReturn(Value.of(true)) ? 2 * state % modulus : state);
    }
  }

  /// Inspects a node while it is down, and leaves a trace of its healing.
  record Tracing(String log) implements NodeFault {
    @Override
    public String name() {
      return "tracing";
    }

    @Override
    public void inject(Injection fault) throws IOException {
      Node node = fault.target();
      String pid = node.run("echo", "{pid}");
      node.kill();
      fault.record("files", Value.of(node.run("ls", "{data}")));
      node.run("sh", "-c", "! kill -0 %s && echo inject >>%s".formatted(pid, log));
      node.start();
      node.runOnHeal("sh", "-c", "echo heal >>" + log);
    }
  }

  @Test
  void runsAModelOfAUser() {
    RaftTest test =
        simulated().workload(new Doubling(101)).faults("none").time(Duration.ofSeconds(3));

    test.run().assertValid();

    RaftTest.Result stale = test.set("reads", "local").run();
    assertThat(stale.status()).isEqualTo(Status.INVALID);
    assertThatThrownBy(stale::assertValid).hasMessageContaining("peek");
    assertThat(CommandLineResult.in(folder, "replay", stale.folder().toString()).exitCode())
        .isOne();
  }

  @Test
  void rejectsAnObjectThatARunCannotSave() {
    assertThatThrownBy(() -> simulated().client((_, _, _) -> null))
        .hasMessageContaining("must be a record of plain values");
  }

  @Test
  void laterChoiceReplacesAnEarlierOneAndTheStoryIsToldOnce() {
    RaftTest.Result result =
        simulated()
            .nodes(5)
            .set("mutant", "no-fsync")
            .set("mutant", "applies-twice")
            .runs(4)
            .failFast()
            .hunt();

    assertThatThrownBy(result::assertValid)
        .message()
        .doesNotContain("labrys: ")
        .containsOnlyOnce("Rule: ");
  }

  @Test
  void errorIsNoVerdict() {
    assertThatThrownBy(() -> simulated().set("nonsense", 1).run())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("nonsense");
  }

  @Tag("night-random")
  @ParameterizedTest
  @CsvSource({
    "bank, reads-locally, wrong balance",
    "unique-ids, reuses-session-ids, duplicate ID",
    "monotonic, reads-locally, non-monotonic value"
  })
  void workloadPassesAndItsControlFails(String workload, String mutant, String violation) {
    RaftTest test = RaftTest.of("labrys-raft").savingTo(folder).seed(1).workload(workload).runs(40);

    test.hunt().assertValid();

    assertThat(test.set("mutant", mutant).hunt().output()).contains("new: " + violation);
  }

  @Tag("night-clusters")
  @Test
  void injectsAndHealsAFaultOfAUser() {
    Path log = folder.resolve("log");

    RaftTest.Result result =
        RaftTest.of("labrys-raft")
            .savingTo(folder)
            .nodes(3)
            .workload("monotonic")
            .with(TestSetting.RATE, 50.0)
            .faults("kill:target=leader")
            .fault(new Tracing(log.toString()))
            .time(Duration.ofSeconds(20))
            .run();

    result.assertValid();
    assertThat(result.folder().resolve("history.jsonl")).content().contains("\"files\"");
    assertThat(log).content().startsWith("inject\n").endsWith("heal\n");
  }

  private RaftTest simulated() {
    return RaftTest.of("labrys-raft")
        .savingTo(folder)
        .deploy(Deployment.SIMULATION)
        .nodes(3)
        .seed(1)
        .with(TestSetting.RATE, 100.0);
  }

  @Test
  void huntRejectsSettingOfSingleRuns() {
    RaftTest test = RaftTest.of("labrys-raft").with(TestSetting.ROUTE, Client.Routing.OWN_NODE);

    assertThatThrownBy(test::hunt)
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("the setting 'route' applies only to run()");
  }
}
