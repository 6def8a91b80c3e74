package dev.labrys.workload.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.checker.run.RunScript;
import dev.labrys.checker.run.consistency.LostWriteFinder;
import dev.labrys.history.Operation;
import dev.labrys.history.Value;
import dev.labrys.history.record.AuditStep;
import dev.labrys.history.record.Entry;
import dev.labrys.workload.Workloads;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class StreamLossTest {

  @Test
  void attributesLostMessagesToTheReplicaThatLacksThem() {
    RunScript run = RunScript.checkedBy(Workloads.BUILT_IN.named("stream").checks());
    for (int message = 1; message <= 4; message++) {
      run.after(1).clients().invoke(1, "publish", Value.of(0), Value.of(message));
      run.clients().ok(1, Value.of(message));
    }
    run.after(1).phase(Entry.Phase.FINAL_READS);
    read(run, 2, 3, 4);
    read(run, 2, 3, 4);
    run.audited(AuditStep.LEADER, "n1", 0, 1, 0);
    read(run, 4);
    run.audited(AuditStep.LEADER, "n2", 0, 1, 0);

    Map<String, Set<Operation>> lost =
        LostWriteFinder.of(run.recorder().toRecord(), run.check().checkResults());

    assertThat(lost).containsOnlyKeys("", "n2");
    assertThat(lost.get("")).extracting(Operation::input).containsExactly(Value.of(1));
    assertThat(lost.get("n2"))
        .extracting(Operation::input)
        .containsExactly(Value.of(2), Value.of(3));
  }

  private static void read(RunScript run, int... messages) {
    run.after(1).clients().invoke(1, "read", Value.of(0), Value.nil());
    run.clients()
        .ok(
            1,
            new Value.Sequence(
                IntStream.of(messages)
                    .<Value>mapToObj(
                        each -> Value.object("offset", Value.of(each), "value", Value.of(each)))
                    .toList()));
  }
}
