package dev.labrys.simulator;

import static dev.labrys.simulator.ScriptedSystem.MILLI;
import static dev.labrys.simulator.ScriptedSystem.SECOND;
import static dev.labrys.simulator.ScriptedSystem.append;
import static dev.labrys.simulator.ScriptedSystem.bytes;
import static dev.labrys.simulator.ScriptedSystem.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.NodeConditions;
import dev.labrys.history.record.node.AdapterException;
import dev.labrys.history.record.node.LimitException;
import dev.labrys.sdk.node.Feature;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SimNodeTest {
  private final ScriptedSystem system = new ScriptedSystem(1);
  private final SimNode node = system.node(1);

  private void setTimer(int id, long millis) {
    system.emit(1, new Output.SetTimer(id, millis * MILLI));
  }

  /// Advances time, and returns when timers fired, in milliseconds.
  private List<Long> expiries() {
    system.run(10 * SECOND);
    return system.received(Input.Timer.class).stream().map(each -> each.nanos() / MILLI).toList();
  }

  @Test
  void timerFiresOnceAtItsLatestDeadline() {
    setTimer(1, 100);
    setTimer(2, 500);
    setTimer(3, 50);
    setTimer(1, 300);
    setTimer(2, 200);
    system.emit(1, new Output.CancelTimer(3));

    assertThat(expiries()).containsExactly(200L, 300L);
  }

  @Test
  void timersFollowTheDriftOfTheClock() {
    setTimer(1, 1_000);

    node.clock().drift(250_000);

    assertThat(expiries()).containsExactly(800L);
  }

  @Test
  void stalledTimersFireLate() {
    setTimer(1, 100);
    node.stallTimers(true);
    setTimer(2, 200);
    system.run(SECOND);

    node.stallTimers(false);

    assertThat(expiries()).containsExactly(1_000L, 1_000L);
  }

  @Test
  void timersDoNotSurviveARestart() {
    setTimer(1, 100);

    node.kill();
    node.start();

    assertThat(expiries()).isEmpty();
  }

  @Test
  void pausedNodeHandlesItsInputsWhenItResumes() {
    setTimer(1, 100);
    node.pause();
    system.emit(2, send(1, "a"), send(1, "b"));
    system.run(SECOND);
    assertThat(system.messages()).isEmpty();

    node.resume();

    assertThat(system.messages()).containsExactly("a", "b");
    assertThat(expiries()).containsExactly(1_000L);
  }

  /// Whether a timer fires depends on whether the heartbeat that cancels it is handled first.
  @Test
  void expiredTimersRaceWithMessagesAfterPause() {
    Set<Integer> expiries = new HashSet<>();
    for (int seed = 0; seed < 20; seed++) {
      ScriptedSystem run = new ScriptedSystem(seed);
      run.onInput((_, input) ->
          input instanceof Input.Message ? List.of(new Output.CancelTimer(1)) : List.of());
      run.emit(1, new Output.SetTimer(1, 100 * MILLI));
      run.node(1).pause();
      run.emit(2, send(1, "heartbeat"));
      run.run(SECOND);
      run.node(1).resume();
      expiries.add(run.received(Input.Timer.class).size());
    }

    assertThat(expiries).containsExactlyInAnyOrder(0, 1);
  }

  @Test
  void crashPointRestartsTheNodeOnceBetweenTwoOutputs() {
    node.crashAt(Optional.of(new SimNode.CrashPoint(Output.Send.class::isInstance, false)));

    system.emit(1, append("log", "a"), send(2, "first"), append("log", "b"), send(2, "second"));
    system.emit(1, send(2, "third"), send(2, "fourth"));
    system.run(SECOND);

    assertThat(system.recoveredFiles()).isEqualTo(Map.of("log", "a"));
    assertThat(system.messages()).containsExactly("first", "third", "fourth");
  }

  @Test
  void crashPointWithPowerLossCanLoseAnAcknowledgedWrite() {
    Set<Map<String, String>> disks = new HashSet<>();
    for (int seed = 0; seed < 20; seed++) {
      ScriptedSystem run = new ScriptedSystem(seed);
      run.node(1).crashAt(Optional.of(new SimNode.CrashPoint(Output.Send.class::isInstance, true)));
      run.emit(1, new Output.Replace("vote", bytes("2")), send(2, "granted"), new Output.Fsync());
      disks.add(run.recoveredFiles());
    }

    assertThat(disks).isEqualTo(Set.of(Map.of(), Map.of("vote", "2")));
  }

  @Test
  void crashEndsTheSimulation() {
    assertThatThrownBy(() -> system.emit(1, new Output.Crash("index out of range")))
        .hasMessageContaining("n1 crashed: index out of range");
  }

  @Test
  void timerLoopExceedsALimit() {
    system.onInput((_, _) -> List.of(new Output.SetTimer(1, 0)));
    setTimer(1, 0);

    assertThatThrownBy(() -> system.run(SECOND)).isInstanceOf(LimitException.class);
  }

  @Test
  void reportsCrashOfNodeThatCannotBeStopped() {
    system.onInput((_, _) -> {
      throw new AdapterException("it failed to stop");
    });

    assertThatThrownBy(() -> system.emit(1, new Output.Crash("index out of range")))
        .hasMessageContaining("n1 crashed: index out of range");
  }

  @Test
  void heavyLoadExceedsNoLimit() {
    for (int id = 0; id < 110_000; id++) {
      system.emit(1, new Output.SetTimer(id, SECOND));
    }
    system.run(2 * SECOND);

    assertThat(system.received(Input.Timer.class)).hasSize(110_000);
  }

  @Test
  void nodeThatHandlesDiskErrorsLosesItsWritesUntilItRestarts() {
    ScriptedSystem handling = new ScriptedSystem(1, Feature.DISK_ERRORS);
    SimNode failing = handling.node(1);
    handling.emit(1, ScriptedSystem.append("log", "kept"), new Output.Sync(1));
    handling.run(SECOND);
    failing.disk().set(NodeConditions.Disk.FULL, 0);
    handling.emit(1, ScriptedSystem.append("log", "lost"));
    failing.disk().set(NodeConditions.Disk.HEALTHY, 0);
    handling.emit(1, ScriptedSystem.append("log", "later"), new Output.Sync(2));
    handling.run(SECOND);
    handling.emit(1, new Output.Crash("the disk has failed"));

    assertThat(handling.received(Input.Synced.class))
        .map(ScriptedSystem.Received::input)
        .containsExactly(new Input.Synced(1), new Input.Synced(Input.Synced.FAILED));
    assertThat(failing.crashReason()).isEmpty();

    failing.start();
    assertThat(handling.recoveredFiles()).containsEntry("log", "kept");
  }

  @Test
  void failingDiskDoesNotExcuseANodeThatHasNotSeenAnError() {
    ScriptedSystem handling = new ScriptedSystem(1, Feature.DISK_ERRORS);
    handling.node(1).disk().set(NodeConditions.Disk.FULL, 0);
    handling.emit(1, ScriptedSystem.append("log", "lost"));

    assertThatThrownBy(() -> handling.emit(1, new Output.Crash("a bug")))
        .hasMessage("n1 crashed: a bug");
  }
}
