package dev.labrys.harness.search.scenario;

import static dev.labrys.nemesis.fault.FaultKind.SPLIT;
import static dev.labrys.nemesis.fault.FaultOption.LAYOUT;
import static dev.labrys.nemesis.fault.FaultOption.TARGET;
import static dev.labrys.nemesis.fault.SplitLayout.HALVES;
import static dev.labrys.nemesis.fault.Target.Role.ALL;
import static dev.labrys.nemesis.fault.Target.Role.FOLLOWERS;
import static dev.labrys.nemesis.fault.Target.Role.MAJORITY;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Runbook;
import dev.labrys.harness.engine.spec.ClusterPlan;
import dev.labrys.harness.systemfile.SystemUnderTest;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.Guarantee;
import dev.labrys.history.record.Tolerance;
import dev.labrys.nemesis.fault.Fault;
import dev.labrys.nemesis.fault.FaultKind;
import dev.labrys.nemesis.fault.FaultOption;
import dev.labrys.nemesis.fault.Target;
import dev.labrys.nemesis.plan.FaultFeasibility;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The cluster of one run, with its size and settings drawn, and the faults that it allows.
record DrawnCluster(
    ClusterPlan plan,
    SystemUnderTest system,
    Capabilities capabilities,
    Set<Tolerance> tolerances,
    ClusterProfile profile) {

  /// The faults that apply to a single-node cluster.
  private static final Set<FaultKind> SINGLE_NODE =
      EnumSet.of(
          FaultKind.KILL,
          FaultKind.CRASH,
          FaultKind.CRASH_POINT,
          FaultKind.PAUSE,
          FaultKind.POWER_LOSS,
          FaultKind.DISK_STALL,
          FaultKind.DISK_SLOW,
          FaultKind.SNAPSHOT,
          FaultKind.COMMAND,
          FaultKind.UPGRADE,
          FaultKind.DOWNGRADE,
          FaultKind.DELAY_CLIENTS);

  int nodes() {
    return plan.nodes();
  }

  boolean hasVirtualTime() {
    return plan.deployment().has(Guarantee.VIRTUAL_TIME);
  }

  /// Returns whether the nodes are a library behind an adapter, and not whole servers. Their runs
  /// are cheap, and they need no operator.
  boolean runsLibrary() {
    return profile == ClusterProfile.LIBRARY;
  }

  /// Returns whether each fault must leave a majority of the nodes untouched.
  boolean sparesMajority() {
    return plan.majorityProtection().isPresent();
  }

  /// Returns whether the system is simulated and its clients send only `get`, `put` and `cas`, as
  /// for adapters in a child process.
  boolean hasKeyValueClients() {
    return hasVirtualTime() && plan.operations().models().isEmpty();
  }

  /// Returns whether a removed node must reach the others to rejoin, which rules out other faults.
  boolean rejoinsEmpty() {
    return (profile == ClusterProfile.BINARIES || !hasVirtualTime())
        && system.rejoinsEmpty(plan.systemSettings());
  }

  /// Returns the families of commands that the cluster allows.
  List<Runbook.Declaration> commands() {
    if (!capabilities.has(Capability.RUN_COMMANDS)) {
      return List.of();
    }
    return plan.commands().stream()
        .map(command ->
            new Runbook.Declaration(command.family(), command.effects(), Optional.empty()))
        .distinct()
        .filter(family -> allows(FaultKind.COMMAND.example().with(FaultOption.NAME, family)))
        .toList();
  }

  boolean allows(Fault fault) {
    return obstacle(fault).isEmpty();
  }

  List<Fault> possible(List<Fault> faults) {
    return faults.stream().filter(this::allows).toList();
  }

  /// Returns why `fault` must not be drawn; empty if it may be.
  Optional<String> obstacle(Fault fault) {
    boolean needsThreeNodes = fault.find(LAYOUT).filter(layout -> layout != HALVES).isPresent();
    if (nodes() == 1 ? !SINGLE_NODE.contains(fault.kind()) : nodes() == 2 && needsThreeNodes) {
      return Optional.of("'%s' needs more nodes".formatted(fault.kind()));
    }
    // The nemesis enforces the limit, also for overlapping faults, but would always skip these.
    if (sparesMajority() && !fault.isEvent() && !affectsOnlyMinority(fault)) {
      return Optional.of("it affects a majority, and 'allow-majority-loss' is not set");
    }
    if (!plan.tolerates(fault) || (fault.changesMembers() && !toleratesChange(fault))) {
      return Optional.of("the system does not tolerate '%s'".formatted(fault.kind()));
    }
    return FaultFeasibility.unsupported(List.of(fault), capabilities).stream()
        .map(FaultFeasibility.Unsupported::reason)
        .findFirst();
  }

  /// Returns whether the system tolerates a membership change. A server that is removed for good
  /// may need an operator to shut it down.
  private boolean toleratesChange(Fault change) {
    boolean readmits = tolerances.contains(Tolerance.MEMBERSHIP_CHANGES);
    return change.has(FaultEffect.RETIRES_NODE)
        ? tolerances.contains(Tolerance.REPLACEMENTS) || (readmits && runsLibrary())
        : readmits;
  }

  private boolean affectsOnlyMinority(Fault fault) {
    if (fault.find(FaultOption.LINKS).isPresent()) {
      return FaultFeasibility.sparesMajority(fault, plan.nodeNames());
    }
    return fault.kind() == SPLIT
        ? nodes() % 2 == 1 && fault.get(LAYOUT) == HALVES
        : nodes() > 2 && !Set.<Target>of(ALL, MAJORITY, FOLLOWERS).contains(fault.get(TARGET));
  }
}
