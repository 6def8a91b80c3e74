package dev.labrys.nemesis.fault;

import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.Hazard;
import dev.labrys.cluster.NodeConditions;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.Release;
import dev.labrys.history.record.FaultEffect;
import dev.labrys.history.record.NodeState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// The properties of a [FaultKind], which sets them while its constants are initialized.
final class FaultKindProperties {
  final String description;

  /// The default values of each option, in the order of the text form.
  final Map<FaultOption<?>, List<?>> defaults = new LinkedHashMap<>();

  final List<Conditional<Capability>> needs = new ArrayList<>();
  final List<Conditional<FaultEffect>> effects = new ArrayList<>();
  final List<Conditional<Hazard>> hazards = new ArrayList<>();
  Optional<String> group = Optional.empty();
  boolean acceptsLinks;
  Resolution resolution = TargetResolver::anyNodes;
  Optional<BiConsumer<Fault, DesiredState.Builder>> state = Optional.empty();
  Optional<Request> request = Optional.empty();
  Optional<Release> release = Optional.empty();
  Function<Fault, Fault.Phrases> phrases =
      fault -> new Fault.Phrases(fault.toString(), fault + " is healed");
  Optional<Fault.Phrases> unconfirmedPhrases = Optional.empty();

  /// Properties that depend on the options of a fault.
  interface Conditional<T> extends Function<Fault, Collection<T>> {}

  /// Replaces roles and random choices with nodes when a fault starts.
  interface Resolution {
    Fault resolve(TargetResolver targets, Fault fault, Optional<NodeId> leader)
        throws FaultMissedException;
  }

  /// Injects an instantaneous fault.
  interface Request {
    void send(Cluster cluster, Set<NodeId> targets) throws IOException;

    static void transfer(Cluster cluster, Set<NodeId> targets) throws IOException {
      cluster.transfer(targets.iterator().next());
    }

    static void campaign(Cluster cluster, Set<NodeId> targets) throws IOException {
      for (NodeId node : targets) {
        cluster.campaign(node);
      }
    }

    /// Asks each target to take a snapshot, and fails only if none does.
    static void takeSnapshots(Cluster cluster, Set<NodeId> targets) throws IOException {
      if (targets.stream().allMatch(node -> cluster.state(node) == NodeState.STOPPED)) {
        throw new IOException("the target is down");
      }
      List<IOException> refusals = new ArrayList<>();
      for (NodeId node : targets) {
        try {
          cluster.takeSnapshot(node);
        } catch (IOException e) {
          refusals.add(e);
        }
      }
      if (refusals.size() == targets.size()) {
        throw refusals.getFirst();
      }
    }
  }

  /// @param description one sentence without a final period
  FaultKindProperties(String description) {
    this.description = description;
  }

  /// Adds an option. Random faults draw one of `values`; schedules, plans and code use the first.
  /// Without values, the option is required.
  // The array is only copied.
  @SuppressWarnings("varargs")
  @SafeVarargs
  final <T> FaultKindProperties option(FaultOption<T> option, T... values) {
    defaults.put(option, List.of(values));
    return this;
  }

  /// Adds the target option, and the roles from which random faults draw it. Other faults must
  /// specify their target.
  FaultKindProperties targets(Target... roles) {
    return option(FaultOption.TARGET, roles);
  }

  /// Adds the direction of the target's links, and accepts individual links instead of both.
  FaultKindProperties directionOrLinks() {
    acceptsLinks = true;
    return option(FaultOption.DIRECTION, Fault.Direction.OUTBOUND);
  }

  /// Makes `--faults NAME` select this fault, among others.
  FaultKindProperties group(String name) {
    group = Optional.of(name);
    return this;
  }

  FaultKindProperties needs(Capability capability) {
    return needsIf(_ -> true, capability);
  }

  FaultKindProperties needsIf(Predicate<Fault> condition, Capability capability) {
    return needsAll(when(condition, List.of(capability)));
  }

  FaultKindProperties needsAll(Conditional<Capability> capabilities) {
    needs.add(capabilities);
    return this;
  }

  FaultKindProperties effects(FaultEffect... all) {
    effects.add(_ -> List.of(all));
    return this;
  }

  FaultKindProperties effectsFrom(Conditional<FaultEffect> byOptions) {
    effects.add(byOptions);
    return this;
  }

  FaultKindProperties effectIf(Predicate<Fault> condition, FaultEffect effect) {
    effects.add(when(condition, List.of(effect)));
    return this;
  }

  /// Adds a hazard that does not follow from the effects.
  FaultKindProperties hazard(Hazard hazard) {
    return hazardIf(_ -> true, hazard);
  }

  FaultKindProperties hazardIf(Predicate<Fault> condition, Hazard hazard) {
    hazards.add(when(condition, List.of(hazard)));
    return this;
  }

  private static <T> Conditional<T> when(Predicate<Fault> condition, List<T> values) {
    return fault -> condition.test(fault) ? values : List.of();
  }

  FaultKindProperties resolvedBy(Resolution other) {
    resolution = other;
    return this;
  }

  /// Sets how a fault changes the desired state while it is in force.
  FaultKindProperties state(BiConsumer<Fault, DesiredState.Builder> change) {
    state = Optional.of(change);
    return this;
  }

  /// Sets the conditions of the targets while the fault is in force.
  FaultKindProperties conditions(Function<Fault, NodeConditions> conditions) {
    return state((fault, builder) -> builder.setConditions(fault.nodes(), conditions.apply(fault)));
  }

  /// Sets the state of the targets' processes while the fault is in force.
  FaultKindProperties process(DesiredState.ProcessState process) {
    return state((fault, builder) -> builder.setProcess(fault.nodes(), process));
  }

  /// Makes the fault a single request instead of a state.
  FaultKindProperties request(Request single) {
    request = Optional.of(single);
    return effects(FaultEffect.INSTANTANEOUS);
  }

  /// Makes the fault one of the `Rollouts`: each target is stopped, and restarted with `next`.
  FaultKindProperties rollout(Release next) {
    release = Optional.of(next);
    return targets(Target.Role.ONE)
        .needs(Capability.CHANGE_VERSIONS)
        .effects(FaultEffect.STOPS_PROCESS, FaultEffect.CHANGES_VERSION)
        .process(DesiredState.ProcessState.STOPPED);
  }

  /// Sets how stories describe the fault. By default, they quote its text form.
  FaultKindProperties phrases(String injected, String healed) {
    return phrases(_ -> new Fault.Phrases(injected, healed));
  }

  FaultKindProperties phrases(Function<Fault, Fault.Phrases> byOptions) {
    phrases = byOptions;
    return this;
  }

  /// Sets how stories describe the fault if the cluster never confirmed it.
  FaultKindProperties unconfirmedPhrases(String injected, String healed) {
    unconfirmedPhrases = Optional.of(new Fault.Phrases(injected, healed));
    return this;
  }
}
