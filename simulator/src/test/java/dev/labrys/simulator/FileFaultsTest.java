package dev.labrys.simulator;

import static dev.labrys.simulator.ScriptedSystem.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.labrys.cluster.NodeAction;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeId;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.sdk.node.Output;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class FileFaultsTest {
  private static final NodeId N1 = NodeId.numbered(1);
  private static final NodeFiles FLIPPED =
      new NodeFiles.Damaged(NodeFiles.Part.LOG, NodeFiles.DamageType.BIT_FLIP);
  private static final Map<String, String> INTACT = Map.of("log", "abcd", "vote", "1");

  private final ScriptedSystem system = new ScriptedSystem(1);

  @BeforeEach
  void writeFilesAndStop() {
    system.emit(1, append("log", "a"));
    system.node(1).kill();
    system.node(1).start();
    system.emit(1, append("log", "bcd"), append("vote", "1"));
    system.node(1).kill();
  }

  private void set(NodeFiles files) throws IOException {
    system.cluster.setConditions(N1, NodeConditions.DEFAULT.with(files));
  }

  static Stream<Arguments> faults() {
    return Stream.of(
        Arguments.of(NodeFiles.Whole.WIPED, Map.of()),
        Arguments.of(NodeFiles.Whole.ROLLED_BACK, Map.of("log", "a")),
        Arguments.of(FLIPPED, Map.of("log", "abbd", "vote", "1")),
        Arguments.of(
            new NodeFiles.Damaged(NodeFiles.Part.LOG, NodeFiles.DamageType.TRUNCATE),
            Map.of("log", "ab", "vote", "1")),
        Arguments.of(
            new NodeFiles.Damaged(NodeFiles.Part.VOTE, NodeFiles.DamageType.TORN_WRITE),
            Map.of("log", "abcd", "vote", "1\0\0\1\0torn")));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void damagePersistsIfNodeStarts(NodeFiles fault, Map<String, String> files) throws IOException {
    set(fault);
    set(NodeFiles.Whole.INTACT);

    system.cluster.act(NodeAction.START, N1);

    assertThat(system.recoveredFiles()).isEqualTo(files);
  }

  @Test
  void filesAreRestoredOnceHealedIfTheNodeRefusesToStart() throws IOException {
    system.onInput((_, _) ->
        system.recoveredFiles().equals(INTACT)
            ? List.of()
            : List.of(new Output.Crash("bad checksum")));
    List<NodeId> repaired = new ArrayList<>();
    system.cluster.onRepair(repaired::add);
    system.simulation.onCrash((_, _) -> {});
    set(FLIPPED);

    assertThatThrownBy(() -> system.cluster.act(NodeAction.START, N1))
        .isInstanceOf(IOException.class);

    set(NodeFiles.Whole.INTACT);
    system.cluster.act(NodeAction.START, N1);

    assertThat(system.recoveredFiles()).isEqualTo(INTACT);
    assertThat(repaired).containsExactly(N1);
    assertThat(system.cluster.takeRemarks()).singleElement().asString().contains("bad checksum");
  }

  @Test
  void refusingToStartWithIntactFilesIsACrash() {
    system.onInput((_, _) -> List.of(new Output.Crash("bad checksum")));

    assertThatThrownBy(() -> system.cluster.act(NodeAction.START, N1))
        .hasMessage("n1 crashed: bad checksum");
  }

  @Test
  void cannotChangeFilesOfRunningNode() {
    system.node(1).start();

    assertThatThrownBy(() -> set(FLIPPED)).isInstanceOf(IOException.class);
  }

  @Test
  void reportsOnlyFaultsThatChangeFiles() throws IOException {
    List<FaultEffect> effects = new ArrayList<>();
    system.cluster.onDamage((_, effect) -> effects.add(effect));

    set(new NodeFiles.Damaged(NodeFiles.Part.SNAPSHOT, NodeFiles.DamageType.BIT_FLIP));
    system.node(1).start();
    system.node(1).losePower();
    set(NodeFiles.Whole.ROLLED_BACK);
    assertThat(effects).isEmpty();

    set(FLIPPED);
    set(NodeFiles.Whole.WIPED);
    assertThat(effects).containsExactly(FaultEffect.CORRUPTS_DATA, FaultEffect.LOSES_DURABLE_DATA);
  }
}
