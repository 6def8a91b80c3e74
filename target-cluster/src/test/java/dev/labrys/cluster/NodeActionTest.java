package dev.labrys.cluster;

import static dev.labrys.history.record.NodeState.PAUSED;
import static dev.labrys.history.record.NodeState.RUNNING;
import static dev.labrys.history.record.NodeState.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.history.record.NodeState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class NodeActionTest {
  @Test
  void changesStateIfApplicable() {
    assertThat(NodeAction.START.after(STOPPED)).isEqualTo(RUNNING);
    assertThat(NodeAction.PAUSE.after(RUNNING)).isEqualTo(PAUSED);
    assertThat(NodeAction.RESUME.after(PAUSED)).isEqualTo(RUNNING);
    assertThat(NodeAction.STOP.after(PAUSED)).isEqualTo(STOPPED);
    assertThat(NodeAction.KILL.after(PAUSED)).isEqualTo(STOPPED);
  }

  @Test
  void keepsStateIfNotApplicable() {
    assertThat(NodeAction.START.after(PAUSED)).isEqualTo(PAUSED);
    assertThat(NodeAction.PAUSE.after(STOPPED)).isEqualTo(STOPPED);
    assertThat(NodeAction.RESUME.after(STOPPED)).isEqualTo(STOPPED);
  }

  @ParameterizedTest
  @EnumSource
  void isIdempotent(NodeAction action) {
    for (NodeState before : NodeState.values()) {
      NodeState once = action.after(before);

      assertThat(action.after(once)).isEqualTo(once);
    }
  }

  @ParameterizedTest
  @EnumSource
  void resumeAndStartHealAnyState(NodeAction action) {
    NodeState broken = action.after(RUNNING);

    assertThat(NodeAction.START.after(NodeAction.RESUME.after(broken))).isEqualTo(RUNNING);
  }
}
