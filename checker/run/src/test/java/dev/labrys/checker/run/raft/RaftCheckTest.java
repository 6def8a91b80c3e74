package dev.labrys.checker.run.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.checker.result.CheckResult;
import dev.labrys.checker.run.RunScript;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.node.ViolationException;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Output;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RaftCheckTest {
  private final RunScript run = new RunScript();
  private final RaftCheck check = new RaftCheck(run.events(), Set.of(Feature.STATE), _ -> true);

  private void lead(int node) {
    check.output(run.nanos(), node, new Event.State(1, node, Event.Role.LEADER, 0));
  }

  @Test
  void stopsRunAtViolationAndNamesItsSource() {
    lead(1);
    check.output(0, 2, new Output.Source("raft.go:7"));

    assertThatThrownBy(() -> lead(2)).isInstanceOf(ViolationException.class);
    assertThat(check.checkResults().getFirst().reason())
        .endsWith("n1 and n2 both led term 1; sent by raft.go:7");
  }

  @Test
  void reportsViolationDetectedByAdapter() {
    assertThatThrownBy(() -> check.output(0, 1, new Event.Violation("Own Rule", "broken")))
        .hasMessage("Own Rule is violated: broken");
  }

  @Test
  void continuesRunAfterExcusedViolation() {
    lead(1);
    run.at(1).inject("n3", FaultEffect.LOSES_DURABLE_DATA);
    lead(2);

    assertThat(check.checkResults().stream().map(CheckResult::checker)).contains("excused");
  }
}
