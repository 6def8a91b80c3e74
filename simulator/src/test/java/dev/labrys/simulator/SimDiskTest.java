package dev.labrys.simulator;

import static dev.labrys.simulator.ScriptedSystem.MILLI;
import static dev.labrys.simulator.ScriptedSystem.SECOND;
import static dev.labrys.simulator.ScriptedSystem.append;
import static dev.labrys.simulator.ScriptedSystem.bytes;
import static dev.labrys.simulator.ScriptedSystem.send;
import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.CrashTrigger;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.sdk.node.Event;
import dev.labrys.sdk.node.Input;
import dev.labrys.sdk.node.Output;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SimDiskTest {
  private static final Output FSYNC = new Output.Fsync();

  private final ScriptedSystem system = new ScriptedSystem(1);

  @Test
  void unsyncedWritesSurviveAKill() {
    system.emit(
        1,
        append("log", "a"),
        append("log", "b"),
        append("old", "c"),
        new Output.Delete("old"),
        append("vote", "1"),
        new Output.Replace("vote", bytes("2")));

    system.node(1).kill();
    system.node(1).start();

    assertThat(system.recoveredFiles()).isEqualTo(Map.of("log", "ab", "vote", "2"));
  }

  @Test
  void powerLossKeepsSyncedWritesAndPrefixOfRest() {
    assertThat(
            afterPowerLoss(
                0,
                append("log", "a"),
                FSYNC,
                append("log", "bc"),
                new Output.Replace("vote", bytes("12"))))
        .containsExactlyInAnyOrder("{log=a}", "{log=ab}", "{log=abc}", "{log=abc, vote=12}");
  }

  @Test
  void syncOfOneFileOvertakesEarlierWritesToOthers() {
    assertThat(afterPowerLoss(0, append("log", "a"), append("vote", "1"), new Output.Fsync("vote")))
        .containsExactlyInAnyOrder("{vote=1}", "{log=, vote=1}", "{log=a, vote=1}");
  }

  @Test
  void crashAtRareWriteSkipsPlainAppends() {
    new CrashFaults(system.simulation, system.node(1), new CrashPoints(), () -> {})
        .set(
            Optional.of(
                new CrashTrigger(
                    CrashTrigger.After.RARE_WRITE, 1_000_000, CrashTrigger.Loss.KILL)));

    system.emit(
        1,
        new Event.Entry(1, 1, 0),
        append("log", "a"),
        new Event.Entry(1, 2, 0),
        append("log", "b"),
        append("log", "c"));

    assertThat(system.recoveredFiles()).isEqualTo(Map.of("log", "ab"));
  }

  @Test
  void syncDoesNotCoverLaterWrites() {
    assertThat(afterPowerLoss(0, append("log", "a"), new Output.Sync(1), append("log", "b")))
        .containsExactlyInAnyOrder("{log=a}", "{log=ab}");
  }

  @Test
  void unsyncedWritesAreWrittenBackEventually() {
    assertThat(afterPowerLoss(5 * SECOND, append("log", "ab"))).containsExactly("{log=ab}");
  }

  /// Returns all states of the disk that a power loss leaves, over many seeds.
  private static Set<String> afterPowerLoss(long delayNanos, Output... outputs) {
    Set<String> states = new HashSet<>();
    for (int seed = 0; seed < 100; seed++) {
      ScriptedSystem run = new ScriptedSystem(seed);
      run.emit(1, outputs);
      run.run(MILLI + delayNanos);
      run.node(1).losePower();
      run.node(1).start();
      states.add(run.recoveredFiles().toString());
    }
    return states;
  }

  @Test
  void stalledDiskCompletesItsSyncsInOrderOnceHealed() {
    system.node(1).disk().set(NodeConditions.Disk.STALLED, 0);
    system.emit(1, append("log", "a"), new Output.Sync(7), new Output.Sync(8));
    system.run(10 * SECOND);
    assertThat(system.received(Input.Synced.class)).isEmpty();

    system.node(1).disk().set(NodeConditions.Disk.HEALTHY, 0);
    system.run(MILLI);

    assertThat(system.received(Input.Synced.class))
        .extracting(ScriptedSystem.Received::input)
        .containsExactly(new Input.Synced(7), new Input.Synced(8));
  }

  @Test
  void fsyncBlocksLaterOutputsAndInputs() {
    system.node(1).disk().set(NodeConditions.Disk.HEALTHY, SECOND);
    system.emit(1, append("log", "a"), FSYNC, send(2, "ack"));
    system.emit(3, send(1, "ping"));

    system.run(SECOND);
    assertThat(system.messages()).isEmpty();
    system.run(2 * MILLI);
    assertThat(system.messages()).containsExactly("ping", "ack");
  }

  @Test
  void sendsReplyImmediatelyIfItDoesNotWaitForSync() {
    system.node(1).disk().set(NodeConditions.Disk.HEALTHY, SECOND);

    system.emit(1, append("log", "a"), new Output.Sync(1), send(2, "ack"));
    system.run(2 * MILLI);

    assertThat(system.messages()).containsExactly("ack");
    assertThat(system.received(Input.Synced.class)).isEmpty();
  }

  @Test
  void crashDiscardsPendingSyncsAndDependentOutputs() {
    system.emit(1, new Output.Sync(1), FSYNC, send(2, "ack"));

    system.node(1).kill();
    system.node(1).start();
    system.run(SECOND);

    assertThat(system.messages()).isEmpty();
    assertThat(system.received(Input.Synced.class)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"FULL", "READ_ONLY", "FAILING"})
  void nodeExitsWhenAWriteFails(NodeConditions.Disk condition) {
    system.node(1).disk().set(condition, 0);

    system.emit(1, send(2, "before"), append("log", "a"), send(2, "after"));
    system.run(SECOND);

    assertThat(system.node(1).isUp()).isFalse();
    assertThat(system.messages()).containsExactly("before");
  }
}
