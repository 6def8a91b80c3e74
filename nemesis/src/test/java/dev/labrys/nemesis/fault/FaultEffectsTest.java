package dev.labrys.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.labrys.cluster.CrashTrigger;
import dev.labrys.cluster.DirectedLink;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.LinkState;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeFiles;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Tactic;
import dev.labrys.cluster.WallClock;
import dev.labrys.history.Seed;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.nemesis.fault.DesiredState.ProcessState;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares the declared effects of faults with the states that the faults produce.
final class FaultEffectsTest {
  private static final List<NodeId> NODES =
      IntStream.rangeClosed(1, 5).mapToObj(NodeId::numbered).toList();

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"COMMAND", "UPGRADE", "DOWNGRADE"})
  void declaresTheEffectsOfItsDesiredState(FaultKind kind) throws FaultMissedException {
    TargetResolver targets = new TargetResolver(NODES, new Seed(1).stream("targets"));
    for (Fault fault : variants(kind)) {
      assertThat(fault.isEvent()).isEqualTo(kind.definition().request.isPresent());
      if (!fault.isEvent()) {
        Fault resolved = targets.resolve(fault, Optional.of(NODES.getFirst()));

        Set<FaultEffect> expected = effectsOf(DesiredState.of(NODES, List.of(resolved)));
        if (kind == FaultKind.RETIRE) {
          // No single state shows that a removal is final.
          expected.add(FaultEffect.RETIRES_NODE);
        } else if (kind == FaultKind.FLAP) {
          // That state holds only half of the time, so no check may rely on its effects.
          expected.removeAll(Set.of(FaultEffect.CUTS_LINKS, FaultEffect.MAY_DEPOSE_LEADER));
        }
        assertThat(fault.effects())
            .as("%s", fault)
            .isEqualTo(expected)
            .isEqualTo(resolved.effects());
      }
    }
  }

  /// Returns the example of a kind, with every value of each option that is a choice.
  private static List<Fault> variants(FaultKind kind) {
    Stream<Fault> faults = Stream.of(kind.example());
    faults = vary(faults, FaultOption.DIRECTION, Fault.Direction.values());
    faults = vary(faults, FaultOption.LAYOUT, SplitLayout.values());
    faults = vary(faults, FaultOption.AFTER, CrashTrigger.After.values());
    faults = vary(faults, FaultOption.LOSS, CrashTrigger.Loss.values());
    faults = vary(faults, FaultOption.TACTIC, Tactic.Kind.values());
    faults = vary(faults, FaultOption.FILE, NodeFiles.Part.values());
    return vary(faults, FaultOption.DAMAGE_TYPE, NodeFiles.DamageType.values()).toList();
  }

  private static <T> Stream<Fault> vary(Stream<Fault> faults, FaultOption<T> option, T[] values) {
    return faults.flatMap(fault ->
        fault.find(option).isEmpty()
            ? Stream.of(fault)
            : Stream.of(values).map(value -> fault.with(option, value)));
  }

  private static Set<FaultEffect> effectsOf(DesiredState state) {
    Set<FaultEffect> effects = EnumSet.noneOf(FaultEffect.class);
    state.nodes().values().forEach(node -> addEffects(node, effects));
    state
        .links()
        .forEach((link, impairment) -> {
          if (impairment instanceof LinkState.Blocked) {
            boolean isOfClients =
                NODES.stream()
                    .anyMatch(node ->
                        link.equals(DirectedLink.toNode(node))
                            || link.equals(DirectedLink.toClients(node)));
            effects.addAll(
                isOfClients
                    ? Set.of(FaultEffect.CUTS_OFF_CLIENTS)
                    : Set.of(FaultEffect.CUTS_LINKS, FaultEffect.MAY_DEPOSE_LEADER));
          } else if (impairment instanceof LinkState.Delayed) {
            effects.add(FaultEffect.DELAYS_MESSAGES);
          }
        });
    for (Tactic tactic : state.tactics()) {
      switch (tactic.kind()) {
        case SHORT_TERMS -> effects.add(FaultEffect.MAY_DEPOSE_LEADER);
        case VOTER_RESTARTS, LEADER_RESTARTS -> effects.add(FaultEffect.MAY_RESTART_PROCESS);
        default -> {}
      }
    }
    if (!state.members().equals(Set.copyOf(NODES))) {
      effects.add(FaultEffect.CHANGES_MEMBERSHIP);
    }
    if (!state.learners().isEmpty()) {
      effects.add(FaultEffect.MAKES_LEARNER);
    }
    return effects;
  }

  private static void addEffects(DesiredState.DesiredNode node, Set<FaultEffect> effects) {
    NodeConditions conditions = node.conditions();
    effects.addAll(
        switch (node.process()) {
          case RUNNING -> List.of();
          case PAUSED -> List.of(FaultEffect.PAUSES_PROCESS);
          case STOPPED, KILLED, DELETED -> List.of(FaultEffect.STOPS_PROCESS);
          case POWERED_OFF -> List.of(FaultEffect.STOPS_PROCESS, FaultEffect.LOSES_UNSYNCED_DATA);
        });
    conditions
        .crash()
        .ifPresent(crash -> {
          effects.addAll(List.of(FaultEffect.MAY_RESTART_PROCESS, FaultEffect.MAY_DEPOSE_LEADER));
          if (crash.loss() == CrashTrigger.Loss.POWER_LOSS) {
            effects.add(FaultEffect.LOSES_UNSYNCED_DATA);
          }
        });
    if (conditions.files() != NodeFiles.Whole.INTACT) {
      boolean isDetectable =
          conditions.files() instanceof NodeFiles.Damaged damaged
              && damaged.damageType() != NodeFiles.DamageType.TRUNCATE;
      effects.add(isDetectable ? FaultEffect.CORRUPTS_DATA : FaultEffect.LOSES_DURABLE_DATA);
    } else if (node.process() != ProcessState.RUNNING) {
      effects.add(FaultEffect.MAY_DEPOSE_LEADER);
    }
    if (conditions.disk() != NodeConditions.Disk.HEALTHY) {
      effects.add(FaultEffect.FAILS_WRITES);
    }
    if (conditions.disk() == NodeConditions.Disk.STALLED) {
      effects.add(FaultEffect.STALLS_WRITES);
    }
    if (!conditions.clock().equals(WallClock.ACCURATE)) {
      effects.add(FaultEffect.SHIFTS_CLOCK);
    }
    if (conditions.syncDelayNanos() > 0) {
      effects.add(FaultEffect.DELAYS_WRITES);
    }
  }

  @Test
  void declaresTheEffectsOfRequests() {
    assertThat(FaultKind.SNAPSHOT.example().effects()).containsOnly(FaultEffect.INSTANTANEOUS);
    assertThat(FaultKind.TRANSFER.example().effects())
        .containsOnly(FaultEffect.INSTANTANEOUS, FaultEffect.TRANSFERS_LEADERSHIP);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kill stop crash                                            | kill
          power-loss                                                 | kill, power-loss
          disk-full disk-read-only disk-error corrupt wipe roll-back | kill, disk
          disk-stall disk-slow                                       | disk
          unreliable                                                 | duplicates
          pause stall-timers                                         | pause
          timer-drift clock-jump clock-drift clock-strobe            | clock
          isolate split cut cut-clients delay-clients latency        | ''
          lose-packets transfer snapshot remove                      | ''
          """)
  void reportsHazards(String kinds, String hazards) {
    assertThat(kinds.split(" "))
        .extracting(name -> Fault.join(FaultKind.find(name).orElseThrow().example().hazards()))
        .containsOnly(hazards);
  }

  @Test
  void hazardsDependOnOptions() {
    assertThat(Fault.parse("crash:target=n1,how=power-loss").hazards())
        .containsOnly(Hazard.KILL, Hazard.POWER_LOSS);
    assertThat(Fault.parse("unreliable:target=n1,duplicate=0%").hazards()).isEmpty();
  }
}
