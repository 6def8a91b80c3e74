package dev.labrys.experiment;

import dev.labrys.cluster.Capabilities;
import dev.labrys.cluster.Capability;
import dev.labrys.cluster.Cluster;
import dev.labrys.cluster.NodeId;
import dev.labrys.cluster.config.Durations;
import dev.labrys.cluster.config.InvalidInputException;
import dev.labrys.experiment.spec.Experiment;
import dev.labrys.experiment.spec.Faults;
import dev.labrys.history.Seed;
import dev.labrys.nemesis.Fault;
import dev.labrys.nemesis.Feasible;
import dev.labrys.nemesis.Nemesis;
import dev.labrys.nemesis.Plan;
import dev.labrys.nemesis.RandomFaults;
import dev.labrys.nemesis.Schedule;
import dev.labrys.nemesis.Target;
import java.io.IOException;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/// The faults of a run, excluding those that its cluster does not support.
public sealed interface FaultPlan {

  /// The reason reported for a run that is too short for its plan.
  String PLAN_UNFINISHED = "the fault plan did not finish in time: increase --time";

  /// The reason reported for a run that the user stopped.
  String ENDED_EARLY = "the run was stopped early";

  /// Returns the plan of a run.
  ///
  /// @throws UnsupportedOperationException if the cluster does not support a requested fault
  static FaultPlan of(RunContext context, Cluster cluster) {
    return context.manual().isPresent()
        ? new Manual(context.manual().get(), cluster)
        : of(context.experiment(), cluster.capabilities());
  }

  /// Returns a message for each kind of fault that is skipped as unsupported.
  default List<String> omitted() {
    return List.of();
  }

  /// Executes this plan on `nemesis`.
  ///
  /// @param operations returns how many operations have completed; called on any thread
  /// @param onFinished called when the plan has finished and healing starts; never called for a
  ///   schedule
  void play(Nemesis nemesis, LongSupplier operations, Runnable onFinished);

  /// Faults at times that are known before the run.
  record Fixed(Schedule schedule, List<String> omitted) implements FaultPlan {
    @Override
    public void play(Nemesis nemesis, LongSupplier operations, Runnable onFinished) {
      nemesis.play(schedule);
    }
  }

  /// Steps that may depend on the state of the cluster.
  record Planned(Plan plan, Seed seed) implements FaultPlan {

    @Override
    public void play(Nemesis nemesis, LongSupplier operations, Runnable onFinished) {
      nemesis.play(plan, seed, operations, onFinished);
    }
  }

  /// Faults that another thread injects one by one.
  record Manual(ManualRun run, Cluster cluster) implements FaultPlan {

    @Override
    public void play(Nemesis nemesis, LongSupplier operations, Runnable onFinished) {
      run.begins(cluster, nemesis);
    }
  }

  /// Returns the plan of `experiment`.
  ///
  /// @throws UnsupportedOperationException if the cluster does not support a requested fault
  static FaultPlan of(Experiment experiment, Capabilities capabilities) {
    Seed seed = new Seed(experiment.seed());
    return switch (experiment.nemesis().faults()) {
      case Faults.None _ -> new Fixed(new Schedule(List.of()), List.of());
      case Faults.Random random -> draw(random, experiment, capabilities);
      case Faults.Planned(Plan plan) -> {
        require(plan.faults(capabilities), capabilities);
        yield new Planned(plan, seed);
      }
      case Faults.Scheduled scheduled -> {
        require(scheduled.all(), capabilities);
        yield new Fixed(scheduled.schedule(), List.of());
      }
    };
  }

  private static Fixed draw(
      Faults.Random random, Experiment experiment, Capabilities capabilities) {
    Feasible feasible = Feasible.of(random.kinds(), capabilities);
    if (random.isAuto()) {
      feasible = feasible.toleratedBy(experiment.cluster().tested());
    } else {
      List<RandomFaults> required =
          random.kinds().stream().map(kind -> kind.withPossibleDefaults(capabilities)).toList();
      Feasible.requireNone(Feasible.of(required, capabilities).unsupported());
    }
    return new Fixed(
        RandomFaults.draw(feasible.faults(), new Seed(experiment.seed()), experiment.quietNanos()),
        feasible.unsupported().stream().map(omitted -> "left out: " + omitted).toList());
  }

  private static void require(Collection<Fault> faults, Capabilities capabilities) {
    Feasible.requireNone(Feasible.unsupported(faults, capabilities));
  }

  /// Returns the capabilities that the faults of `experiment` need.
  static Set<Capability> needs(Experiment experiment) {
    Set<Capability> needs = EnumSet.noneOf(Capability.class);
    experiment.nemesis().faults().all().forEach(fault -> needs.addAll(fault.needs()));
    return needs;
  }

  /// Returns how long the load continues after all faults are healed.
  static long quietNanos(Experiment experiment) {

    long defaultNanos = experiment.load().time().toNanos() - experiment.quietNanos();
    return experiment.nemesis().faults() instanceof Faults.Planned(Plan plan)
        ? Math.max(defaultNanos, plan.ending().quietNanos())
        : defaultNanos;
  }

  private static void requireWithinRun(Experiment experiment, Schedule schedule) {
    for (Schedule.Entry entry : schedule.entries()) {
      if (entry.startNanos() >= experiment.quietNanos()) {
        throw new InvalidInputException(
            "all faults are healed after %s of %s, and \"%s\" begins later: increase --time"
                .formatted(
                    Durations.format(experiment.quietNanos()),
                    Durations.format(experiment.load().time().toNanos()),
                    entry));
      }
    }
  }

  /// Rejects faults that target unknown nodes, and node names that clash with a role such as
  /// `leader`.
  private static void requireNodes(Experiment experiment) {
    SortedSet<NodeId> nodes = new TreeSet<>(experiment.cluster().nodeNames());
    for (NodeId node : nodes) {
      if (Target.isRole(node.name())) {
        throw new InvalidInputException(
            "a node can't be named %s, which is a target of faults: rename it".formatted(node));
      }
    }
    for (Fault fault : experiment.nemesis().faults().all()) {
      if (!nodes.containsAll(fault.nodes())) {
        throw new InvalidInputException(
            "%s: the cluster has only the nodes %s; other targets are %s"
                .formatted(fault, nodes, Target.roles()));
      }
    }
  }

  /// Checks that the faults can be injected, before anything is started.
  ///
  /// @return a message for each kind of fault that is skipped
  /// @throws InvalidInputException if the faults do not fit the cluster or the length of the run
  /// @throws UnsupportedOperationException if a requested fault is not possible here
  /// @throws IOException if no container engine is available
  static List<String> check(Experiment experiment) throws IOException {
    requireNodes(experiment);
    if (experiment.nemesis().faults() instanceof Faults.Scheduled(Schedule schedule)) {
      requireWithinRun(experiment, schedule);
    }
    if (needs(experiment).isEmpty()) {
      return List.of();
    }
    FaultPlan plan = of(experiment, ExpectedCapabilities.of(experiment.cluster()));
    if (plan instanceof Fixed(Schedule schedule, List<String> omitted)
        && schedule.entries().isEmpty()
        && !omitted.isEmpty()) {
      throw new UnsupportedOperationException(
          "none of these faults is possible here: %s; --faults none runs without any"
              .formatted(String.join("; ", omitted)));
    }
    return plan.omitted();
  }
}
